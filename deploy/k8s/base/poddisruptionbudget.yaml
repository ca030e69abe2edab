# Two of three voters have to be up, and two of three replicas to take writes: machines are emptied one at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kq
  labels:
    app.kubernetes.io/name: kq
spec:
  maxUnavailable: 1
  # Not AlwaysAllow: a pod that is catching up is unready but votes, and with another pod down the quorum depends on it.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels:
      app.kubernetes.io/name: kq
