# Gives each pod a DNS name for the other devices.
apiVersion: v1
kind: Service
metadata:
  name: kinfolio-peers
  labels:
    app.kubernetes.io/name: kinfolio
spec:
  clusterIP: None
  # A device that is not ready may need the others to become so.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kinfolio
  ports:
    - name: peer
      port: 8788
      targetPort: peer
---
# The web UI and the HTTP API.
apiVersion: v1
kind: Service
metadata:
  name: kinfolio
  labels:
    app.kubernetes.io/name: kinfolio
spec:
  # Imports, uploads and pending changes belong to the device that received them.
  sessionAffinity: ClientIP
  selector:
    app.kubernetes.io/name: kinfolio
  ports:
    - name: http
      port: 8787
      targetPort: http
