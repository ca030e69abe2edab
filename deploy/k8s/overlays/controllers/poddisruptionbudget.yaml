# The quorum needs two of three controllers. The brokers have their own budget.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kq-controller
  labels:
    app.kubernetes.io/name: kq-controller
spec:
  maxUnavailable: 1
  # Not AlwaysAllow: a pod that is catching up is unready but votes, and with another pod down the quorum depends on it.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels:
      app.kubernetes.io/name: kq-controller
