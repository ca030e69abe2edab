# Where clients begin: kq:9092 is any node that is ready. It tells them the others by their own names.
apiVersion: v1
kind: Service
metadata:
  name: kq
  labels:
    app.kubernetes.io/name: kq
spec:
  selector:
    app.kubernetes.io/name: kq
  ports:
    - name: client
      port: 9092
      targetPort: client
    - name: schemas
      port: 8081
      targetPort: schemas
---
# Gives each pod its name, kq-0.kq-headless. Also before it is ready: nodes have to find each other to become it.
apiVersion: v1
kind: Service
metadata:
  name: kq-headless
  labels:
    app.kubernetes.io/name: kq
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kq
  ports:
    - name: client
      port: 9092
      targetPort: client
    - name: metadata
      port: 9093
      targetPort: metadata
    - name: node
      port: 9094
      targetPort: node
    - name: admin
      port: 8080
      targetPort: admin
