{{/* Takes (dict "root" $ "listener" NAME). */}}
{{- define "kq.protocol" -}}
{{ (get .root.Values.listeners .listener).protocol | default (ternary "SSL" "PLAINTEXT" .root.Values.tls.enabled) }}
{{- end }}

{{/* The client listeners that are in use, separated by spaces. */}}
{{- define "kq.listeners" -}}
client{{ if .Values.externalAccess.enabled }} external{{ end }}
{{- end }}

{{/* The port of commands in the pods and in the Jobs. With TLS they have a listener of their own (ADR 112). */}}
{{- define "kq.operatorPort" -}}
{{ ternary 9096 9092 .Values.tls.enabled }}
{{- end }}

{{- define "kq.voterIds" -}}
{{- $first := include "kq.firstNodeId" (dict "root" . "role" (include "kq.voterRole" .)) | int -}}
{{ untilStep $first (add $first .Values.quorum.size | int) 1 | join "," }}
{{- end }}

{{- define "kq.peers" -}}
{{- $set := include "kq.setName" (dict "root" . "role" (include "kq.voterRole" .)) -}}
{{- range $ordinal, $id := include "kq.voterIds" . | splitList "," -}}
{{ if $ordinal }},{{ end }}{{ $id }}@{{ $set }}-{{ $ordinal }}.{{ $set }}-headless:9094
{{- end -}}
{{- end }}

{{/* The node settings that follow from other values, as YAML. `config` cannot override them. */}}
{{- define "kq.managedSettings" -}}
node.id: auto
# A directory in the volume, whose root may have a lost+found that only root can read.
data.dirs: /var/lib/kq/data
{{- if and (.Values.metadataVolume).size (not .Values.metadataVolume.vacate) }}
metadata.dir: /var/lib/kq-metadata/data
{{- end }}
listeners: 0.0.0.0:9092
metadata.listener: 0.0.0.0:9093
node.listener: 0.0.0.0:9094
admin.listener: 0.0.0.0:8080
schema.registry.listener: 0.0.0.0:8081
metadata.peers: {{ include "kq.peers" . }}
{{- $named := list }}
{{- if .Values.externalAccess.enabled }}
{{- $named = append $named "EXTERNAL://0.0.0.0:9095" }}
advertised.named.listeners: EXTERNAL://$(POD_NAME).{{ .Values.externalAccess.domain }}:{{ int .Values.externalAccess.service.port }}
{{- end }}
{{- if .Values.tls.enabled }}
{{- $named = append $named "OPERATOR://0.0.0.0:9096" }}
{{ include "kq.securitySettings" . }}
{{- else }}
security.insecure: "true"
{{- end }}
{{- with $named }}
named.listeners: {{ join "," . }}
{{- end }}
{{- if (.Values.oidc).issuer }}
console.oidc.issuer: {{ include "kq.literal" .Values.oidc.issuer }}
console.oidc.client.id: {{ include "kq.literal" (.Values.oidc.clientId | default "") }}
{{- end }}
{{- if ($.Values.mirror | default dict).existingSecret }}
mirror.config.dir: /etc/kq/mirrors
{{- end }}
{{- range $name, $text := pick (.Values.remoteStorage | default dict) "url" "endpoint" "region" }}
{{- if $text }}
remote.storage.{{ $name }}: {{ include "kq.literal" $text }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kq.securitySettings" -}}
{{- if .Values.tls.existingSecret -}}
tls.cert: /etc/kq/tls/$(POD_NAME).crt
tls.key: /etc/kq/tls/$(POD_NAME).key
tls.ca: /etc/kq/tls/ca.crt
{{- else -}}
tls.cert: /etc/kq/tls/$(POD_NAME)/tls.crt
tls.key: /etc/kq/tls/$(POD_NAME)/tls.key
tls.ca: /etc/kq/tls/$(POD_NAME)/ca.crt
{{- end }}
{{- $client := include "kq.protocol" (dict "root" . "listener" "client") }}
{{- $map := list (printf "SCHEMA_REGISTRY:%s" $client) (ternary "ADMIN_HTTP:SASL_SSL" "ADMIN_HTTP:SSL" (hasPrefix "SASL" $client)) }}
{{- range $name := include "kq.listeners" . | splitList " " }}
{{- $protocol := include "kq.protocol" (dict "root" $ "listener" $name) }}
{{- $listener := get $.Values.listeners $name }}
{{- $map = append $map (printf "%s:%s" (upper $name) $protocol) }}
{{- if eq $name "client" }}
# The node-wide setting, so that the HTTP ports follow it too.
tls.client.auth: {{ $listener.sslClientAuth }}
{{- else if hasSuffix "SSL" $protocol }}
listener.name.{{ $name }}.ssl.client.auth: {{ $listener.sslClientAuth }}
{{- end }}
{{- if $listener.existingSecret }}
{{- range ternary (list $name "schema_registry") (list $name) (eq $name "client") }}
listener.name.{{ . }}.tls.listener.cert: /etc/kq/listeners/{{ $name }}/tls.crt
listener.name.{{ . }}.tls.listener.key: /etc/kq/listeners/{{ $name }}/tls.key
{{- end }}
{{- end }}
{{- end }}
listener.security.protocol.map: {{ join "," $map }}
{{- if contains "SASL" (join "," $map) }}
sasl.enabled.mechanisms: {{ join "," .Values.sasl.enabledMechanisms }}
{{- if (.Values.sasl.kerberos).existingSecret }}
sasl.kerberos.keytab: /etc/kq/kerberos/{{ .Values.sasl.kerberos.keytabKey | default "keytab" }}
java.security.krb5.conf: /etc/kq/kerberos/krb5.conf
{{- end }}
{{- end }}
{{- if contains "PLAINTEXT" (join "," $map) }}
security.insecure: "true"
{{- end }}
# OPERATOR is not in the map, so it also checks a password that comes with the certificate. Provisioning uses that to
# leave unchanged passwords alone.
listener.name.operator.ssl.client.auth: required
auth.password.enabled: "true"
{{- if .Values.authorization.enabled }}
authorization.enabled: "true"
super.users: {{ join ";" .Values.authorization.superUsers | include "kq.literal" }}
{{- end }}
{{- end }}

{{/*
The variables of a node. They are in the pod's template, not in a ConfigMap: a container that restarts during an upgrade
must get the settings that its pod had, and Helm would have changed or deleted the ConfigMap by then.
*/}}
{{- define "kq.nodeEnv" -}}
{{- /* Helm 4 rejects a name that appears twice. The user's variable replaces the chart's, except POD_NAME, which must come first. */ -}}
{{- $extra := list -}}
{{- $replaced := list -}}
{{- range .root.Values.extraEnvVars -}}
  {{- if ne .name "POD_NAME" }}{{ $extra = append $extra . }}{{ $replaced = append $replaced .name }}{{ end -}}
{{- end -}}
{{- $own := list -}}
{{- range include "kq.ownNodeEnv" . | fromYamlArray -}}
  {{- if not (has .name $replaced) }}{{ $own = append $own . }}{{ end -}}
{{- end -}}
{{ concat $own $extra | toYaml }}
{{- end }}

{{- define "kq.ownNodeEnv" -}}
{{- $root := .root -}}
{{- $settings := include "kq.managedSettings" $root | fromYaml -}}
{{- range $key, $text := include "kq.flatten" $root.Values.config | fromJson -}}
  {{- $_ := set $settings $key (replace "$" "$$" $text) -}}
{{- end -}}
{{- $_ := merge $settings (dict "console.readonly" "true" "log.format" "json") -}}
{{- $heap := $root.Values.heapOpts -}}
{{- if eq .role "controller" -}}
  {{- $_ = set $settings "process.roles" "controller" -}}
  {{- $_ = set $settings "node.id.offset" (include "kq.firstNodeId" .) -}}
  {{- $heap = $root.Values.controller.heapOpts | default $heap -}}
{{- end -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: KQ_HEAP_OPTS
  value: {{ include "kq.literal" $heap }}
{{- if and (eq .role "broker") (not (hasKey $settings "rack.id")) }}
# Pods have this label from Kubernetes 1.35 on. Without it the variable is empty.
- name: KQ_CONF_RACK_ID
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['topology.kubernetes.io/zone']
{{- end }}
{{- range $key, $text := $settings }}
- name: KQ_CONF_{{ upper $key | replace "." "_" }}
  value: {{ toJson $text }}
{{- end }}
{{- if ($root.Values.oidc).existingSecret }}
- name: KQ_CONF_CONSOLE_OIDC_CLIENT_SECRET
  valueFrom:
    secretKeyRef:
      name: {{ toJson $root.Values.oidc.existingSecret }}
      key: {{ $root.Values.oidc.clientSecretKey | default "client-secret" | toJson }}
{{- end }}
{{- $remote := $root.Values.remoteStorage | default dict }}
{{- if $remote.existingSecret }}
{{- range $variable, $key := dict "ACCESS_KEY" $remote.accessKeyKey "SECRET_KEY" $remote.secretKeyKey }}
- name: KQ_CONF_REMOTE_STORAGE_{{ $variable }}
  valueFrom:
    secretKeyRef:
      name: {{ toJson $remote.existingSecret }}
      key: {{ toJson $key }}
{{- end }}
{{- end }}
{{- if $root.Values.tls.enabled }}
# For preStop and `kubectl exec`. The certificate has the pod's name, and need not have 127.0.0.1.
- name: KQ_BOOTSTRAP_SERVER
  value: $(POD_NAME).{{ include "kq.setName" . }}-headless.{{ $root.Release.Namespace }}.svc.{{ $root.Values.clusterDomain }}:{{ include "kq.operatorPort" $root }}
- name: KQ_TLS_CA
  value: $(KQ_CONF_TLS_CA)
- name: KQ_TLS_CERT
  value: $(KQ_CONF_TLS_CERT)
- name: KQ_TLS_KEY
  value: $(KQ_CONF_TLS_KEY)
{{- end }}
{{- end }}
