# Three devices of one household. Push the image to your registry, and put its name into `image` below.
#
# First start the pods. kinfolio-0 creates the household, and the others wait:
#
#   kubectl create secret generic kinfolio-token --from-file=token=<(openssl rand -hex 32)
#   kubectl create secret generic kinfolio-setup --from-literal=household=Home
#   kubectl apply --filename deploy/kubernetes
#   kubectl wait --for=condition=Ready pod/kinfolio-0 --timeout=5m
#
# Then replace the second secret with one that has an invitation for each waiting pod. They join as soon as Kubernetes
# shows it to them, which can take a minute or two:
#
#   invite() { kubectl exec kinfolio-0 -- kinfolio invite --for-minutes 60; }
#   kubectl delete secret kinfolio-setup
#   kubectl create secret generic kinfolio-setup --from-file=kinfolio-1=<(invite) --from-file=kinfolio-2=<(invite)
#   kubectl exec kinfolio-0 -- kinfolio devices
#
# The household's name is now gone from the secret. So if kinfolio-0 loses its volume, it waits for an invitation and
# does not create a second household. To add all three pods to an existing household, create the secret with three
# invitations from the start.
#
# The secrets:
#   kinfolio-token   `token` is the admin's token for the HTTP API, the same on all pods.
#   kinfolio-setup   has `household`, or an invitation under the name of each pod. Delete it when all have joined.
#   kinfolio-backup  is optional, and has the variables of a cloud backup.
#
# docs/reference/server.md says what happens when a volume is copied, cloned or lost.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kinfolio
  labels:
    app.kubernetes.io/name: kinfolio
spec:
  serviceName: kinfolio-peers
  replicas: 3
  # No device is a leader, so none has to start first.
  podManagementPolicy: Parallel
  # Readiness does not wait for the other devices. This gives a device time to catch up before the next one is updated.
  minReadySeconds: 15
  selector:
    matchLabels:
      app.kubernetes.io/name: kinfolio
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kinfolio
    spec:
      automountServiceAccountToken: false
      # They would add variables whose names begin with KINFOLIO_.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Otherwise every start would change the access rights of every photo.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: kinfolio
      containers:
        - name: kinfolio
          # Replace it with the name under which you pushed the image.
          image: kinfolio:0.6.0
          args: [serve, --api, "0.0.0.0:8787", --web-token-file, /run/secrets/token/token]
          env:
            - name: KINFOLIO_DEVICE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # A recreated pod has a new IP address, but the same name.
            - name: KINFOLIO_ADVERTISE
              value: $(KINFOLIO_DEVICE).kinfolio-peers.$(POD_NAMESPACE).svc
            - name: KINFOLIO_FOUND
              valueFrom:
                secretKeyRef:
                  name: kinfolio-setup
                  key: household
                  optional: true
            - name: KINFOLIO_FOUNDER
              value: kinfolio-0
            - name: KINFOLIO_JOIN_FILE
              value: /run/secrets/setup/$(KINFOLIO_DEVICE)
          envFrom:
            # The credentials of a cloud backup.
            - secretRef:
                name: kinfolio-backup
                optional: true
          ports:
            - name: http
              containerPort: 8787
            - name: peer
              containerPort: 8788
          # A device answers once it has joined and has opened its library. After an update it may first rebuild its
          # catalogue, so it gets an hour.
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 5
            failureThreshold: 720
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 100m
              memory: 512Mi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: token
              mountPath: /run/secrets/token
              readOnly: true
            - name: setup
              mountPath: /run/secrets/setup
              readOnly: true
      volumes:
        - name: token
          secret:
            secretName: kinfolio-token
            defaultMode: 288 # 0440
        - name: setup
          secret:
            secretName: kinfolio-setup
            defaultMode: 288 # 0440
            optional: true
  volumeClaimTemplates:
    # The library, and beside it the record of the last run.
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 100Gi
