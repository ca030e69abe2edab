{{/* Templates that describe one StatefulSet take (dict "root" $ "role" ROLE), where ROLE is broker or controller. */}}

{{- define "kq.name" -}}
{{ .Values.nameOverride | default .Chart.Name }}
{{- end }}

{{- define "kq.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{ .Values.fullnameOverride }}
{{- else if contains (include "kq.name" .) .Release.Name -}}
{{ .Release.Name }}
{{- else -}}
{{ .Release.Name }}-{{ include "kq.name" . }}
{{- end -}}
{{- end }}

{{/* The roles that have a StatefulSet, separated by spaces. */}}
{{- define "kq.roles" -}}
broker{{ if .Values.controller.replicaCount }} controller{{ end }}
{{- end }}

{{- define "kq.setName" -}}
{{ include "kq.fullname" .root }}{{ if eq .role "controller" }}-controller{{ end }}
{{- end }}

{{- define "kq.replicas" -}}
{{ ternary .root.Values.controller.replicaCount .root.Values.replicaCount (eq .role "controller") | int }}
{{- end }}

{{- define "kq.firstNodeId" -}}
{{ ternary 1000 0 (eq .role "controller") }}
{{- end }}

{{- define "kq.voterRole" -}}
{{ if and .Values.controller.replicaCount (not .Values.quorum.onBrokers) }}controller{{ else }}broker{{ end }}
{{- end }}

{{- define "kq.serviceAccountName" -}}
{{ .Values.serviceAccount.name | default (ternary (include "kq.fullname" .) "default" .Values.serviceAccount.create) }}
{{- end }}

{{/* The role may also be `job`. Each has its own name, so that no Service or budget counts the pods of another. */}}
{{- define "kq.selectorLabels" -}}
app.kubernetes.io/name: "{{ include "kq.name" .root }}{{ if ne .role "broker" }}-{{ .role }}{{ end }}"
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- end }}

{{/* Selects the brokers and the controllers. */}}
{{- define "kq.nodeSelector" -}}
matchLabels:
  app.kubernetes.io/instance: {{ .Release.Name | quote }}
matchExpressions:
  - key: app.kubernetes.io/name
    operator: In
    values: ["{{ include "kq.name" . }}", "{{ include "kq.name" . }}-controller"]
{{- end }}

{{/* The metadata of an object. Takes root and name, and optionally role, labels and annotations. */}}
{{- define "kq.metadata" -}}
{{- $root := .root -}}
{{- $labels := include "kq.selectorLabels" (dict "root" $root "role" (.role | default "broker")) | fromYaml -}}
{{- $_ := set $labels "app.kubernetes.io/part-of" "kq" -}}
{{- $_ = set $labels "app.kubernetes.io/managed-by" $root.Release.Service -}}
{{- $_ = set $labels "helm.sh/chart" (printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_") -}}
name: {{ .name | quote }}
namespace: {{ $root.Release.Namespace | quote }}
labels: {{- merge $labels (.labels | default dict) $root.Values.commonLabels | toYaml | nindent 2 }}
{{- with merge (dict) (.annotations | default dict) $root.Values.commonAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "kq.image" -}}
{{- $image := .Values.image -}}
{{- with .Values.global.imageRegistry | default $image.registry }}{{ . }}/{{ end -}}
{{ $image.repository }}
{{- if $image.digest }}@{{ $image.digest }}{{ else }}:{{ include "kq.text" ($image.tag | default .Chart.AppVersion) }}{{ end -}}
{{- end }}

{{/* A value as text. Go's own formatting would turn 604800000 into 6.048e+08. */}}
{{- define "kq.text" -}}
{{- if kindIs "string" . }}{{ . }}{{ else if kindIs "slice" . }}{{ join "," . }}{{ else }}{{ toJson . }}{{ end -}}
{{- end }}

{{/* Text as a quoted argument or variable of a container. Kubernetes would expand $(NAME) in it, and reduces $$ to $. */}}
{{- define "kq.literal" -}}
{{ include "kq.text" . | replace "$" "$$" | toJson }}
{{- end }}

{{/* Settings as a JSON object of texts. Nested keys, which `--set config.log.retention=3d` gives, are joined with dots. */}}
{{- define "kq.flatten" -}}
{{- $flat := dict -}}
{{- range $key, $value := . -}}
  {{- if kindIs "map" $value -}}
    {{- range $inner, $text := include "kq.flatten" $value | fromJson -}}
      {{- $_ := set $flat (printf "%s.%s" $key $inner) $text -}}
    {{- end -}}
  {{- else if not (kindIs "invalid" $value) -}}
    {{- $_ := set $flat $key (include "kq.text" $value) -}}
  {{- end -}}
{{- end -}}
{{ toJson $flat }}
{{- end }}

{{/* The keys that kq.flatten leaves out because they have no value, as a JSON array. */}}
{{- define "kq.keysWithoutValue" -}}
{{- $keys := list -}}
{{- range $key, $value := . -}}
  {{- if and (kindIs "map" $value) $value -}}
    {{- range include "kq.keysWithoutValue" $value | fromJsonArray -}}
      {{- $keys = append $keys (printf "%s.%s" $key .) -}}
    {{- end -}}
  {{- else if or (kindIs "invalid" $value) (kindIs "map" $value) -}}
    {{- $keys = append $keys $key -}}
  {{- end -}}
{{- end -}}
{{ toJson $keys }}
{{- end }}

{{/* The fields that the pods of nodes and of Jobs share. */}}
{{- define "kq.podDefaults" -}}
# A Service named kq-conf would add KQ_CONF_ variables, which a node rejects.
enableServiceLinks: false
{{- $context := .Values.podSecurityContext | default dict }}
{{- if and .Values.adaptToOpenShift (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
{{- $context = omit $context "runAsUser" "runAsGroup" "fsGroup" }}
{{- end }}
securityContext: {{- toYaml $context | nindent 2 }}
{{- with concat (.Values.global.imagePullSecrets | default list) .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ if kindIs "map" . }}{{ quote .name }}{{ else }}{{ quote . }}{{ end }}
  {{- end }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end }}
