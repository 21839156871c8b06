#!/usr/bin/env bash
# Redis 6.2.6, beside 7.2.11. An operator sends CLUSTER FAILOVER to a replica. Clients write to the new master, which dies a few seconds later.
# Expected: the old master is a replica now, has these writes within milliseconds, and keeps them when it takes over again.
# Found: 6.2 pauses the writes of the old master for ten seconds, and does not end that pause when the roles have changed. As a replica it reports its link as
# up, but applies nothing. If it is promoted in that time, all writes since the planned failover are gone. 7.2 keeps them.
. "$(dirname "$0")/lib/servers.bash"
command -v micromamba >/dev/null || not_tried "micromamba is missing"

# failover VERSION PORT: $kept of 100 acknowledged writes are there after the second failover
failover() {
  local root=$cache/conda-redis-$1 old=$2 new=$(($2 + 1)) port
  [ -x "$root/bin/redis-server" ] || micromamba create -q -y -p "$root" --override-channels -c conda-forge "redis-server=$1" >/dev/null || not_tried "$1 is no longer served"
  ask() { local at=$1; shift; "$root/bin/redis-cli" -p "$at" "$@"; }
  for port in $old $new; do
    mkdir "$work/$port"
    "$root/bin/redis-server" --port "$port" --bind 127.0.0.1 --dir "$work/$port" --save '' --cluster-enabled yes --repl-diskless-sync-delay 0 >"$work/$port/log" & pid[$port]=$!
    await 20 "ask $port ping | grep -q PONG"
  done
  ask "$old" cluster addslots $(seq 0 16383) >/dev/null; ask "$new" cluster meet 127.0.0.1 "$old" >/dev/null
  await 20 "ask $new cluster replicate $(ask "$old" cluster myid) | grep -q OK"
  await 20 "ask $new info replication | grep -q master_link_status:up && ask $old cluster nodes | grep -q slave && ask $old set cart 3 | grep -q OK"
  ask "$new" cluster failover >/dev/null
  await 8 "ask $old info replication | grep -q master_link_status:up"
  [ "$(seq 100 | sed 's/.*/SET order:& 1/' | ask "$new" | grep -c OK)" = 100 ] || not_tried "the new master refused a write"
  sleep 2
  echo "$1: 2 s after the writes, the old master has $(($(ask "$old" dbsize) - 1)) of them, and $(ask "$old" info replication | grep master_link_status)"
  { kill -9 "${pid[$new]}"; wait "${pid[$new]}"; } 2>/dev/null; unset "pid[$new]"
  ask "$old" cluster failover takeover >/dev/null
  await 20 "ask $old set cart 4 | grep -q OK"
  kept=$(($(ask "$old" dbsize) - 1)); echo "$1: as the master again, it has $kept"
}
failover 7.2.11 22241; [ "$kept" = 100 ] || changed "7.2 loses writes, too"
failover 6.2.6 22243; [ "$kept" -lt 100 ] || changed "6.2 keeps all writes"
as_found "6.2 has lost $((100 - kept)) of 100 acknowledged writes"
