{{- define "ftl.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- /* The release's name, with the chart's where it is not in there. Leaves room for what a StatefulSet adds to its pods' labels. */ -}}
{{- define "ftl.fullname" -}}
{{- $name := include "ftl.name" . }}
{{- $default := contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name) }}
{{- default $default .Values.fullnameOverride | trunc 52 | trimSuffix "-" }}
{{- end }}

{{- define "ftl.selectorLabels" -}}
app.kubernetes.io/name: {{ include "ftl.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "ftl.labels" -}}
{{ include "ftl.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{- /* The namespace whose pods FTL reads; empty for none. After `--reuse-values` of an earlier chart, `kubernetes` is absent. */ -}}
{{- define "ftl.collectedNamespace" -}}
{{- $values := default dict .Values.kubernetes }}
{{- $enabled := dig "enabled" "auto" $values | toString }}
{{- $hasSource := or .Values.beats.enabled .Values.elasticsearch.url (pick .Values.config "logs" "nodes" "blocks" "deliver" "networks") }}
{{- if or (eq $enabled "true") (and (eq $enabled "auto") (or $values.namespace (not $hasSource))) }}
{{- default .Release.Namespace $values.namespace }}
{{- end }}
{{- end }}

{{- /* After `--reuse-values` of an earlier chart, `replicas` is absent. */ -}}
{{- define "ftl.replicas" -}}
{{- $replicas := default 1 .Values.replicas | int }}
{{- if gt $replicas 1 }}
{{- if not .Values.elasticsearch.url }}
{{- fail (printf "replicas: %d needs Elasticsearch, because each pod would have a SQLite store of its own. Set elasticsearch.url, or replicas: 1. `ftl store copy` moves an existing store: docs/operate/replicas.md" $replicas) }}
{{- end }}
{{- if eq (toString .Values.config.accountsIn) "file" }}
{{- fail (printf "replicas: %d needs the accounts in Elasticsearch, because each pod would have accounts of its own. Remove config.accountsIn." $replicas) }}
{{- end }}
{{- end }}
{{- $replicas }}
{{- end }}

{{- /* The secret with the key that signs evidence; empty for none. A key that the chart has made stays in use with one pod. */ -}}
{{- define "ftl.evidenceSecret" -}}
{{- $own := printf "%s-evidence" (include "ftl.fullname" .) }}
{{- if .Values.evidenceKeySecret }}
{{- .Values.evidenceKeySecret }}
{{- else if or .Values.config.evidenceHsmLibrary .Values.config.evidenceKeyFile }}
{{- else if or (ne (include "ftl.replicas" .) "1") (lookup "v1" "Secret" .Release.Namespace $own) }}
{{- $own }}
{{- end }}
{{- end }}

{{- /* The file that FTL reads: what the chart's own values say, and the rest as it is given. */ -}}
{{- define "ftl.config" -}}
{{- $config := dict "host" "0.0.0.0" "port" 3850 "logLevel" "info" "deadLetters" "/data/dead-letters.ndjson" }}
{{- $_ := set $config "signIn" "required" }}
{{- $_ := set $config "accounts" "/data/accounts.db" }}
{{- $_ := set $config "metricsTokenFile" "/etc/ftl-metrics/token" }}
{{- if ne (include "ftl.replicas" .) "1" }}
{{- $_ := set $config "accountsIn" "elasticsearch" }}
{{- end }}
{{- if include "ftl.evidenceSecret" . }}
{{- $_ := set $config "evidenceKeyFile" "/etc/ftl-evidence/key.pem" }}
{{- end }}
{{- if .Values.tls.certificateSecret }}
{{- $_ := set $config "tlsCertificate" "/etc/ftl-tls/tls.crt" }}
{{- $_ := set $config "tlsKey" "/etc/ftl-tls/tls.key" }}
{{- end }}
{{- with include "ftl.collectedNamespace" . }}
{{- $_ := set $config "kubernetes" true }}
{{- $_ := set $config "namespace" . }}
{{- end }}
{{- with .Values.elasticsearch }}
{{- if .url }}
{{- $_ := set $config "store" (printf "elasticsearch:%s" .url) }}
{{- if .user }}{{ $_ := set $config "elasticsearchUser" .user }}{{ end }}
{{- if .caSecret.name }}{{ $_ := set $config "elasticsearchCa" (printf "/etc/ftl-elasticsearch/%s" .caSecret.key) }}{{ end }}
{{- else }}
{{- $_ := set $config "store" "sqlite:/data/ftl.db" }}
{{- end }}
{{- end }}
{{- with .Values.beats }}
{{- if and .enabled .certificateSecret }}
{{- $_ := set $config "beats" "0.0.0.0:5044" }}
{{- $_ := set $config "beatsCertificate" "/etc/ftl-beats/tls.crt" }}
{{- $_ := set $config "beatsKey" "/etc/ftl-beats/tls.key" }}
{{- else if and .enabled .plainText }}
{{- $_ := set $config "beats" "tcp://0.0.0.0:5044" }}
{{- else if .enabled }}
{{- fail "beats.enabled needs beats.certificateSecret. To take logs without TLS, set beats.plainText." }}
{{- end }}
{{- end }}
{{- with .Values.otlp }}
{{- if and .enabled .certificateSecret }}
{{- $_ := set $config "otlp" (list "0.0.0.0:4318") }}
{{- $_ := set $config "otlpCertificate" "/etc/ftl-otlp/tls.crt" }}
{{- $_ := set $config "otlpKey" "/etc/ftl-otlp/tls.key" }}
{{- else if and .enabled .plainText }}
{{- $_ := set $config "otlp" (list "http://0.0.0.0:4318") }}
{{- else if .enabled }}
{{- fail "otlp.enabled needs otlp.certificateSecret. To take spans without TLS, set otlp.plainText." }}
{{- end }}
{{- end }}
{{- $given := .Values.config }}
{{- if not $given.allowAnonymousSenders }}
{{- if and .Values.beats.enabled (not (and .Values.beats.certificateSecret $given.beatsClientCa)) }}
{{- fail "With beats.enabled, anybody who reaches the port could send forged logs. Require client certificates with beats.certificateSecret and config.beatsClientCa, or set config.allowAnonymousSenders." }}
{{- end }}
{{- $hasToken := or .Values.otlp.tokenSecret $given.otlpTokenFile $given.otlpLogsTokenFile }}
{{- range .Values.env }}{{ $hasToken = or $hasToken (regexMatch "^FTL_OTLP_(LOGS_)?TOKEN" .name) }}{{ end }}
{{- if and .Values.otlp.enabled (not $hasToken) (not (and .Values.otlp.certificateSecret $given.otlpClientCa)) }}
{{- fail "With otlp.enabled, anybody who reaches the port could send forged spans. Require a token with otlp.tokenSecret, or set config.allowAnonymousSenders." }}
{{- end }}
{{- end }}
{{- merge (deepCopy .Values.config) $config | toYaml }}
{{- end }}

{{- /* The secret with the token for /metrics. */ -}}
{{- define "ftl.metricsSecret" -}}
{{- default (printf "%s-metrics" (include "ftl.fullname" .)) .Values.metricsTokenSecret }}
{{- end }}

{{- define "ftl.scheme" -}}
{{- ternary "HTTPS" "HTTP" (ne .Values.tls.certificateSecret "") }}
{{- end }}
