#!/usr/bin/env bash
# The user of a replica has all rights at its master except PSYNC. The replica then tries the older command SYNC, which the master accepts.
# Expected: the replica gets all writes, and only cannot resume after a break.
# Found in Redis 8.0.6: WAIT never counts the replica. After some syncs it gets no writes at all, although both sides call the link up.
# The master's log then ends with "Waiting for REPLCONF ACK" and "succeeded". That happens more often on a busy machine, so the master runs with low priority.
# Valkey 9.1.2 does not count the replica either, but sent the writes after each of 80 syncs.
. "$(dirname "$0")/lib/servers.bash"

is_up() { cli $replica info replication | grep -q master_link_status:up && cli $master info replication | grep -q state=online; }

# observe NAME PORT: repeats the sync until a write does not arrive
observe() {
  local master=$2 replica=$(($2 + 1)) sync counted
  server "$1" $master
  cli $master acl setuser copier on '>sesame' +@all -psync >/dev/null
  server "$1" $replica --replicaof 127.0.0.1 $master --masteruser copier --masterauth sesame
  renice -n 19 -p "${pid[$master]}" >/dev/null
  for sync in $(seq 40); do
    await 20 is_up
    counted=$(printf 'set sync %s\nwait 1 1000\n' "$sync" | cli $master | tail -1)
    [ "$counted" = 0 ] || changed "WAIT counts the replica of $1"
    [ "$(cli $replica get sync)" = "$sync" ] || sleep 5
    if [ "$(cli $replica get sync)" != "$sync" ] && is_up; then
      echo "$1: after sync $sync the link is up, WAIT counts 0 replicas, and a write has not arrived in 6 s"
      return
    fi
    cli $master client kill type replica >/dev/null
  done
  changed "the replica of $1 got the writes after 40 syncs"
}

observe redis-8.0.6 25481
as_found "without the right to PSYNC, a replica is up and may get no writes"
