# shellcheck shell=bash
# shellcheck disable=SC2016 # the scripts in single quotes get their values as arguments
# What ./cluster does inside its namespaces. The addresses are from the range for benchmarks (RFC 2544):
# the API server has 198.18.0.1, node N has 198.18.0.1N, and its pods have 198.19.N.0/24.
set -euo pipefail
[ $$ = 1 ] || { echo "Start src-test/kubernetes/cluster instead: outside its namespaces, this would change the machine." >&2; exit 2; }

shared=/run/cluster                              # in memory, and seen by all nodes
export KUBECONFIG=$shared/kubeconfig

# retry COMMAND...: until it succeeds, or the start has taken too long
retry() {
  until "$@" &>/dev/null; do
    ((SECONDS < 150)) || { echo "The test cluster did not start: '$*' still fails."; tail -n 5 ./*.log; exit 1; }
    sleep 0.5
  done
}

# A kubelet demands certain settings of the kernel. It gets files that show them, and cannot write the real ones
protect_kernel() {
  local setting folder
  for setting in vm/overcommit_memory:1 vm/panic_on_oom:0 kernel/panic:10 kernel/panic_on_oops:1 \
    kernel/keys/root_maxkeys:1000000 kernel/keys/root_maxbytes:25000000; do
    echo "${setting#*:}" >"/var/lib/${setting##*/}"
    mount --bind "/var/lib/${setting##*/}" "/proc/sys/${setting%:*}"
  done
  for folder in /proc/sys/{vm,kernel,fs}; do
    mount --rbind "$folder" "$folder"
    mount -o remount,bind,ro "$folder"
  done
}

protect_cgroups() {
  local folder
  # with a cgroup v2 beside the others, crun would try to use it
  if mountpoint -q /sys/fs/cgroup/unified; then umount /sys/fs/cgroup/unified; fi
  for folder in $(findmnt -Rnlo TARGET /sys/fs/cgroup); do mount -o remount,bind,ro "$folder"; done
}

# The image localhost/redis:test has Redis, its libraries, and the tools of BusyBox
build_image() {
  local image=$shared/image tool digest
  mkdir -p $image/files/{bin,lib,lib64,tmp}
  cp "$debian/bin/busybox" "$servers"/redis88/redis-{server,cli} $image/files/bin
  for tool in sh sleep cat grep mkdir seq; do ln -s busybox $image/files/bin/$tool; done
  ldd "$servers"/redis88/redis-{server,cli} | sed -n 's/.* => \(.*\) (.*/\1/p' | xargs -d '\n' -I LIBRARY cp -L LIBRARY $image/files/lib
  cp -L /lib64/ld-linux-x86-64.so.2 $image/files/lib64
  tar -cf $image/layer.tar -C $image/files .
  digest=$(sha256sum <$image/layer.tar)
  cat >$image/config.json <<END
{"os": "linux", "architecture": "amd64", "rootfs": {"type": "layers", "diff_ids": ["sha256:${digest%% *}"]},
 "config": {"Env": ["PATH=/bin", "LD_LIBRARY_PATH=/lib"], "Cmd": ["sleep", "inf"]}}
END
  echo '[{"RepoTags": ["localhost/redis:test"], "Config": "config.json", "Layers": ["layer.tar"]}]' >$image/manifest.json
  tar -cf $shared/image.tar -C $image manifest.json config.json layer.tar
  rm -r $image
}

# The context "admin" may do everything. The context "dba" logs in with an exec plugin, and has the rights that ./deploy grants
write_logins() {
  local admin dba
  admin=$(openssl rand -hex 16) dba=$(openssl rand -hex 16)
  printf '%s,admin,1,system:masters\n%s,dba,2\n' "$admin" "$dba" >$shared/tokens
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes \
    -addext subjectAltName=IP:198.18.0.1,IP:127.0.0.1 -keyout $shared/key -out $shared/certificate 2>openssl.log
  install -m 700 /dev/stdin login <<END
#!/bin/sh
echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "$dba"}}'
END
  install -m 600 /dev/stdin kubeconfig <<END
apiVersion: v1
kind: Config
current-context: admin
clusters:
  - {name: test, cluster: {server: "https://127.0.0.1:$port", certificate-authority-data: $(base64 -w0 $shared/certificate)}}
users:
  - {name: admin, user: {token: "$admin"}}
  - {name: dba, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: "$PWD/login", interactiveMode: Never}}}
contexts:
  - {name: admin, context: {cluster: test, user: admin}}
  - {name: dba, context: {cluster: test, user: dba}}
END
  sed "s/127.0.0.1:$port/198.18.0.1:6443/" kubeconfig >"$KUBECONFIG"
}

start_control_plane() {
  etcd --data-dir $shared/etcd &>etcd.log &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address 198.18.0.1 --service-cluster-ip-range 198.18.128.0/24 \
    --tls-cert-file $shared/certificate --tls-private-key-file $shared/key --token-auth-file $shared/tokens --authorization-mode RBAC \
    --service-account-issuer test --service-account-key-file $shared/key --service-account-signing-key-file $shared/key \
    --kubelet-preferred-address-types InternalIP &>apiserver.log &
  retry kubectl get --raw /readyz
  local common=(--kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0)
  kube-controller-manager "${common[@]}" --root-ca-file $shared/certificate --flex-volume-plugin-dir $shared/flex &>controllers.log &
  kube-scheduler "${common[@]}" &>scheduler.log &
}

# Stands in for DNS: keeps a hosts file with the names of the pods of StatefulSets. Pods mount it as /etc/hosts
serve_names() {
  local -A addresses=([localhost]=127.0.0.1)
  local name address lines
  while read -r name address; do
    [[ -n $address && $name != .* && $address != "${addresses[$name]:-}" ]] || continue
    addresses[$name]=$address
    lines=$(for name in "${!addresses[@]}"; do printf '%-15s %s\n' "${addresses[$name]}" "$name"; done)
    echo "$lines" 1<>$shared/hosts               # in place, so that no server finds it empty. It never gets shorter
  done < <(kubectl get pods --all-namespaces --watch \
    -o 'jsonpath={.spec.hostname}.{.spec.subdomain}.{.metadata.namespace}.svc.cluster.local {.status.podIP}{"\n"}')
}

# run_node NUMBER DEBIAN-FOLDER: the first process of a node
run_node() {
  local number=$1 debian=$2 folder
  for folder in /var/lib /var/log /run/containerd /run/netns; do mount --mkdir -t tmpfs node $folder; done
  mount --make-rshared /var/lib
  protect_kernel
  mkdir /var/lib/networks
  cat >/var/lib/networks/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "isGateway": true,
  "ipam": {"type": "host-local", "subnet": "198.19.$number.0/24", "routes": [{"dst": "198.18.0.0/15"}]}}]}
END
  install /dev/stdin /var/lib/crun <<END
#!/bin/sh
LD_LIBRARY_PATH="$debian/usr/lib/x86_64-linux-gnu" exec "$debian/usr/bin/crun" --cgroup-manager=disabled "\$@"
END
  cat >/var/lib/containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/redis:test"
disable_apparmor = true
disable_cgroup = true
restrict_oom_score_adj = true
cni = {conf_dir = "/var/lib/networks", bin_dir = "$debian/usr/lib/cni"}
containerd.runtimes.runc = {runtime_type = "io.containerd.runc.v2", options = {BinaryName = "/var/lib/crun"}}
END
  cat >/var/lib/kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupsPerQOS: false
enforceNodeAllocatable: []
protectKernelDefaults: true
makeIPTablesUtilChains: false
failSwapOn: false
oomScoreAdj: 0
resolvConf: ""
volumePluginDir: /var/lib/flex
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi}
localStorageCapacityIsolation: false
END
  containerd --config /var/lib/containerd.toml &
  retry ctr --namespace k8s.io images import $shared/image.tar
  kubelet --config /var/lib/kubelet.yaml --kubeconfig "$KUBECONFIG" --hostname-override "node$number" --node-ip "198.18.0.1$number" \
    --node-labels "topology.kubernetes.io/zone=zone-$number"
}

start_node() {
  local number=$1 other
  ip netns add "node$number"
  ip link add "node$number" up master switch type veth peer eth0 netns "node$number"
  ip -n "node$number" -batch - <<END
link set lo up
link set eth0 up
address add 198.18.0.1$number/24 dev eth0
$(for other in 1 2 3; do ((other == number)) || echo "route add 198.19.$other.0/24 via 198.18.0.1$other"; done)
END
  nsenter --net="/run/netns/node$number" unshare --mount --uts --pid --fork --kill-child --mount-proc \
    bash -c 'source "$1"; run_node "$2" "$3"' node "${BASH_SOURCE[0]}" "$number" "$debian" &>"node$number.log" </dev/null &
  node_processes[node$number]=$!
  disown
}

# The node loses its power: its peers get no reset of their connections
kill_node() {
  ip link set "$1" down
  kill -KILL "${node_processes[$1]}"
}

# Runs in the network of the cluster
run_machines() {
  local -A node_processes
  local number word node
  ip -batch - <<END
link set lo up
link add switch up type bridge
address add 198.18.0.1/24 dev switch
END
  relay "UNIX-LISTEN:$shared/api,fork,backlog=128" TCP:198.18.0.1:6443,nodelay &
  start_control_plane
  serve_names &>names.log &
  for number in 1 2 3; do start_node $number; done
  retry kubectl wait --for=condition=Ready node/node{1,2,3}
  echo ready
  while read -r word node; do
    [ "$word" = kill ] && kill_node "$node" && echo "done" || echo "failed: $word $node"
  done
}

relay() {
  LD_LIBRARY_PATH=$debian/usr/lib/x86_64-linux-gnu socat "$@" &>>relay.log
}

# run_cluster SERVERS-FOLDER PORT: begins in the caller's network, where the port must listen
run_cluster() {
  servers=$1 port=$2 debian=$1/kubernetes/debian
  mount --no-mtab -t tmpfs cluster /run          # without the option, mount would make a folder in the real /run
  mkdir -p $shared/volumes
  echo "127.0.0.1 localhost" >$shared/hosts
  protect_cgroups
  build_image
  write_logins
  relay "TCP-LISTEN:$port,bind=127.0.0.1,fork,reuseaddr,nodelay,backlog=128" "UNIX-CONNECT:$shared/api" &
  exec unshare --net bash -c 'source "$1"; debian=$2; run_machines' cluster "${BASH_SOURCE[0]}" "$debian"
}
