{{/* A node's address is NAME-N.NAME:PORT, and has at most 64 bytes. */}}
{{- define "conclave.name" -}}
{{- $name := .Values.fullnameOverride | default .Release.Name -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,22}[a-z0-9])?$" $name) -}}
{{- fail (printf "the name %s must begin with a letter, and have at most 24 letters, digits and hyphens: choose another release name, or set fullnameOverride" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{- define "conclave.selector" -}}
app.kubernetes.io/name: conclave
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "conclave.labels" -}}
{{ include "conclave.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{- define "conclave.site" -}}
{{- if .Values.site -}}
{{ .Values.site }}
{{- else if .Values.ingress.host -}}
https://{{ .Values.ingress.host }}
{{- else -}}
http://localhost:8080
{{- end -}}
{{- end -}}

{{/* `kubectl port-forward` connects from the pod's own loopback address. */}}
{{- define "conclave.proxies" -}}
{{- if and (or .Values.site .Values.ingress.host) (not .Values.proxies) -}}
{{- fail "set proxies to the addresses or networks of your ingress controller, as in --set 'proxies={10.244.0.0/16}'" -}}
{{- end -}}
{{- append (.Values.proxies | default list) "127.0.0.1" | uniq | join "," -}}
{{- end -}}

{{/* The variables of the off-site copy. A missing Secret must not keep the pod's node from being ready. */}}
{{- define "conclave.offsite" -}}
{{- $offsite := .Values.offsite | default dict -}}
{{- with $offsite.copyTo -}}
- {name: COPY_TO, value: {{ quote . }}}
- name: COPY_CONFIG
  valueFrom:
    secretKeyRef: {name: {{ required "offsite.copyTo needs offsite.secret" $offsite.secret | quote }}, key: rclone.conf, optional: true}
{{- end -}}
{{- end -}}

{{/* The fields that all containers share. The argument is a list: the root, and the container's name. */}}
{{- define "conclave.container" -}}
{{- $root := first . -}}
name: {{ last . }}
image: "{{ $root.Values.image.repository }}:{{ $root.Values.image.tag | default $root.Chart.AppVersion }}"
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
resources: {{ get $root.Values.resources (last .) | default dict | toJson }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end -}}
