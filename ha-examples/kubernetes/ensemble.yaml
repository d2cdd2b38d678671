# Three ZooKeeper servers. docs/kubernetes.md says how the shop moves to them.
# No name or label is that of zookeeper.yaml: empty servers must never meet the server with the data.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ensemble
data:
  # With quorumListenOnAllIPs, a server can start before DNS knows its pod.
  zoo.cfg: |
    dataDir=/data
    clientPort=2181
    server.1=ensemble-0.ensemble:2888:3888
    server.2=ensemble-1.ensemble:2888:3888
    server.3=ensemble-2.ensemble:2888:3888
    quorumListenOnAllIPs=true
    tickTime=2000
    initLimit=10
    syncLimit=2
    autopurge.purgeInterval=24
    autopurge.snapRetainCount=3
    4lw.commands.whitelist=srvr,conf
    admin.enableServer=false
---
# Gives each server a name, also before it is ready: the servers need each other to get ready.
apiVersion: v1
kind: Service
metadata:
  name: ensemble
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: ensemble
  ports:
    - port: 2181
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ensemble
spec:
  # As many as zoo.cfg has servers.
  replicas: 3
  serviceName: ensemble
  # The first server does not get ready alone.
  podManagementPolicy: Parallel
  # A new pod has a new address, and the old one stays for 30 s in DNS and for 30 s more in each JVM.
  # If the next server ended meanwhile, two of three would be out of reach.
  minReadySeconds: 60
  selector:
    matchLabels:
      app: ensemble
  template:
    metadata:
      labels:
        app: ensemble
    spec:
      # Only prefers separate hosts, so that you can try it on one. A host with two servers is a single point of failure.
      # With three hosts or more, write DoNotSchedule, and add minDomains: 3.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: ensemble
      containers:
        - name: zookeeper
          image: zookeeper:3.9
          # The image writes ZOO_MY_ID into the file myid.
          command:
            - bash
            - -c
            - ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) exec /docker-entrypoint.sh zkServer.sh start-foreground
          resources:
            requests:
              cpu: 100m
              memory: 512Mi
          ports:
            - containerPort: 2181
          # A server is ready when it has the data, and belongs to a quorum.
          readinessProbe:
            exec:
              command:
                - bash
                - -c
                - exec 3<>/dev/tcp/127.0.0.1/2181 && printf srvr >&3 && grep -q ^Mode <&3
            # The same minute, for drains and for older versions of Kubernetes, which both ignore minReadySeconds here.
            # The server works meanwhile.
            initialDelaySeconds: 60
            timeoutSeconds: 5
          volumeMounts:
            - name: settings
              mountPath: /conf/zoo.cfg
              subPath: zoo.cfg
            - name: data
              mountPath: /data
      volumes:
        - name: settings
          configMap:
            name: ensemble
  # The cluster must not lose its data while nodes run.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 5Gi
---
# kubectl drain takes one server at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ensemble
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: ensemble
