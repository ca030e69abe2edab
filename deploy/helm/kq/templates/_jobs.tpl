{{/*
A pod that runs commands against the cluster, with the certificate of node 0. Takes root and command, and optionally
account (whose token it gets), passwords (the users whose Secrets it mounts) and optionalTls (it starts without the certificate).
*/}}
{{- define "kq.jobPodSpec" -}}
{{- $root := .root -}}
{{- $name := include "kq.fullname" $root -}}
{{- $servers := list -}}
{{- range min $root.Values.replicaCount 3 | int | until -}}
  {{- $servers = append $servers (printf "%s-%d.%s-headless.%s.svc.%s:%s" $name . $name $root.Release.Namespace $root.Values.clusterDomain (include "kq.operatorPort" $root)) -}}
{{- end -}}
restartPolicy: Never
serviceAccountName: {{ .account | default (include "kq.serviceAccountName" $root) | quote }}
automountServiceAccountToken: {{ not (empty .account) }}
{{ include "kq.podDefaults" $root }}
{{- with $root.Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $root.Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
containers:
  - name: kq
    image: {{ include "kq.image" $root | quote }}
    imagePullPolicy: {{ $root.Values.image.pullPolicy }}
    command:
      {{- range .command }}
      - {{ include "kq.literal" . }}
      {{- end }}
    env:
      - {name: KQ_BOOTSTRAP_SERVER, value: {{ join "," $servers | quote }}}
      {{- if $root.Values.tls.enabled }}
      - {name: KQ_TLS_CA, value: /etc/kq/tls/ca.crt}
      - {name: KQ_TLS_CERT, value: /etc/kq/tls/tls.crt}
      - {name: KQ_TLS_KEY, value: /etc/kq/tls/tls.key}
      {{- end }}
      {{- with $root.Values.jobs.extraEnvVars }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
    resources: {{- toYaml $root.Values.jobs.resources | nindent 6 }}
    securityContext: {{- toYaml $root.Values.containerSecurityContext | nindent 6 }}
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      {{- if $root.Values.tls.enabled }}
      - {name: tls, mountPath: /etc/kq/tls, readOnly: true}
      {{- end }}
      {{- if .passwords }}
      - {name: passwords, mountPath: /etc/kq/passwords, readOnly: true}
      {{- end }}
volumes:
  - name: tmp
    emptyDir: {}
  {{- if $root.Values.tls.enabled }}
  {{- $key := ternary "tls" (printf "%s-0" $name) (empty $root.Values.tls.existingSecret) }}
  - name: tls
    projected:
      defaultMode: 288
      sources:
        - secret:
            name: {{ $root.Values.tls.existingSecret | default (printf "%s-0-tls" $name) | quote }}
            items:
              - {key: {{ $key }}.crt, path: tls.crt}
              - {key: {{ $key }}.key, path: tls.key}
              - {key: ca.crt, path: ca.crt}
            {{- if .optionalTls }}
            optional: true
            {{- end }}
  {{- end }}
  {{- with .passwords }}
  - name: passwords
    projected:
      defaultMode: 288
      sources:
        {{- range $index, $user := . }}
        - secret:
            name: {{ quote $user.existingSecret }}
            items: [{key: {{ $user.key | default "password" | quote }}, path: "{{ $index }}"}]
        {{- end }}
  {{- end }}
{{- end }}

{{/*
The annotations of a hook, as JSON. Takes events and weight, and phase for Argo CD, which ignores Helm's hooks once an
application has one of its own.
*/}}
{{- define "kq.hook" -}}
{{ dict
  "helm.sh/hook" .events
  "helm.sh/hook-weight" (toString .weight)
  "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded"
  "argocd.argoproj.io/hook" .phase
  "argocd.argoproj.io/hook-delete-policy" "BeforeHookCreation,HookSucceeded"
  | toJson }}
{{- end }}

{{/* Takes what kq.hook and kq.jobPodSpec take, and name and retries. */}}
{{- define "kq.hookJob" -}}
{{- $annotations := include "kq.hook" . | fromJson -}}
{{- $_ := set $annotations "helm.sh/hook-output-log-policy" "hook-failed" -}}
apiVersion: batch/v1
kind: Job
metadata: {{- include "kq.metadata" (dict "root" .root "role" "job" "name" .name "annotations" $annotations) | nindent 2 }}
spec:
  backoffLimit: {{ .retries }}
  activeDeadlineSeconds: {{ int .root.Values.jobs.activeDeadlineSeconds }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {{- merge (include "kq.selectorLabels" (dict "root" .root "role" "job") | fromYaml) .root.Values.commonLabels | toYaml | nindent 8 }}
      {{- with .root.Values.jobs.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec: {{- include "kq.jobPodSpec" . | nindent 6 }}
{{- end }}

{{/* A service account with a Role of its own. Takes root, name and rules, and optionally annotations. */}}
{{- define "kq.account" -}}
{{- $metadata := include "kq.metadata" (dict "root" .root "role" "job" "name" .name "annotations" .annotations) | nindent 2 -}}
apiVersion: v1
kind: ServiceAccount
metadata: {{- $metadata }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- $metadata }}
rules: {{- toYaml .rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- $metadata }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .name }}}
subjects: [{kind: ServiceAccount, name: {{ .name }}, namespace: {{ quote .root.Release.Namespace }}}]
{{- end }}
