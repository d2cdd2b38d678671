# One ZooKeeper server to try Pacekeeper with. Never scale it: its servers would form no ensemble.
# For production, move to ensemble.yaml as docs/kubernetes.md says.
apiVersion: v1
kind: Service
metadata:
  name: zookeeper
spec:
  selector:
    app: zookeeper
  ports:
    - port: 2181
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookeeper
spec:
  serviceName: zookeeper
  selector:
    matchLabels:
      app: zookeeper
  template:
    metadata:
      labels:
        app: zookeeper
    spec:
      containers:
        - name: zookeeper
          image: zookeeper:3.9
          resources:
            requests:
              cpu: 100m
              memory: 512Mi
          ports:
            - containerPort: 2181
          readinessProbe:
            tcpSocket:
              port: 2181
          volumeMounts:
            - name: data
              mountPath: /data
            - name: data
              mountPath: /datalog
              subPath: datalog
  # The cluster must not lose its data while nodes run.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
