# A cluster of six pods with the labels, ports and Secret of Bitnami's chart redis-cluster. The nodes announce the IPs of their pods.
apiVersion: v1
kind: Secret
metadata: {name: shop-redis-cluster}
stringData: {redis-password: password-of-the-shop}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop-redis-cluster}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: redis-cluster, app.kubernetes.io/instance: shop}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-redis-cluster
  labels: &labels {app.kubernetes.io/name: redis-cluster, app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: Helm}
spec:
  replicas: 6
  serviceName: shop-redis-cluster-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *labels}}
      containers:
        - name: shop-redis-cluster
          image: localhost/redis:test
          ports:
            - {name: tcp-redis, containerPort: 6379}
            - {name: tcp-redis-bus, containerPort: 16379}
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: REDIS_PASSWORD_FILE, value: /opt/bitnami/redis/secrets/redis-password}
          command: [sh, -c]
          args:
            - |
              password=`cat $REDIS_PASSWORD_FILE`
              exec redis-server --dir /data --appendonly yes --requirepass $password --masterauth $password \
                --cluster-enabled yes --cluster-node-timeout 5000 --cluster-announce-ip $POD_IP --repl-diskless-sync-delay 0
          volumeMounts:
            - {name: data, mountPath: /data, subPathExpr: $(NAMESPACE)/$(POD)}
            - {name: redis-password, mountPath: /opt/bitnami/redis/secrets}
      volumes:
        - {name: data, hostPath: {path: /run/cluster/volumes}}
        - name: redis-password
          secret: {secretName: shop-redis-cluster, items: [{key: redis-password, path: redis-password}]}
