apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kq
spec:
  selector:
    matchExpressions:
      - key: app.kubernetes.io/name
        operator: In
        values: [kq, kq-controller]
  endpoints:
    - port: admin
      path: /metrics
      interval: 10s
      # Of overlays/dev, which has no certificates: http, and no tlsConfig.
      scheme: https
      tlsConfig:
        ca:
          secret:
            name: kq-0-tls
            key: ca.crt
        # Prometheus dials addresses; this name is in all nodes' certificates.
        serverName: kq
      # Where the nodes have a metrics.token.file:
      # authorization: {credentials: {name: SECRET, key: KEY}}
      relabelings:
        # The rules and the dashboard take a job for a cluster.
        - sourceLabels: [__meta_kubernetes_namespace]
          targetLabel: job
          replacement: $1/kq
        # By default `instance` is the pod's address, which changes when the pod is recreated. KqNodeDown and
        # KqRestartLoop need a name that stays.
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
