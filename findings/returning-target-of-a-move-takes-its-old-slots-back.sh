#!/usr/bin/env bash
# Valkey 8.1.1 and 9.1.2. The target of a slot move is killed while its nodes.conf has an IMPORTING mark. Its replica takes over, and the move goes on.
# The old target is started again, and hears from the source before it hears from the other nodes.
# Expected: it becomes a replica of its successor, as it does on Redis 7.0.15 and 8.0.6.
# Found: it claims the marked slot and raises its epoch without a vote. So it gets all of its old slots back, and the successor deletes their keys.
# The moved keys of the marked slot and the writes since the failover are lost. Nothing is lost if the marks are deleted from nodes.conf before the start.
. "$(dirname "$0")/lib/servers.bash"

# comes_back SERVER PORT kept|deleted: sets $role of the old target, and $kept to the number of keys that clients still find
comes_back() {
  local target=$2 third=$(($2 + 1)) source=$(($2 + 2)) heir=$(($2 + 3)) options=(--appendonly yes --cluster-node-timeout 3000) port id from slot key
  for port in $target $third $source $heir; do node "$1" $port "${options[@]}"; done
  for port in $target $third $source; do cli $port cluster set-config-epoch $((port - target + 1)) >/dev/null; done
  meet $target $third $source   # b belongs to the target; a and d belong to the source
  id=$(cli $target cluster myid) from=$(cli $source cluster myid)
  for port in $target $third $source; do cli $heir cluster meet 127.0.0.1 $port $((port + 500)) >/dev/null; done
  await 30 "cli $heir cluster replicate $id | grep -q OK"
  await 30 "cli $heir info replication | grep -q master_link_status:up"
  for port in $target $third $source; do await 30 "cli $port cluster nodes | grep :$heir | grep -q slave"; done
  cli $source set a paid >/dev/null; cli $target set b open >/dev/null

  slot=$(cli $source cluster keyslot a)
  cli $target cluster setslot "$slot" importing "$from" >/dev/null; cli $source cluster setslot "$slot" migrating "$id" >/dev/null
  await 10 "grep -q -- '-<-' $work/$target/nodes.conf"
  kill -9 "${pid[$target]}"; wait "${pid[$target]}" 2>/dev/null
  await 40 "cli $source cluster nodes | grep :$heir | grep -q master"
  await 30 "cli $heir set b paid | grep -q OK"

  id=$(cli $heir cluster myid)
  for key in a d; do
    slot=$(cli $source cluster keyslot $key)
    cli $heir cluster setslot "$slot" importing "$from" >/dev/null; cli $source cluster setslot "$slot" migrating "$id" >/dev/null
    cli $source migrate 127.0.0.1 $heir $key 0 5000 >/dev/null
    for port in $heir $source $third; do cli $port cluster setslot "$slot" node "$id" >/dev/null; done
  done
  [ "$(cli $heir get a)" = paid ] || not_tried "the move failed"

  [ "$3" = kept ] || sed -i -E 's/ \[[0-9]+-<-[0-9a-f]+\]//g' "$work/$target/nodes.conf"
  kill -STOP "${pid[$heir]}" "${pid[$third]}"
  node "$1" $target "${options[@]}"; sleep 1.5
  kill -CONT "${pid[$heir]}" "${pid[$third]}"; sleep 4
  for port in $target $source $heir; do await 30 "cli $port cluster info | grep -q cluster_state:ok"; done
  role=$(cli $target role | head -1) kept=$(for key in a b; do cli $source -c get $key; done | grep -c paid)
  echo "$1, marks $3: the old target is a $role, $kept of 2 orders are still paid"
}

first=22290
for name in redis-7.0.15 redis-8.0.6; do
  comes_back $name $((first += 4)) kept;    [ "$role $kept" = "slave 2" ] || changed "$name does it, too"
done
for name in valkey-8.1.1 valkey-9.1.2; do
  comes_back $name $((first += 4)) deleted; [ "$role $kept" = "slave 2" ] || changed "deleting the marks does not help on $name"
  comes_back $name $((first += 4)) kept;    [ "$role $kept" = "master 0" ] || changed "$name keeps the orders"
done
as_found "the replaced target of a move took its old slots back, and acknowledged writes are lost"
