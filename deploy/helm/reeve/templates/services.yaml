{{- $name := include "reeve.name" . }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "reeve.labels" . | nindent 4 }}
spec:
  type: {{ .Values.api.serviceType }}
  selector:
    {{- include "reeve.selector" . | nindent 4 }}
  ports:
    - name: api
      port: 7380
      targetPort: api
---
# Gives each instance the name that it announces to clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-instances
  labels:
    {{- include "reeve.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "reeve.selector" . | nindent 4 }}
  ports:
    - name: api
      port: 7380
      targetPort: api
{{- if .Values.discovery.enabled }}
    - name: discovery
      port: 26379
      targetPort: discovery
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-discovery
  labels:
    {{- include "reeve.labels" . | nindent 4 }}
spec:
  type: {{ .Values.discovery.serviceType }}
  # Without PostgreSQL no instance is ready, and all still answer here.
  publishNotReadyAddresses: true
  selector:
    {{- include "reeve.selector" . | nindent 4 }}
  ports:
    - name: discovery
      port: 26379
      targetPort: discovery
{{- end }}
