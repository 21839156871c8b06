#!/usr/bin/env bash
# Valkey 9.1.2 and Redis 8.6.3. The machine of the target of an atomic slot migration is suspended during the handover. The target's replica takes over.
# The source keeps the slot, and acknowledges a write to it. Then the old target runs again.
# Expected: it becomes a replica of its successor, and the source keeps the slot.
# Found: it completes the handover first, and takes the slot with its old keys. The write is lost. The roles in its shard differ from run to run.
. "$(dirname "$0")/lib/servers.bash"

# wakes SERVER PORT: sets $value to what clients read in the end, and $roles to those of the old target and its successor
wakes() {
  local third=$2 target=$(($2 + 1)) source=$(($2 + 2)) heir=$(($2 + 3)) port id slot status turn
  for port in $third $target $source $heir; do node "$1" $port --cluster-node-timeout 3000 --repl-ping-replica-period 1; done
  for port in $third $target $source; do cli $port cluster set-config-epoch $((port - third + 1)) >/dev/null; done
  meet $third $target $source
  id=$(cli $target cluster myid) slot=$(cli $source cluster keyslot a)
  for port in $third $target $source; do cli $heir cluster meet 127.0.0.1 $port $((port + 500)) >/dev/null; done
  await 30 "cli $heir cluster replicate $id | grep -q OK"
  await 30 "cli $heir info replication | grep -q master_link_status:up"
  for port in $third $target $source; do await 30 "cli $port cluster nodes | grep :$heir | grep -q slave"; done
  cli $source set a open >/dev/null

  case $1 in
    valkey*) status=(cluster getslotmigrations); kill -STOP "${pid[$target]}"; cli $source cluster migrateslots slotsrange "$slot" "$slot" node "$id" ;;
    *) status=(cluster migration status all); kill -STOP "${pid[$source]}"; cli $target cluster migration import "$slot" "$slot" ;;
  esac >/dev/null
  # the handover takes a millisecond, so the two ends run in turns until the source has agreed to it
  for turn in $(seq 100); do
    kill -STOP "${pid[$target]}"; kill -CONT "${pid[$source]}"; sleep 0.15
    cli $source "${status[@]}" | grep -qE 'failover-granted|stream-eof' && break
    [ "$turn" -lt 100 ] || not_tried "the handover was not reached"
    kill -STOP "${pid[$source]}"; kill -CONT "${pid[$target]}"; sleep 0.15
  done
  await 40 "cli $source cluster nodes | grep :$heir | grep -q master"
  await 30 "cli $source set a paid | grep -q OK"

  kill -CONT "${pid[$target]}"; sleep 5
  value=$(cli $third -c get a) roles="$(cli $target role | head -1) $(cli $heir role | head -1)"
  echo "$1: the paid order is $value; the roles of the old target and its successor: $roles"
}

first=22330
for name in valkey-9.1.2 redis-8.6.3; do
  wakes $name $((first += 4)); [ "$value" = open ] || changed "$name keeps the write"
done
as_found "the replaced target completed its migration, and an acknowledged write is lost"
