# Three servers and three Sentinels as the operator of spotahome makes them. The Sentinels have pods of their own, and no password.
# All announce the IPs of their pods. No operator runs: ../deploy chooses the master once.
apiVersion: v1
kind: Secret
metadata: {name: sessions-auth}
stringData: {password: password-of-the-sessions}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rfr-sessions
  labels: &labels
    app.kubernetes.io/part-of: redis-failover
    app.kubernetes.io/name: sessions
    app.kubernetes.io/component: redis
  ownerReferences:
    - {apiVersion: databases.spotahome.com/v1, kind: RedisFailover, name: sessions, uid: 00000000-0000-4000-8000-000000000002, controller: true}
spec:
  replicas: 3
  serviceName: rfr-sessions
  podManagementPolicy: Parallel
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *labels}}
      containers:
        - name: redis
          image: localhost/redis:test
          ports: [{name: redis, containerPort: 6379}]
          env:
            - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: sessions-auth, key: password}}}
          command: [sh, -c]
          args:
            - |
              echo "replicaof 127.0.0.1 6379" >/tmp/redis.conf
              exec redis-server /tmp/redis.conf --dir /tmp --requirepass $REDIS_PASSWORD --masterauth $REDIS_PASSWORD --repl-diskless-sync-delay 0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rfs-sessions
  labels: &labels
    app.kubernetes.io/part-of: redis-failover
    app.kubernetes.io/name: sessions
    app.kubernetes.io/component: sentinel
  ownerReferences:
    - {apiVersion: databases.spotahome.com/v1, kind: RedisFailover, name: sessions, uid: 00000000-0000-4000-8000-000000000002, controller: true}
spec:
  replicas: 3
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *labels}}
      containers:
        - name: sentinel
          image: localhost/redis:test
          ports: [{name: sentinel, containerPort: 26379}]
          command: [sh, -c, ">/tmp/sentinel.conf; exec redis-server /tmp/sentinel.conf --sentinel"]
