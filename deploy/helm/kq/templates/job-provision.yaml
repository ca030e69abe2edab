{{- /*
The script is the same for all values: they reach it as arguments, in entries of KIND COUNT WORD... A rollback does not run
it, because an earlier retention could delete records.
*/ -}}
{{- $entries := list }}
{{- range .Values.provisioning.topics }}
  {{- $words := list .name (.partitions | default "") (.replicationFactor | default "") }}
  {{- $topic := .name }}
  {{- range include "kq.keysWithoutValue" (.config | default dict) | fromJsonArray }}
    {{- fail (printf "The config %q of topic %s has no value. Within {}, quote a value with a comma: {cleanup.policy: \"compact,delete\"}." . $topic) }}
  {{- end }}
  {{- range $key, $text := include "kq.flatten" (.config | default dict) | fromJson }}
    {{- $words = append $words (printf "%s=%s" $key $text) }}
  {{- end }}
  {{- $entries = concat $entries (list "topic" (len $words)) $words }}
{{- end }}
{{- range $index, $user := .Values.provisioning.users }}
  {{- $entries = concat $entries (list "user" 2 $user.name (printf "/etc/kq/passwords/%d" $index)) }}
{{- end }}
{{- range .Values.provisioning.userGroups }}
  {{- $entries = concat $entries (list "group" (add1 (len .members)) .name) .members }}
{{- end }}
{{- range $acl := .Values.provisioning.acls }}
  {{- $permission := .permission | default "allow" }}
  {{- $words := list (printf "--%s-principal=%s" $permission .principal) (printf "--resource-pattern-type=%s" (.patternType | default "literal")) }}
  {{- $options := dict "operations" "operation" "topics" "topic" "groups" "group" "transactionalIds" "transactional-id" "subjects" "subject" "hosts" (printf "%s-host" $permission) }}
  {{- range $field, $option := $options }}
    {{- range get $acl $field | default list }}
      {{- $words = append $words (printf "--%s=%s" $option .) }}
    {{- end }}
  {{- end }}
  {{- with .role }}{{ $words = append $words (printf "--%s" .) }}{{ end }}
  {{- if .cluster }}{{ $words = append $words "--cluster" }}{{ end }}
  {{- $entries = concat $entries (list "acl" (len $words)) $words }}
{{- end }}
{{- if $entries }}
{{- $command := concat (list "bash" "-c" (.Files.Get "files/provision.sh" | replace "\r" "") "provision") $entries }}
{{ include "kq.hookJob" (dict "root" . "name" (printf "%s-provision" (include "kq.fullname" .)) "command" $command "passwords" .Values.provisioning.users "events" "post-install,post-upgrade" "phase" "PostSync" "weight" 1 "retries" 2) }}
{{- end }}
