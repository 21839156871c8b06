# A cluster as the operator of OT-CONTAINER-KIT makes it: two StatefulSets that belong to one resource, and containers that declare no port.
# The nodes announce no address. No operator runs.
apiVersion: v1
kind: Secret
metadata: {name: orders-login}
stringData: {password: password-of-the-orders}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-leader
  labels: &labels {app: orders-leader, redis_setup_type: cluster, role: leader}
  ownerReferences:
    - {apiVersion: redis.redis.opstreelabs.in/v1beta2, kind: RedisCluster, name: orders, uid: 00000000-0000-4000-8000-000000000001, controller: true}
spec:
  replicas: 3
  serviceName: orders-leader-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *labels}}
      containers:
        - name: orders-leader
          image: localhost/redis:test
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: orders-login, key: password}}}
          command: [sh, -c]
          args:
            - |
              exec redis-server --dir /data --appendonly yes --requirepass $REDIS_PASSWORD --masterauth $REDIS_PASSWORD \
                --cluster-enabled yes --cluster-node-timeout 5000 --repl-diskless-sync-delay 0
          volumeMounts:
            - {name: data, mountPath: /data, subPathExpr: $(NAMESPACE)/$(POD)}
      volumes:
        - {name: data, hostPath: {path: /run/cluster/volumes}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders-follower
  labels: &labels {app: orders-follower, redis_setup_type: cluster, role: follower}
  ownerReferences:
    - {apiVersion: redis.redis.opstreelabs.in/v1beta2, kind: RedisCluster, name: orders, uid: 00000000-0000-4000-8000-000000000001, controller: true}
spec:
  replicas: 3
  serviceName: orders-follower-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *labels}}
      containers:
        - name: orders-follower
          image: localhost/redis:test
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: orders-login, key: password}}}
          command: [sh, -c]
          args:
            - |
              exec redis-server --dir /data --appendonly yes --requirepass $REDIS_PASSWORD --masterauth $REDIS_PASSWORD \
                --cluster-enabled yes --cluster-node-timeout 5000 --repl-diskless-sync-delay 0
          volumeMounts:
            - {name: data, mountPath: /data, subPathExpr: $(NAMESPACE)/$(POD)}
      volumes:
        - {name: data, hostPath: {path: /run/cluster/volumes}}
