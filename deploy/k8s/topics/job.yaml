# Waits for the cluster, makes the topics that are not there, and leaves the others as they are. A Job runs once: delete
# it to have it run again.
apiVersion: batch/v1
kind: Job
metadata:
  name: kq-topics
spec:
  backoffLimit: 20
  ttlSecondsAfterFinished: 3600
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: kq
          image: kq:0.6.0
          command:
            - bash
            - -ec
            - |
              kq topics --create --if-not-exists --topic orders --partitions 6
              kq topics --create --if-not-exists --topic payments --partitions 6 --config retention.ms=30d
          env:
            - name: KQ_BOOTSTRAP_SERVER
              value: kq:9092
            # Of overlays/dev, which has no certificates: without this, the mount and the volume.
            - name: KQ_TLS_CA
              value: /etc/kq/tls/ca.crt
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: authority
              mountPath: /etc/kq/tls
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: authority
          secret:
            secretName: kq-0-tls
            items:
              - key: ca.crt
                path: ca.crt
        - name: tmp
          emptyDir: {}
