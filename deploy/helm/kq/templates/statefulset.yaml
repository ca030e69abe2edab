{{- range $role := include "kq.roles" . | splitList " " }}
{{- $set := dict "root" $ "role" $role }}
{{- $name := include "kq.setName" $set }}
{{- $own := ternary $.Values.controller $.Values (eq $role "controller") }}
{{- $scheme := ternary "HTTPS" "HTTP" $.Values.tls.enabled }}
{{- $listeners := include "kq.listeners" $ | splitList " " }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "kq.metadata" (dict "root" $ "role" $role "name" $name) | nindent 2 }}
spec:
  serviceName: {{ $name }}-headless
  replicas: {{ include "kq.replicas" $set }}
  selector:
    matchLabels: {{- include "kq.selectorLabels" $set | nindent 6 }}
  # No pod is ready before the voters run, so they start together. Kubernetes' rolling update would then stop a second
  # voter while one is down; the roll Job restarts the pods instead.
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
  minReadySeconds: {{ int $.Values.minReadySeconds }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    metadata:
      labels: {{- merge (include "kq.selectorLabels" $set | fromYaml) $.Values.podLabels $.Values.commonLabels | toYaml | nindent 8 }}
      {{- with $.Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "kq.serviceAccountName" $ | quote }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: {{ int $.Values.terminationGracePeriodSeconds }}
      {{- include "kq.podDefaults" $ | nindent 6 }}
      {{- with $own.nodeSelector | default $.Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $own.tolerations | default $.Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $own.affinity | default $.Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- else }}
      affinity:
        podAntiAffinity:
          {{- if eq $.Values.podAntiAffinityPreset "hard" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {{- include "kq.nodeSelector" $ | nindent 16 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {{- include "kq.nodeSelector" $ | nindent 18 }}
          {{- end }}
      {{- end }}
      topologySpreadConstraints:
        {{- with $own.topologySpreadConstraints | default $.Values.topologySpreadConstraints }}
        {{- toYaml . | nindent 8 }}
        {{- else }}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "kq.selectorLabels" $set | nindent 14 }}
        {{- end }}
      {{- if ($.Values.restore).clusterId }}
      initContainers:
        - name: restore
          image: {{ include "kq.image" $ | quote }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          command:
            {{- range include "kq.restoreCommand" $ | fromJsonArray }}
            - {{ include "kq.literal" . }}
            {{- end }}
          resources: {{- $own.resources | default $.Values.resources | toYaml | nindent 12 }}
          env: {{- include "kq.nodeEnv" $set | nindent 12 }}
          securityContext: {{- toYaml $.Values.containerSecurityContext | nindent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts: {{- include "kq.nodeMounts" $ | nindent 12 }}
      {{- end }}
      containers:
        - name: kq
          image: {{ include "kq.image" $ | quote }}
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          resources: {{- $own.resources | default $.Values.resources | toYaml | nindent 12 }}
          env: {{- include "kq.nodeEnv" $set | nindent 12 }}
          ports:
            - {name: client, containerPort: 9092}
            - {name: metadata, containerPort: 9093}
            - {name: node, containerPort: 9094}
            - {name: admin, containerPort: 8080}
            - {name: schemas, containerPort: 8081}
            {{- if $.Values.externalAccess.enabled }}
            - {name: external, containerPort: 9095}
            {{- end }}
            {{- if $.Values.tls.enabled }}
            - {name: operator, containerPort: 9096}
            {{- end }}
          startupProbe:
            httpGet: {path: /livez, port: admin, scheme: {{ $scheme }}}
            {{- toYaml $.Values.startupProbe | nindent 12 }}
          readinessProbe:
            httpGet: {path: /readyz, port: admin, scheme: {{ $scheme }}}
            {{- toYaml $.Values.readinessProbe | nindent 12 }}
          livenessProbe:
            httpGet: {path: /livez, port: admin, scheme: {{ $scheme }}}
            {{- toYaml $.Values.livenessProbe | nindent 12 }}
          lifecycle:
            preStop:
              exec:
                # Gives another node that is missing a minute to return.
                command:
                  - bash
                  - -c
                  - until ((SECONDS > 60)) || kq cluster health -q --for-restart; do sleep 2; done
          securityContext: {{- toYaml $.Values.containerSecurityContext | nindent 12 }}
          volumeMounts: {{- include "kq.nodeMounts" $ | nindent 12 }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- if $.Values.tls.existingSecret }}
        - name: tls
          secret: {secretName: {{ quote $.Values.tls.existingSecret }}, defaultMode: 288}
        {{- else if $.Values.tls.enabled }}
        # All pods share this template, so each mounts every node's Secret. The list grows five at a time and only the
        # first three are required, so that most changes of size restart no pod.
        - name: tls
          projected:
            defaultMode: 288
            sources:
              {{- $count := include "kq.replicas" $set | int }}
              {{- range $ordinal := until (mul (div (add $count 4) 5) 5 | int) }}
              {{- $pod := printf "%s-%d" $name $ordinal }}
              - secret:
                  name: {{ $pod }}-tls
                  {{- if ge $ordinal (min $count 3 | int) }}
                  optional: true
                  {{- end }}
                  items:
                    - {key: tls.crt, path: {{ $pod }}/tls.crt}
                    - {key: tls.key, path: {{ $pod }}/tls.key}
                    - {key: ca.crt, path: {{ $pod }}/ca.crt}
              {{- end }}
        {{- end }}
        {{- range $listener := $listeners }}
        {{- with (get $.Values.listeners $listener).existingSecret }}
        - name: {{ $listener }}-tls
          secret: {secretName: {{ quote . }}, defaultMode: 288}
        {{- end }}
        {{- end }}
        {{- if ($.Values.mirror | default dict).existingSecret }}
        - name: mirrors
          secret: {secretName: {{ quote $.Values.mirror.existingSecret }}, defaultMode: 288}
        {{- end }}
        {{- with ($.Values.sasl.kerberos).existingSecret }}
        - name: kerberos
          secret: {secretName: {{ quote . }}, defaultMode: 288}
        {{- end }}
        {{- with ($.Values.mirror).pluginVolume }}
        - name: plugins
          {{- toYaml . | nindent 10 }}
        {{- end }}
        {{- with $.Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $own.persistence.storageClass | default $.Values.persistence.storageClass }}
        storageClassName: {{ ternary "" . (eq . "-") | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ quote $own.persistence.size }}
    {{- if ($.Values.metadataVolume).size }}
    - metadata:
        name: metadata
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.metadataVolume.storageClass | default $.Values.persistence.storageClass }}
        storageClassName: {{ ternary "" . (eq . "-") | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ quote $.Values.metadataVolume.size }}
    {{- end }}
{{- end }}
