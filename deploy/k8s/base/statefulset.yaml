apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kq
  labels:
    app.kubernetes.io/name: kq
spec:
  serviceName: kq-headless
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: kq
  # No pod is ready before all voters run (bootstrap) or a majority does (restart), so they have to start together.
  podManagementPolicy: Parallel
  # With Parallel, Kubernetes' own rolling update deletes kq-2 even while kq-0 is down, which costs the quorum. Applying a
  # change therefore restarts nothing; ../roll.sh does (ADR 55 in docs/adr/deployment.md).
  updateStrategy:
    type: OnDelete
    # Clears the default of a StatefulSet that was created without a strategy; the API server rejects it with OnDelete.
    # Server-side apply cannot clear it: docs/reference/upgrade-notes.md has a one-time patch for that.
    rollingUpdate: null
  minReadySeconds: 10
  # The data outlives the cluster: deleting it is a step of its own.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kq
    spec:
      serviceAccountName: kq
      automountServiceAccountToken: false
      # A Service named kq-conf would make variables KQ_CONF_..., which a node refuses to start with.
      enableServiceLinks: false
      # preStop (60 s), then handing over (drain.timeout, 20 s), then 30 s at most to close.
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Or every start would walk over all files of the volume.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: kq
          image: kq:0.6.0
          envFrom:
            - configMapRef:
                name: kq-settings
          env:
            # Shares of the memory limit. The rest is for what is not heap (about 300 MiB) and for the page cache, from
            # which consumers that keep up are served.
            - name: KQ_HEAP_OPTS
              value: -XX:InitialRAMPercentage=15 -XX:MaxRAMPercentage=40
            # Replicas are spread over zones where Kubernetes tells a pod its zone: from 1.35 on. Else it is empty.
            - name: KQ_CONF_RACK_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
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
          # The process answers as soon as its ports are open, before it has found the other voters or read its data.
          # Not by gRPC: Kubernetes cannot do that over TLS.
          startupProbe:
            httpGet:
              path: /livez
              port: admin
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          # Ready once it is a member of the cluster and its replicas have caught up, so that an update waits for that
          # before it takes the next pod. Then until it stops or its disk fails. Not when it loses the others: clients
          # would lose those that are left.
          readinessProbe:
            httpGet:
              path: /readyz
              port: admin
            periodSeconds: 5
            timeoutSeconds: 5
          # Only whether the process answers: a restart mends neither a quorum nor a disk.
          livenessProbe:
            httpGet:
              path: /livez
              port: admin
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          lifecycle:
            preStop:
              exec:
                # Whoever has a pod deleted (a person, a machine that is emptied) may not know that another node is
                # missing: it is given a minute to come back.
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
            # Libraries of machine code (RocksDB, Netty) are unpacked here and run from here.
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 20Gi
