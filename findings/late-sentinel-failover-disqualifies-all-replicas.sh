#!/usr/bin/env bash
# Redis 7.0.15, Redis 8.6.3 and Valkey 9.1.2. A Sentinel without a quorum has seen its master down for more than ten times down-after-milliseconds.
# The operator then sends SENTINEL FAILOVER.
# Expected: all promote the replica, because the time that the master has been down does not count against the age of a replica's data.
# Found: Redis does. Valkey answers OK, starts s-down-time again, and so aborts with no-good-slave. It answers NOGOODSLAVE from then on.
. "$(dirname "$0")/lib/servers.bash"

port=31080 roles=
for version in redis-7.0.15 redis-8.6.3 valkey-9.1.2; do
  port=$((port + 3)) replica=$((port + 1)) sentinel=$((port + 2))
  server "$version" "$port"; server "$version" "$replica" --replicaof 127.0.0.1 "$port"
  await 30 "cli $replica info replication | grep -q master_link_status:up"
  mkdir "$work/$sentinel"
  printf '%s\n' "port $sentinel" "bind 127.0.0.1" "dir $work/$sentinel" "sentinel monitor shop 127.0.0.1 $port 2" \
    "sentinel down-after-milliseconds shop 1000" >"$work/$sentinel/conf"
  "$cache/$version/sentinel" "$work/$sentinel/conf" --sentinel >"$work/$sentinel/log" & pid[$sentinel]=$!
  await 30 "cli $sentinel sentinel replicas shop | grep -qx ok"
  cli "$port" shutdown nosave || true
  sleep 15
  down_time() { cli "$sentinel" sentinel master shop | grep -A1 s-down-time | tail -1; }
  before=$(down_time) first=$(cli "$sentinel" sentinel failover shop) after=$(down_time)
  sleep 5
  role=$(cli "$replica" role | head -1) roles+=" $role"
  echo "$version: s-down-time $before ms, $first, s-down-time $after ms, the replica is a $role $(grep -o -- '-failover-abort-[a-z-]*' "$work/$sentinel/log" || true)"
done
again=$(cli "$sentinel" sentinel failover shop)
echo "$version again: $again"
[[ "$roles" == " master master slave" && $first == OK && $again == NOGOODSLAVE* ]] || changed "the roles are$roles"
as_found "only Valkey made its own replica unfit"
