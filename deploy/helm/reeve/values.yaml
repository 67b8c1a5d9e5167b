image:
  # Required. Build the image from the Dockerfile, and push it to a registry of yours.
  repository: ""
  # The chart's appVersion if empty.
  tag: ""
  pullSecrets: []

# Required. A Secret with REEVE_DATABASE_URL, REEVE_SECRET_KEY and REEVE_ADMIN_TOKEN. Its other keys, such as
# REEVE_METRICS_TOKEN, become settings too. The chart makes no key: one that is lost takes all stored passwords with it.
existingSecret: ""

instances: 2

# Further settings, such as REEVE_NODE_ALLOW_CIDRS: 10.0.0.0/8
settings: {}

api:
  serviceType: ClusterIP
  # A Secret of type kubernetes.io/tls. Without one, the API speaks plain HTTP.
  tlsSecret: ""

discovery:
  enabled: true
  serviceType: ClusterIP
  tlsSecret: ""

clusterDomain: cluster.local

# The folder for data: the repository `local`, safety copies, and backups on their way to other repositories.
storage:
  # Each instance gets a volume of this size and class,
  size: 20Gi
  className: ""
  # unless this names a ReadWriteMany claim for all. Schedules that back up to `local` need that.
  sharedClaim: ""
  # How much of the volume Reeve may use.
  budget: 15gb

resources:
  requests:
    cpu: 250m
    memory: 256Mi

podAnnotations: {}
nodeSelector: {}
tolerations: []
