# Admits the controllers to the brokers' node ports. A patch replaces the whole list, so it repeats the rule for clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kq
spec:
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
