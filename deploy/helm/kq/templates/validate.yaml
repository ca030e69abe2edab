{{- /* Rules between values, which values.schema.json cannot state in a clear message. This renders nothing. */ -}}

{{- $fullname := include "kq.fullname" . -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,36}[a-z0-9])?$" $fullname) -}}
  {{- fail (printf "The name '%s' must start with a letter and have at most 38 lower-case letters, digits and dashes. Set fullnameOverride." $fullname) -}}
{{- end -}}

{{- $voterRole := include "kq.voterRole" . -}}
{{- $pods := include "kq.replicas" (dict "root" . "role" $voterRole) | int -}}
{{- if lt $pods (int .Values.quorum.size) -}}
  {{- fail (printf "%s is %d, but quorum.size is %d, and each voter needs a pod. For a new cluster, lower quorum.size. On a running one, first remove the voters with 'kq cluster remove-voter ID' and empty the brokers with 'kq node decommission ID' (docs/deploy/kubernetes.md)." (ternary "controller.replicaCount" "replicaCount" (eq $voterRole "controller")) $pods (int .Values.quorum.size)) -}}
{{- end -}}

{{- $secured := dict -}}
{{- range $name := include "kq.listeners" . | splitList " " -}}
  {{- $protocol := include "kq.protocol" (dict "root" $ "listener" $name) -}}
  {{- $listener := get $.Values.listeners $name -}}
  {{- if and (ne $protocol "PLAINTEXT") (not $.Values.tls.enabled) -}}
    {{- fail (printf "listeners.%s.protocol is %s, which needs tls.enabled=true: without TLS between nodes, a client could act as a node." $name $protocol) -}}
  {{- end -}}
  {{- if and (not (hasSuffix "SSL" $protocol)) (or $listener.existingSecret (ne $listener.sslClientAuth "none")) -}}
    {{- fail (printf "listeners.%s has sslClientAuth or existingSecret, but its protocol is %s. Use SSL or SASL_SSL, with tls.enabled=true." $name $protocol) -}}
  {{- end -}}
  {{- $_ := set $secured $name (or (eq $protocol "SASL_SSL") (and (eq $protocol "SSL") (eq $listener.sslClientAuth "required"))) -}}
{{- end -}}

{{- $usesKerberos := false -}}
{{- range $name := include "kq.listeners" . | splitList " " -}}
  {{- if include "kq.protocol" (dict "root" $ "listener" $name) | hasPrefix "SASL" -}}
    {{- $usesKerberos = has "GSSAPI" $.Values.sasl.enabledMechanisms -}}
  {{- end -}}
{{- end -}}
{{- if eq $usesKerberos (empty (.Values.sasl.kerberos).existingSecret) -}}
  {{- fail "Kerberos needs all of a SASL listener, GSSAPI in sasl.enabledMechanisms and sasl.kerberos.existingSecret." -}}
{{- end -}}

{{- $advice := "Use SASL_SSL, or SSL with sslClientAuth=required, or set externalAccess.allowInsecure=true." -}}
{{- if and (ne .Values.service.type "ClusterIP") (not $secured.client) (not .Values.externalAccess.allowInsecure) -}}
  {{- fail (printf "service.type=%s would expose listeners.client and the registry, which have no TLS or admit anonymous clients. %s" .Values.service.type $advice) -}}
{{- end -}}
{{- with .Values.externalAccess -}}
  {{- if and .enabled (not .domain) -}}
    {{- fail "externalAccess.enabled needs externalAccess.domain: each pod advertises POD.DOMAIN to its clients." -}}
  {{- end -}}
  {{- if and .enabled (not .allowInsecure) -}}
    {{- if not $secured.external -}}
      {{- fail (printf "externalAccess would expose listeners.external, which has no TLS or admits anonymous clients. %s" $advice) -}}
    {{- end -}}
    {{- if and .schemaRegistry (not $secured.client) -}}
      {{- fail (printf "externalAccess.schemaRegistry would expose the registry with the security of listeners.client, which has no TLS or admits anonymous clients. %s" $advice) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- if not .Values.tls.enabled -}}
  {{- range $key, $value := dict "tls.existingSecret" .Values.tls.existingSecret "authorization.enabled" .Values.authorization.enabled "provisioning.users" .Values.provisioning.users -}}
    {{- if $value }}{{ fail (printf "%s needs tls.enabled=true." $key) }}{{ end -}}
  {{- end -}}
{{- end -}}

{{- with .Values.restore -}}
  {{- if and .clusterId (not ($.Values.remoteStorage).url) -}}
    {{- fail "restore.clusterId needs remoteStorage.url, as the lost cluster had it." -}}
  {{- end -}}
  {{- if and (not .clusterId) (or .at .options) -}}
    {{- fail "restore has a time or options, but no clusterId. Set it to the directory under owners/ in the bucket." -}}
  {{- end -}}
{{- end -}}

{{- /* A pattern in the schema would repeat a URL that has a password in its error. */ -}}
{{- with .Values.remoteStorage -}}
  {{- if not (regexMatch "^(s3://[^@?]+|file:///.+)?$" (.url | default "")) -}}
    {{- fail "remoteStorage.url must be s3://bucket/prefix or file:///directory, without credentials. Those go into remoteStorage.existingSecret." -}}
  {{- end -}}
  {{- if not (regexMatch "^(https?://[^@?]+)?$" (.endpoint | default "")) -}}
    {{- fail "remoteStorage.endpoint must be an address such as https://s3.example.com:9000, without credentials. Those go into remoteStorage.existingSecret." -}}
  {{- end -}}
  {{- if and (not .url) (or .endpoint .region .existingSecret) -}}
    {{- fail "remoteStorage has an endpoint, a region or a Secret, but no url. Set remoteStorage.url to s3://bucket/prefix." -}}
  {{- end -}}
{{- end -}}

{{- with .Values.oidc -}}
  {{- if and (or .issuer .clientId .existingSecret) (not (and .issuer .clientId)) -}}
    {{- fail "Single sign-on needs both oidc.issuer and oidc.clientId." -}}
  {{- end -}}
{{- end -}}

{{- /* Any other directory could be one that ends with the pod, and the node would move its Raft logs there. */ -}}
{{- if hasKey (include "kq.flatten" .Values.config | fromJson) "metadata.dir" -}}
  {{- fail "config has metadata.dir, which needs a volume. Set metadataVolume.size instead." -}}
{{- end -}}

{{- $managed := include "kq.managedSettings" . | fromYaml -}}
{{- $reserved := list "node.id.offset" "process.roles" "advertised.listeners" "advertised.node.listener" "default.listener.name" "named.listeners" "advertised.named.listeners" "listener.security.protocol.map" "tls.cert" "tls.key" "tls.ca" "tls.client.auth" "ssl.client.auth" "sasl.enabled.mechanisms" "auth.password.enabled" "authorization.enabled" "super.users" -}}
{{- range $key, $_ := include "kq.flatten" .Values.config | fromJson -}}
  {{- if or (hasKey $managed $key) (has $key $reserved) (hasPrefix "listener.name.operator." $key) -}}
    {{- fail (printf "config has %s, which the chart sets. Use the values quorum, controller, listeners, tls, sasl, authorization, externalAccess or remoteStorage." $key) -}}
  {{- end -}}
  {{- if regexMatch "^(tls\\.listener|ssl\\.keystore|ssl\\.truststore)\\." $key -}}
    {{- fail (printf "config has %s, which would also apply to the listener of the chart's Jobs. Set listener.name.client.%s or listener.name.external.%s." $key $key $key) -}}
  {{- end -}}
  {{- if regexMatch "^remote\\.storage\\.(access|secret)\\.key$" $key -}}
    {{- fail (printf "config has %s, which is a secret. Put the access key into a Secret, and name that in remoteStorage.existingSecret." $key) -}}
  {{- end -}}
  {{- if eq $key "console.oidc.client.secret" -}}
    {{- fail "config has console.oidc.client.secret. Put it into a Secret, and name that in oidc.existingSecret." -}}
  {{- end -}}
  {{- if regexMatch "(\\.password|keystore\\.key|bootstrap\\.users)$" $key -}}
    {{- fail (printf "config has %s, which is a secret. Set KQ_CONF_%s in extraEnvVars, with a secretKeyRef." $key (upper $key | replace "." "_")) -}}
  {{- end -}}
{{- end -}}
{{- /* A later variable would override the chart's, unseen by the check that precedes an upgrade. */ -}}
{{- range $key := concat (keys $managed) $reserved | sortAlpha -}}
  {{- range $.Values.extraEnvVars -}}
    {{- if eq .name (printf "KQ_CONF_%s" (upper $key | replace "." "_")) -}}
      {{- fail (printf "extraEnvVars has %s, which the chart sets." .name) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- range $kind := list "topics" "users" -}}
  {{- $seen := dict -}}
  {{- range get $.Values.provisioning $kind -}}
    {{- if hasKey $seen .name }}{{ fail (printf "provisioning.%s has '%s' twice." $kind .name) }}{{ end -}}
    {{- $_ := set $seen .name true -}}
  {{- end -}}
{{- end -}}
{{- range $index, $acl := .Values.provisioning.acls -}}
  {{- if eq (empty .role) (empty .operations) -}}
    {{- fail (printf "provisioning.acls[%d] needs either role or operations." $index) -}}
  {{- else if not (or .topics .groups .transactionalIds .subjects .cluster) -}}
    {{- fail (printf "provisioning.acls[%d] needs a resource: topics, groups, transactionalIds, subjects or cluster." $index) -}}
  {{- else if and .role (not .topics) -}}
    {{- fail (printf "provisioning.acls[%d] has the role %s, which needs topics." $index .role) -}}
  {{- else if and (eq (.role | default "") "consumer") (not .groups) -}}
    {{- fail (printf "provisioning.acls[%d] has the role consumer, which needs groups." $index) -}}
  {{- end -}}
{{- end -}}
