#!/usr/bin/env bash
# Redis 6.0.16. "redis-cli --cluster reshard" moves ten slots and ends without an error. The replica of the target has all their keys. Then the target dies.
# Expected: the replica takes over with all slots of its master.
# Found: it learns of new slots only with the next PING or PONG of its master, and takes over without them. The other masters leave them with the dead node.
# They answer CLUSTERDOWN for all their keys from then on, while the new master reports cluster_state:ok.
. "$(dirname "$0")/lib/servers.bash"

root=$cache/redis-6.0.16 source=22241 other=22242 target=22243 replica=22244
[ -e "$root/redis-server" ] || { unpack --complete bullseye "$root" redis-tools=5:6.0.16-1+deb11u2; ln -s files/usr/bin/redis-check-rdb "$root/redis-server"; }
run=("$(find "$root/files" -name 'ld-linux-*.so.*' | head -1)" --library-path "$(find "$root/files" -name '*.so*' -printf '%h\n' | sort -u | paste -sd:)")
ask() { local port=$1; shift; "${run[@]}" "$root/files/usr/bin/redis-cli" -p "$port" "$@"; }
for port in $source $other $target $replica; do
  mkdir "$work/$port"
  "${run[@]}" "$root/redis-server" --port $port --bind 127.0.0.1 --dir "$work/$port" --save '' --cluster-enabled yes >"$work/$port/log" & pid[$port]=$!
  await 20 "ask $port ping | grep -q PONG"
done
ask $source --cluster create 127.0.0.1:{$source,$other,$target} --cluster-yes >/dev/null; id=$(ask $target cluster myid)
ask $replica cluster meet 127.0.0.1 $target >/dev/null
await 30 "ask $replica cluster replicate $id | grep -q OK"
for port in $source $other $target; do await 30 "ask $port cluster nodes | grep -q slave"; done
await 30 "ask $replica info replication | grep -q master_link_status:up && ask $source --cluster check 127.0.0.1:$source"
await 30 "ask $source set '{06S}cart' 3 | grep -q OK"   # in slot 0

ask $source --cluster reshard 127.0.0.1:$source --cluster-from "$(ask $source cluster myid)" --cluster-to "$id" --cluster-slots 10 --cluster-yes >/dev/null || not_tried "the reshard has failed"
await 5 "[ \$(ask $replica dbsize) = 1 ]"
kill -9 "${pid[$target]}"; wait "${pid[$target]}" 2>/dev/null
ask $replica cluster nodes | grep "^$id" | grep -q ' 0-9 ' && not_tried "a PING came in between; run it again"
await 60 "ask $replica role | grep -q master"; sleep 30

left=$(ask $source cluster nodes | grep "^$id" | cut -d' ' -f9-) answer=$(ask $source get b | head -1) state=$(ask $replica cluster info | head -1 | tr -d '\r')
echo "30 s after the failover, the dead node still has the slots $left. The source answers: $answer. The new master reports $state, and has $(ask $replica dbsize) key"
[ -n "$left" ] && [[ $answer == CLUSTERDOWN* ]] && [ "$state" = cluster_state:ok ] || changed "the cluster recovers"
as_found "a replica takes over without the slots that its master has just got, and the cluster stays down"
