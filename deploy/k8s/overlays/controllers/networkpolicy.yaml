# The same rules as for the brokers. Clients need port 9092, because the controllers coordinate groups and transactions.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kq-controller
  labels:
    app.kubernetes.io/name: kq-controller
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kq-controller
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: kq
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: kq-controller
      ports:
        - port: 9093
        - port: 9094
    - from:
        - podSelector: {}
      ports:
        - port: 9092
        - port: 8080
        - port: 8081
