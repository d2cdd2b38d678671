# An application with Pacekeeper: three pods, in one of which the ledger is active. docs/kubernetes.md explains it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-default-store
data:
  # Another address under running pods founds a second cluster, and services run twice.
  PACEKEEPER_SERVERS: zookeeper:2181
  PACEKEEPER_CREDENTIALS_FILE: /etc/shop/shop.secret
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
spec:
  replicas: 3
  serviceName: shop
  podManagementPolicy: Parallel
  # Time for services to start in a new pod, before an update goes on with the next pod.
  minReadySeconds: 10
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      serviceAccountName: shop
      # preStop, and the longest time that close() may take: see "graceful shutdown" in docs/configuration.md.
      terminationGracePeriodSeconds: 240
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: shop
      containers:
        - name: shop
          image: shop:1
          resources:
            requests:
              # Without a request, a busy host starves the pod, and its lease runs out. Raise it to what your application uses.
              cpu: 200m
              memory: 1Gi
            limits:
              memory: 1Gi
          # The last one wins. No manifest has shop-store, so applying them never changes the store.
          envFrom:
            - configMapRef:
                name: shop-default-store
            - configMapRef:
                name: shop-store
                optional: true
          env:
            # The path of the startup probe.
            - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_JOINED_INCLUDE
              value: pacekeeperJoined
            - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_JOINED_STATUS_HTTPMAPPING_UNKNOWN
              value: "503"
          ports:
            - containerPort: 8080
          # An update waits until the new pod has joined the cluster, and the pod gets no requests until then.
          # Kubernetes restarts it after 20 minutes, which outlasts the wait for lost peers.
          startupProbe:
            httpGet:
              path: /actuator/health/joined
              port: 8080
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 240
          # Fails when the node has ended with an error, but not while the store is away.
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: 8080
            timeoutSeconds: 5
            failureThreshold: 6
          # Also pods on standby are ready.
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: 8080
          lifecycle:
            # Requests go elsewhere before the application ends. Before Kubernetes 1.30, use exec with sleep 5.
            preStop:
              sleep:
                seconds: 5
          volumeMounts:
            - name: credentials
              mountPath: /etc/shop
              readOnly: true
      volumes:
        # Optional only for PostgreSQL. A node does not start without the file that its variable names.
        - name: credentials
          secret:
            secretName: shop-credentials
            optional: true
---
# Every pod.
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - port: 8080
---
# The pod in which the ledger is active.
apiVersion: v1
kind: Service
metadata:
  name: ledger
spec:
  selector:
    app: shop
    ledger: active
  ports:
    - port: 8080
---
# kubectl drain takes one pod at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: shop
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop
---
# PodLabel changes labels of these pods.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop
rules:
  - apiGroups: [""]
    resources: [pods]
    resourceNames: [shop-0, shop-1, shop-2]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: shop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shop
subjects:
  - kind: ServiceAccount
    name: shop
