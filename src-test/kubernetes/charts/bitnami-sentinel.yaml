# Three pods with the labels, ports and Secret of Bitnami's chart redis: each has a server and a Sentinel. Both announce the DNS name of their pod.
apiVersion: v1
kind: Secret
metadata: {name: cache-redis}
stringData: {redis-password: password-of-the-cache}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cache-redis-scripts}
data:
  find-master.sh: |
    password=`cat $REDIS_PASSWORD_FILE`
    domain=cache-redis-headless.$NAMESPACE.svc.cluster.local
    master=cache-redis-node-0.$domain
    for number in 0 1 2; do
      named=`REDISCLI_AUTH=$password redis-cli -t 1 -h cache-redis-node-$number.$domain -p 26379 sentinel get-master-addr-by-name mymaster | grep $domain` &&
        master=$named && break
    done
    until grep -q "^$POD_IP  *$POD.$domain" /etc/hosts && grep -q $master /etc/hosts; do sleep 0.2; done
  start-node.sh: |
    . /scripts/find-master.sh
    [ $master = $POD.$domain ] || follow="--replicaof $master 6379"
    exec redis-server --dir /data --appendonly yes --requirepass $password --masterauth $password \
      --replica-announce-ip $POD.$domain --repl-diskless-sync-delay 0 $follow
  start-sentinel.sh: |
    . /scripts/find-master.sh
    cat >/tmp/sentinel.conf <<END
    requirepass $password
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip $POD.$domain
    sentinel myid 000000000000000000000000000000000000000${POD##*-}
    sentinel monitor mymaster $master 6379 2
    sentinel auth-pass mymaster $password
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 20000
    END
    exec redis-server /tmp/sentinel.conf --sentinel
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache-redis-node
  labels: &labels
    app.kubernetes.io/name: redis
    app.kubernetes.io/instance: cache
    app.kubernetes.io/component: node
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 3
  serviceName: cache-redis-headless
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
          command: [sh, /scripts/start-node.sh]
          ports: [{name: redis, containerPort: 6379}]
          env: &environment
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: REDIS_PASSWORD_FILE, value: /opt/bitnami/redis/secrets/redis-password}
          volumeMounts: &mounts
            - {name: data, mountPath: /data, subPathExpr: $(NAMESPACE)/$(POD)}
            - {name: redis-password, mountPath: /opt/bitnami/redis/secrets}
            - {name: scripts, mountPath: /scripts}
            - {name: names, mountPath: /etc/hosts, readOnly: true}
        - name: sentinel
          image: localhost/redis:test
          command: [sh, /scripts/start-sentinel.sh]
          ports: [{name: redis-sentinel, containerPort: 26379}]
          env: *environment
          volumeMounts: *mounts
      volumes:
        - {name: data, hostPath: {path: /run/cluster/volumes}}
        - {name: names, hostPath: {path: /run/cluster/hosts}}
        - {name: scripts, configMap: {name: cache-redis-scripts}}
        - name: redis-password
          secret: {secretName: cache-redis, items: [{key: redis-password, path: redis-password}]}
