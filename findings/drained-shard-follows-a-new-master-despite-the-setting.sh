#!/usr/bin/env bash
# Redis 7.0.15, Redis 8.6.3 and Valkey 9.1.2. All nodes have cluster-allow-replica-migration no.
# A master with a replica gives its only slot to a master that had none, by CLUSTER SETSLOT.
# Expected: the setting keeps the replica with its master.
# Found: on Valkey it does. On Redis the replica follows the receiver, as after a failover. In our run the source followed it too.
. "$(dirname "$0")/lib/servers.bash"

# drain NAME PORT: $found names the master that the replica then follows
drain() {
  local source=$2 target=$(($2 + 1)) replica=$(($2 + 2)) port
  for port in $source $target $replica; do node "$1" $port --cluster-node-timeout 2000 --cluster-allow-replica-migration no --repl-diskless-sync-delay 0; done
  local source_id=$(cli $source cluster myid) target_id=$(cli $target cluster myid)
  cli $source cluster addslots 7 >/dev/null
  for port in $target $replica; do cli $port cluster meet 127.0.0.1 $source $((source + 500)) >/dev/null; done
  await 20 "cli $replica cluster replicate $source_id | grep -q OK"
  await 20 "cli $replica info replication | grep -q link_status:up && cli $replica cluster nodes | grep -q ^$target_id"
  sleep 3   # until the new masters have resolved their equal epochs

  cli $target cluster setslot 7 importing "$source_id" >/dev/null
  cli $source cluster setslot 7 migrating "$target_id" >/dev/null
  for port in $target $source; do cli $port cluster setslot 7 node "$target_id" >/dev/null; done
  await 20 "cli $replica cluster nodes | grep -q '^$target_id.* 7'"
  found=source
  cli $replica cluster nodes | grep -q "myself,slave $target_id" && found=target
  echo "$1: the replica follows the $found; the source is a $(cli $source role | head -1)"
}
drain redis-7.0.15 27401; old=$found
drain redis-8.6.3 27411; new=$found
drain valkey-9.1.2 27421
[ "$old $new" = "target target" ] || changed "Redis keeps the replica with its master"
[ "$found" = source ] || changed "Valkey no longer keeps the replica with its master"
as_found "on Redis, the replica follows the receiver despite the setting"
