#!/usr/bin/env bash
# Redis 7.0.15 and Valkey 9.1.2. A master and one of three Sentinels die. The replica is promoted by hand, and the two other Sentinels get SENTINEL REMOVE and
# SENTINEL MONITOR for it. A client writes there. Then the old master and the third Sentinel return.
# Expected: the third Sentinel adopts the master that the majority announces, as it does after a failover.
# Found: MONITOR starts at config epoch 0, so the third keeps its old master. It makes the new master a replica, which deletes the acknowledged write.
. "$(dirname "$0")/lib/servers.bash"

sentinel() { "$cache/$version/sentinel" "$work/$1/conf" --sentinel >>"$work/$1/log" & pid[$1]=$!; }

port=31080 spared=
for version in redis-7.0.15 valkey-9.1.2; do
  port=$((port + 5)) replica=$((port + 1)) third=$((port + 4))
  server "$version" "$port"; server "$version" "$replica" --replicaof 127.0.0.1 "$port"
  await 30 "cli $port info replication | grep -q state=online"
  for one in $((port + 2)) $((port + 3)) "$third"; do
    mkdir "$work/$one"
    printf '%s\n' "port $one" "bind 127.0.0.1" "dir $work/$one" "sentinel monitor shop 127.0.0.1 $port 2" >"$work/$one/conf"
    sentinel "$one"
  done
  await 30 "cli $third info sentinel | grep -q slaves=1,sentinels=3"
  kill "${pid[$port]}" "${pid[$third]}"; wait "${pid[$port]}" "${pid[$third]}" || true
  cli "$replica" replicaof no one >/dev/null
  for one in $((port + 2)) $((port + 3)); do
    cli "$one" sentinel remove shop >/dev/null; cli "$one" sentinel monitor shop 127.0.0.1 "$replica" 2 >/dev/null
  done
  echo "$version, SET: $(cli "$replica" set order 1)"
  server "$version" "$port"; sentinel "$third"
  for ((i = 0; i < 80; i++)); do [ "$(cli "$replica" exists order)" = 0 ] && break; sleep 0.5; done
  echo "$version, new master: $(cli "$replica" role | head -1), EXISTS: $(cli "$replica" exists order), third: $(grep -o +convert-to-slave "$work/$third/log" | head -1)"
  [ "$i" -lt 80 ] || spared+=" $version"
done
[ -z "$spared" ] || changed "the write stays with$spared"
as_found "the returning Sentinel demoted the new master, and the write is gone"
