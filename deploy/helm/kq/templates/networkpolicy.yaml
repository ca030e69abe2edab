{{- define "kq.peersOf" -}}
{{- range .roles }}
- podSelector:
    matchLabels: {{- include "kq.selectorLabels" (dict "root" $.root "role" .) | nindent 6 }}
{{- end }}
{{- end }}

{{- if .Values.networkPolicy.enabled }}
{{- $roles := include "kq.roles" . | splitList " " }}
{{- range $role := $roles }}
{{- $set := dict "root" $ "role" $role }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "kq.metadata" (dict "root" $ "role" $role "name" (include "kq.setName" $set)) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "kq.selectorLabels" $set | nindent 6 }}
  policyTypes: [Ingress]
  # A rule without peers would admit everyone, so each is left out if its list is empty.
  ingress:
    - from: {{- include "kq.peersOf" (dict "root" $ "roles" $roles) | trim | nindent 8 }}
      ports: [{port: 9093}, {port: 9094}]
    - from: {{- include "kq.peersOf" (dict "root" $ "roles" (append $roles "job")) | trim | nindent 8 }}
      ports: [{port: {{ include "kq.operatorPort" $ }}}]
    {{- with $.Values.networkPolicy.clients }}
    - from: {{- toYaml . | nindent 8 }}
      ports: [{port: 9092}, {port: 8080}, {port: 8081}]
    {{- end }}
    {{- if and $.Values.metrics.serviceMonitor.enabled $.Values.networkPolicy.monitoring }}
    - from: {{- toYaml $.Values.networkPolicy.monitoring | nindent 8 }}
      ports: [{port: 8080}]
    {{- end }}
    {{- with $.Values.externalAccess }}
    {{- if .enabled }}
    {{- $peers := $.Values.networkPolicy.external | default list }}
    {{- range .service.loadBalancerSourceRanges }}
    {{- $peers = append $peers (dict "ipBlock" (dict "cidr" .)) }}
    {{- end }}
    # Without peers this one is meant to admit everyone. Under Cilium, 0.0.0.0/0 would match no pod.
    - ports: [{port: 9095}{{ if .schemaRegistry }}, {port: 8081}{{ end }}]
      {{- with $peers }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
