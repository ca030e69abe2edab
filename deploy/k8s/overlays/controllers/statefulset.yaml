# The controllers. ../../base/statefulset.yaml explains the fields that they share with the brokers.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kq-controller
  labels:
    app.kubernetes.io/name: kq-controller
spec:
  serviceName: kq-controller-headless
  replicas: 3
  # Not the brokers' label: their selector is immutable, and their Service and budget must not count these pods.
  selector:
    matchLabels:
      app.kubernetes.io/name: kq-controller
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kq-controller
    spec:
      serviceAccountName: kq
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          # Also apart from the brokers, or losing two brokers' machines could take the quorum too.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchExpressions:
                  - key: app.kubernetes.io/name
                    operator: In
                    values: [kq, kq-controller]
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: kq-controller
      containers:
        - name: kq
          image: kq:0.6.0
          resources:
            # Every node holds all metadata, so the smallest heap sets the cluster's max.partitions.
            requests:
              cpu: "1"
              memory: 4Gi
            limits:
              memory: 4Gi
          envFrom:
            - configMapRef:
                name: kq-settings
          env:
            - name: KQ_CONF_PROCESS_ROLES
              value: controller
            # Above the ids that brokers get from their ordinals.
            - name: KQ_CONF_NODE_ID_OFFSET
              value: "1000"
            - name: KQ_HEAP_OPTS
              value: -XX:InitialRAMPercentage=15 -XX:MaxRAMPercentage=40
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: KQ_CONF_TLS_CERT
              value: /etc/kq/tls/$(POD_NAME)/tls.crt
            - name: KQ_CONF_TLS_KEY
              value: /etc/kq/tls/$(POD_NAME)/tls.key
            - name: KQ_CONF_TLS_CA
              value: /etc/kq/tls/$(POD_NAME)/ca.crt
            - name: KQ_BOOTSTRAP_SERVER
              value: $(POD_NAME).kq-controller-headless:9092
            - name: KQ_TLS_CA
              value: $(KQ_CONF_TLS_CA)
            - name: KQ_TLS_CERT
              value: $(KQ_CONF_TLS_CERT)
            - name: KQ_TLS_KEY
              value: $(KQ_CONF_TLS_KEY)
          ports:
            - name: client
              containerPort: 9092
            - name: metadata
              containerPort: 9093
            - name: node
              containerPort: 9094
            - name: admin
              containerPort: 8080
            - name: schemas
              containerPort: 8081
          startupProbe:
            httpGet:
              path: /livez
              port: admin
              scheme: HTTPS
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /readyz
              port: admin
              scheme: HTTPS
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /livez
              port: admin
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          lifecycle:
            preStop:
              exec:
                command:
                  - bash
                  - -c
                  - until ((SECONDS > 60)) || kq cluster health -q --for-restart; do sleep 2; done
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/kq
            - name: tmp
              mountPath: /tmp
            - name: tls
              mountPath: /etc/kq/tls
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: tls
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: kq-controller-0-tls
                  items:
                    - {key: tls.crt, path: kq-controller-0/tls.crt}
                    - {key: tls.key, path: kq-controller-0/tls.key}
                    - {key: ca.crt, path: kq-controller-0/ca.crt}
              - secret:
                  name: kq-controller-1-tls
                  items:
                    - {key: tls.crt, path: kq-controller-1/tls.crt}
                    - {key: tls.key, path: kq-controller-1/tls.key}
                    - {key: ca.crt, path: kq-controller-1/ca.crt}
              - secret:
                  name: kq-controller-2-tls
                  items:
                    - {key: tls.crt, path: kq-controller-2/tls.crt}
                    - {key: tls.key, path: kq-controller-2/tls.key}
                    - {key: ca.crt, path: kq-controller-2/ca.crt}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 20Gi
