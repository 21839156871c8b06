#!/usr/bin/env bash
# Redis 7.0.15, Redis 8.6.3 and Valkey 9.1.2. CLUSTER REPLICATE moves a replica from a busy shard to a quiet one, which already has a replica in sync.
# The new master dies before the full sync begins. A longer repl-diskless-sync-delay stands in for the time that a big snapshot takes.
# Expected: the replica that is in sync takes over, and no key is lost.
# Found: on Valkey it does. On Redis the moved replica wins: the log of 7.0 gives it rank 0, with the replication offset of its old shard.
# The other replica then copies it, so no server has the keys of the shard any more. The cluster reports the state "ok".
. "$(dirname "$0")/lib/servers.bash"

# failover NAME PORT: $found names the replica that took over, and what a client then reads
failover() {
  local busy=$2 other=$(($2 + 1)) quiet=$(($2 + 2)) moved=$(($2 + 3)) synced=$(($2 + 4)) port
  for port in $busy $other $quiet $moved $synced; do node "$1" $port --cluster-node-timeout 2000 --cluster-allow-replica-migration no; done
  meet $busy $other $quiet   # {b} belongs to the first master, {a} to the third
  follow() { await 20 "cli $1 cluster replicate $(cli "$2" cluster myid) | grep -q OK"; }
  for port in $moved $synced; do cli $port cluster meet 127.0.0.1 $busy $((busy + 500)) >/dev/null; done
  follow $moved $busy; follow $synced $quiet
  for port in $moved $synced; do await 20 "cli $port info replication | grep -q link_status:up"; done
  cli $busy -r 1000 incr '{b}:visits' >/dev/null; cli $quiet set '{a}:order' paid >/dev/null
  for port in $moved $synced; do await 20 "cli $port dbsize | grep -qx 1"; done

  cli $quiet config set repl-diskless-sync-delay 60 >/dev/null
  follow $moved $quiet
  for port in $busy $other $synced; do await 20 "[ \$(cli $port cluster replicas $(cli $quiet cluster myid) | wc -l) = 2 ]"; done
  kill -9 "${pid[$quiet]}"; wait "${pid[$quiet]}" 2>/dev/null
  await 30 "{ cli $moved role; cli $synced role; } | grep -x master"
  local winner=synced loser=moved
  cli $moved role | grep -qx master && winner=moved loser=synced
  await 30 "cli ${!loser} info replication | grep -q link_status:up && cli ${!winner} cluster info | grep -q cluster_state:ok"
  found="$winner '$(cli ${!winner} get '{a}:order')' $(cli $synced keys '*')"
  echo "$1: the winner, the order, and the keys of the replica that was in sync: $found"
}
failover redis-7.0.15 26401; old=$found
failover redis-8.6.3 26411; new=$found
failover valkey-9.1.2 26421
[ "$old" = "moved '' {b}:visits" ] && [ "$new" = "moved '' " ] || changed "Redis behaves differently"
[ "$found" = "synced 'paid' {a}:order" ] || changed "Valkey no longer promotes the replica that is in sync"
as_found "on Redis, the moved replica wins the election, and the shard loses its keys"
