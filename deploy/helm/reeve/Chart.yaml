apiVersion: v2
name: reeve
description: A control plane for Redis and Valkey. PostgreSQL and the nodes run elsewhere.
type: application
version: 0.1.0
appVersion: 0.1.0
