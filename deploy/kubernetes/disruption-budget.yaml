# Keeps a majority of the three devices running while nodes are drained.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kinfolio
  labels:
    app.kubernetes.io/name: kinfolio
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kinfolio
