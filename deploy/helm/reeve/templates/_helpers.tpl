{{/* Short enough for the suffixes of services and of the pods' labels. */}}
{{- define "reeve.name" -}}
{{- contains "reeve" .Release.Name | ternary .Release.Name (printf "%s-reeve" .Release.Name) | trunc 52 | trimSuffix "-" -}}
{{- end -}}

{{- define "reeve.selector" -}}
app.kubernetes.io/name: reeve
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "reeve.labels" -}}
{{ include "reeve.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{/* The settings without secrets. Those of the values win. */}}
{{- define "reeve.settings" -}}
{{- $own := dict "REEVE_LISTEN" "0.0.0.0:7380" "REEVE_DATA_DIR" "/var/lib/reeve" "REEVE_LOCAL_BUDGET" .Values.storage.budget -}}
{{- if .Values.api.tlsSecret -}}
{{- $own = merge $own (dict "REEVE_TLS_CERT" "/etc/reeve/api/tls.crt" "REEVE_TLS_KEY" "/etc/reeve/api/tls.key") -}}
{{- end -}}
{{- if .Values.discovery.enabled -}}
{{- $announce := printf "$(POD_NAME).%s-instances.%s.svc.%s:26379" (include "reeve.name" .) .Release.Namespace .Values.clusterDomain -}}
{{- $own = merge $own (dict "REEVE_DISCOVERY_LISTEN" "0.0.0.0:26379" "REEVE_DISCOVERY_ANNOUNCE" $announce) -}}
{{- if .Values.discovery.tlsSecret -}}
{{- $own = merge $own (dict "REEVE_DISCOVERY_TLS_CERT" "/etc/reeve/discovery/tls.crt" "REEVE_DISCOVERY_TLS_KEY" "/etc/reeve/discovery/tls.key") -}}
{{- end -}}
{{- end -}}
{{- range $name, $value := mergeOverwrite $own .Values.settings }}
{{- if has $name (list "REEVE_DATABASE_URL" "REEVE_SECRET_KEY" "REEVE_ADMIN_TOKEN" "REEVE_METRICS_TOKEN" "REEVE_OIDC_CLIENT_SECRET") }}
{{- fail (printf "settings.%s is a secret: put it into the Secret that existingSecret names" $name) }}
{{- end }}
- name: {{ $name }}
  value: {{ kindIs "float64" $value | ternary (int64 $value) $value | quote }}
{{- end -}}
{{- end -}}
