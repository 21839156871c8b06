#!/usr/bin/env bash
# Redis 7.0.15, Redis 8.6.3 and Valkey 9.1.2. A Sentinel with resolve-hostnames and announce-hostnames watches a master by its host name. The servers have no
# replica-announce-ip. The master is failed over, and then back.
# Expected: the Sentinel lists the old master once, because it resolves the name and knows the run id. The second failover restores the first roles.
# Found: it lists the old master twice, by name and by IP address. It promotes one entry and tells the other to follow it, so the server becomes its own replica.
. "$(dirname "$0")/lib/servers.bash"

port=31060 spared=
for version in redis-7.0.15 redis-8.6.3 valkey-9.1.2; do
  port=$((port + 3)) sentinel=$((port + 2))
  server "$version" "$port"; server "$version" $((port + 1)) --replicaof localhost "$port"
  await 30 "cli $port info replication | grep -q state=online"
  mkdir "$work/$sentinel"
  printf '%s\n' "port $sentinel" "bind 127.0.0.1" "dir $work/$sentinel" "sentinel resolve-hostnames yes" "sentinel announce-hostnames yes" \
    "sentinel monitor shop localhost $port 1" >"$work/$sentinel/conf"
  "$cache/$version/sentinel" "$work/$sentinel/conf" --sentinel >"$work/$sentinel/log" & pid[$sentinel]=$!
  await 30 "cli $sentinel sentinel failover shop | grep -q OK"
  await 60 "cli $port info replication | grep -q master_link_status:up"
  sleep 12   # the Sentinel reads the replicas of the new master every ten seconds
  echo "$version lists: $(cli "$sentinel" sentinel replicas shop | grep ":$port$" | paste -sd' ')"
  await 30 "cli $sentinel sentinel failover shop | grep -q OK"
  for ((i = 0; i < 100; i++)); do cli "$port" info replication | grep -q "master_port:$port" && break; sleep 0.1; done
  echo "$version, port $port: $(cli "$port" role | head -3 | paste -sd' ')"
  [ "$i" -lt 100 ] || spared+=" $version"
done
[ -z "$spared" ] || changed "the server does not follow itself with$spared"
as_found "the promoted server became its own replica"
