{{- /*
Refuses a change that would drop replicas or voters, before anything changes. That includes an install on the volumes of an
earlier one. So its account is a hook too, and it starts without the certificate, which the release may be about to request.
*/ -}}
{{- $name := printf "%s-check" (include "kq.fullname" .) }}
{{- $hook := dict "events" "pre-install,pre-upgrade,pre-rollback" "phase" "PreSync" }}
{{- $command := list "kq" "kubernetes" "check" "--service-account=/var/run/secrets/kubernetes.io/serviceaccount"
  (printf "--selector=app.kubernetes.io/part-of=kq,app.kubernetes.io/instance=%s" .Release.Name)
  (printf "--volumes=app.kubernetes.io/name in (%[1]s,%[1]s-controller),app.kubernetes.io/instance=%[2]s" (include "kq.name" .) .Release.Name)
  (printf "--voters=%s" (include "kq.voterIds" .)) }}
{{- range $role := include "kq.roles" . | splitList " " }}
{{- $set := dict "root" $ "role" $role }}
{{- $command = append $command (printf "--replicas=%s=%s" (include "kq.setName" $set) (include "kq.replicas" $set)) }}
{{- end }}
{{- if .Values.tls.enabled }}
{{- $command = append $command "--node-tls" }}
{{- end }}
{{- $rules := list
  (dict "apiGroups" (list "apps") "resources" (list "statefulsets") "verbs" (list "list"))
  (dict "apiGroups" (list "") "resources" (list "persistentvolumeclaims") "verbs" (list "list")) }}
{{ include "kq.account" (dict "root" . "name" $name "rules" $rules "annotations" (merge (dict "weight" -1) $hook | include "kq.hook" | fromJson)) }}
---
{{ include "kq.hookJob" (merge (dict "root" . "name" $name "account" $name "command" $command "weight" 0 "retries" 0 "optionalTls" true) $hook) }}
