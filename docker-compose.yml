# For a look at Reeve on one machine: PostgreSQL, six Redis nodes in cluster mode, and Reeve.
#
#   docker compose up --build --wait
#   token=$(docker compose exec reeve cat /var/lib/reeve/admin-token)
#   curl -H "Authorization: Bearer $token" -H 'Content-Type: application/json' \
#        -d @deploy/compose/topology.json http://127.0.0.1:7380/v1/topologies

x-redis: &redis
  image: redis:7.2
  command:
    - redis-server
    - --port
    - "6379"
    - --cluster-enabled
    - "yes"
    - --appendonly
    - "yes"
    - --protected-mode
    - "no"
  healthcheck:
    test: ["CMD", "redis-cli", "ping"]
    interval: 2s
    timeout: 2s
    retries: 15

services:
  # Makes the database's password and Reeve's secret key at the first start.
  secrets:
    image: postgres:15
    entrypoint: ["sh", "/make-secrets.sh", "/secrets"]
    volumes:
      - ./deploy/compose/make-secrets.sh:/make-secrets.sh:ro
      - secrets:/secrets
    network_mode: none

  postgres:
    image: postgres:15
    environment:
      POSTGRES_USER: reeve
      POSTGRES_PASSWORD_FILE: /secrets/postgres-password
      POSTGRES_DB: reeve
    volumes:
      - postgres:/var/lib/postgresql/data
      - secrets:/secrets:ro
    depends_on:
      secrets:
        condition: service_completed_successfully
    networks:
      - reeve
    healthcheck:
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "reeve", "-d", "reeve"]
      interval: 2s
      timeout: 2s
      retries: 30

  # CLUSTER MEET takes addresses, not names, and the nodes remember each other by them: so each
  # node has an address that stays the same.
  redis-1:
    <<: *redis
    networks:
      reeve:
        ipv4_address: 172.30.73.11
  redis-2:
    <<: *redis
    networks:
      reeve:
        ipv4_address: 172.30.73.12
  redis-3:
    <<: *redis
    networks:
      reeve:
        ipv4_address: 172.30.73.13
  redis-4:
    <<: *redis
    networks:
      reeve:
        ipv4_address: 172.30.73.14
  redis-5:
    <<: *redis
    networks:
      reeve:
        ipv4_address: 172.30.73.15
  redis-6:
    <<: *redis
    networks:
      reeve:
        ipv4_address: 172.30.73.16

  reeve:
    build: .
    environment:
      REEVE_CONFIG: /secrets/reeve.toml
      REEVE_LISTEN: 0.0.0.0:7380
      REEVE_LOG_FORMAT: pretty
      REEVE_SECRET_KEY_GENERATED: "true"
    volumes:
      - secrets:/secrets:ro
      - reeve:/var/lib/reeve
    ports:
      - "127.0.0.1:7380:7380"
    networks:
      reeve:
        ipv4_address: 172.30.73.2
    depends_on:
      postgres:
        condition: service_healthy
      redis-1:
        condition: service_healthy
      redis-2:
        condition: service_healthy
      redis-3:
        condition: service_healthy
      redis-4:
        condition: service_healthy
      redis-5:
        condition: service_healthy
      redis-6:
        condition: service_healthy
    restart: unless-stopped
    # The image's own health check asks /readyz.

volumes:
  postgres:
  reeve:
  secrets:

networks:
  reeve:
    ipam:
      config:
        - subnet: 172.30.73.0/24
          # What has no address of its own is kept away from the fixed ones.
          ip_range: 172.30.73.128/25
