#!/usr/bin/env bash
# Redis 8.0.6. An operator sends CLIENT PAUSE WRITE to a master, for longer than down-after-milliseconds of its Sentinel.
# Expected: the master answers PING all the time, so the Sentinel leaves it alone, and the writers go on after the pause.
# Found: the Sentinel replaces the master. Its hello is a PUBLISH, which the pause holds back, and its pings wait behind that on the same connection.
# After the pause, the old master acknowledges the writes that were waiting. They are lost when it becomes a replica.
. "$(dirname "$0")/lib/servers.bash"

master=22261 replica=22262 sentinel=22263
server redis-8.0.6 $master
server redis-8.0.6 $replica --replicaof 127.0.0.1 $master
await 20 "cli $replica info replication | grep -q master_link_status:up"
mkdir "$work/$sentinel"
printf '%s\n' "port $sentinel" 'bind 127.0.0.1' "dir $work/$sentinel" "sentinel monitor shop 127.0.0.1 $master 1" 'sentinel down-after-milliseconds shop 3000' >"$work/$sentinel/conf"
"$cache/redis-8.0.6/sentinel" "$work/$sentinel/conf" >"$work/$sentinel/log" 2>&1 & pid[$sentinel]=$!
await 20 "cli $sentinel sentinel replicas shop | grep -qx ok"

cli $master client pause 12000 write >/dev/null
cli $master set order:1 paid >"$work/reply" & writer=$!
for second in $(seq 10); do [ "$(cli $master ping)" = PONG ] || changed "the master does not answer in second $second"; sleep 1; done
grep -h '+switch-master' "$work/$sentinel/log" || changed "the Sentinel leaves the master alone"
wait $writer; echo "the writer got: $(cat "$work/reply")"
grep -qx OK "$work/reply" || changed "the waiting write is not acknowledged"
await 60 "cli $master info replication | grep -q master_link_status:up"
[ "$(cli $master exists order:1)$(cli $replica exists order:1)" = 00 ] || changed "the write is kept"
as_found "the Sentinel replaced a master that answered every PING, and an acknowledged write was lost"
