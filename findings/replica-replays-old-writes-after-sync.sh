#!/usr/bin/env bash
# A replica has synced with PSYNC. Its user then lacks that right for one reconnect, so it takes a full copy with the older command SYNC.
# The right comes back, and the link breaks once more. Nothing else is wrong.
# Expected: the replica takes another full copy, because SYNC gave it no offset.
# Found in Redis 8.0.6 and 8.6.3: it keeps its old replication ID, counts its offset from zero, and the master accepts a partial resync from there.
# The replica applies old writes again. Its counter ends above that of the master, while its link is up.
# Valkey 9.1.2 also asks for that partial resync and gets it, but its counter stayed right in this run.
. "$(dirname "$0")/lib/servers.bash"

has() { [ "$(cli "$1" get "$2")" = "$3" ]; }
logged() { grep -q "$2" "$work/$1/log"; }

# observe NAME PORT: no pings, and writes of one length, so that the wrong offset falls between two commands
observe() {
  local master=$2 replica=$(($2 + 1)) i
  server "$1" $master --repl-ping-replica-period 3600 --repl-diskless-sync no
  server "$1" $replica --replicaof 127.0.0.1 $master
  await 20 "cli $replica info replication | grep -q master_link_status:up"
  for i in $(seq 9); do cli $master incr n >/dev/null; done
  await 20 "has $replica n 9"

  cli $master acl setuser default -psync >/dev/null
  cli $master client kill type replica >/dev/null
  await 20 "logged $replica 'Retrying with SYNC' && cli $replica info replication | grep -q master_link_status:up"
  cli $master acl setuser default +psync >/dev/null
  cli $master incr n >/dev/null
  await 20 "has $replica n 10"

  cli $master client kill type replica >/dev/null
  await 20 "logged $master 'Partial resynchronization request.*accepted'"
  sleep 2
  echo "$1: n is $(cli $master get n) at the master and $(cli $replica get n) at the replica; $(cli $replica info replication | grep master_link_status | tr -d '\r')"
  [ "$(cli $replica get n)" -gt 10 ] || changed "the replica of $1 has not applied old writes again"
}

observe redis-8.0.6 25483
observe redis-8.6.3 25485
as_found "after one sync without PSYNC, the next partial resync applies old writes again"
