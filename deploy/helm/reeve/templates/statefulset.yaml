{{- $name := include "reeve.name" . }}
{{- $scheme := empty .Values.api.tlsSecret | ternary "HTTP" "HTTPS" }}
{{- $certificates := dict "api" .Values.api.tlsSecret "discovery" (.Values.discovery.enabled | ternary .Values.discovery.tlsSecret "") }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "reeve.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.instances }}
  serviceName: {{ $name }}-instances
  # No instance needs another.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "reeve.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "reeve.labels" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      # The variables of a service called reeve would look like settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "reeve.selector" $ | nindent 14 }}
        {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: reeve
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          envFrom:
            - secretRef:
                name: {{ quote .Values.existingSecret }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # Named, so that a pod does not start without one of them.
            {{- range list "REEVE_DATABASE_URL" "REEVE_SECRET_KEY" "REEVE_ADMIN_TOKEN" }}
            - name: {{ . }}
              valueFrom:
                secretKeyRef:
                  name: {{ quote $.Values.existingSecret }}
                  key: {{ . }}
            {{- end }}
            {{- include "reeve.settings" . | trim | nindent 12 }}
          ports:
            - name: api
              containerPort: 7380
            {{- if .Values.discovery.enabled }}
            - name: discovery
              containerPort: 26379
            {{- end }}
          # Migrations run before the port opens.
          startupProbe:
            httpGet: { path: /healthz, port: api, scheme: {{ $scheme }} }
            periodSeconds: 2
            failureThreshold: 300
          # Not /readyz: while PostgreSQL is down, discovery answers from what a running instance remembers.
          livenessProbe:
            httpGet: { path: /healthz, port: api, scheme: {{ $scheme }} }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: api, scheme: {{ $scheme }} }
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/reeve
            - name: tmp
              mountPath: /tmp
            {{- range $port, $secret := $certificates }}
            {{- if $secret }}
            - name: {{ $port }}-tls
              mountPath: /etc/reeve/{{ $port }}
              readOnly: true
            {{- end }}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- range $port, $secret := $certificates }}
        {{- if $secret }}
        - name: {{ $port }}-tls
          secret:
            secretName: {{ quote $secret }}
        {{- end }}
        {{- end }}
  {{- if .Values.storage.sharedClaim }}
        - name: data
          persistentVolumeClaim:
            claimName: {{ quote .Values.storage.sharedClaim }}
  {{- else }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
  {{- end }}
