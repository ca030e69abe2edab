# Gives each controller a DNS name before it is ready. Clients bootstrap from the Service kq, which selects only brokers.
apiVersion: v1
kind: Service
metadata:
  name: kq-controller-headless
  labels:
    app.kubernetes.io/name: kq-controller
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kq-controller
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
