#!/usr/bin/env bash
# Redis 8.6.3 and Valkey 9.1.2. The source of an atomic slot migration dies during its snapshot, and its replica takes over.
# Expected: the migration has failed, and the slot stays with the replica until someone starts a new one.
# Found: on Valkey it does. Redis reports the state "failed" too, but it starts the task again every second. After the failover, the same task takes the slot
# from the new master. An operator who has read "failed" must still cancel it.
. "$(dirname "$0")/lib/servers.bash"

# dies SERVER PORT: sets $owner to the node that has the slot in the end
dies() {
  local third=$2 target=$(($2 + 1)) source=$(($2 + 2)) heir=$(($2 + 3)) port slot status
  for port in $third $target $source $heir; do node "$1" $port --cluster-node-timeout 3000 --repl-ping-replica-period 1; done
  for port in $third $target $source; do cli $port cluster set-config-epoch $((port - third + 1)) >/dev/null; done
  meet $third $target $source
  slot=$(cli $source cluster keyslot a)
  for port in $third $target $source; do cli $heir cluster meet 127.0.0.1 $port $((port + 500)) >/dev/null; done
  await 30 "cli $heir cluster replicate $(cli $source cluster myid) | grep -q OK"
  for port in $third $target $source; do await 30 "cli $port cluster nodes | grep :$heir | grep -q slave"; done
  seq 100 | sed 's/.*/SET {a}& 1/' | cli $source >/dev/null
  await 30 "[ \$(cli $heir dbsize) = 100 ]"

  cli $source config set rdb-key-save-delay 100000 >/dev/null   # stands in for a big slot
  case $1 in
    valkey*) status=(cluster getslotmigrations); cli $source cluster migrateslots slotsrange "$slot" "$slot" node "$(cli $target cluster myid)" ;;
    *) status=(cluster migration status all); cli $target cluster migration import "$slot" "$slot" ;;
  esac >/dev/null
  sleep 1
  pkill -KILL -P "${pid[$source]}"; kill -KILL "${pid[$source]}"; wait "${pid[$source]}" 2>/dev/null; unset "pid[$source]"
  await 20 "cli $target ${status[*]} | grep -qx failed"
  await 40 "cli $heir role | grep -q master"
  sleep 5
  [ "$(cli $target cluster countkeysinslot "$slot")" = 100 ] && owner=target || owner=replica
  echo "$1: the $owner has the slot; the task was failed, and is now $(cli $target "${status[@]}" | grep -A1 -x state | tail -1)"
}

dies valkey-9.1.2 22350; [ $owner = replica ] || changed "Valkey completes the migration too"
dies redis-8.6.3 22354; [ $owner = target ] || changed "Redis leaves the slot with the replica"
as_found "a task in the state failed has moved the slot after the failover"
