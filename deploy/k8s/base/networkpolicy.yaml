# The only fence there is, until these manifests use TLS. It holds where the cluster's network plugin enforces
# policies; where it does not, it is silently ignored. docs/deploy/kubernetes.md says how to see that, and how to let others in.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kq
  labels:
    app.kubernetes.io/name: kq
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kq
  policyTypes:
    - Ingress
  ingress:
    # Metadata votes and replication: nodes among themselves.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: kq
      ports:
        - port: 9093
        - port: 9094
    # Clients, and what reads the metrics: pods of the same namespace.
    - from:
        - podSelector: {}
      ports:
        - port: 9092
        - port: 8080
        - port: 8081
