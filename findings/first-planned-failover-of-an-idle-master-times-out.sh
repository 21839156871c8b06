#!/usr/bin/env bash
# Redis 6.0.16. A master with data gets its first replica. No client writes afterwards. As soon as the replica is in sync, an operator sends CLUSTER FAILOVER.
# Expected: the replica takes over at once, because it has nothing to catch up with.
# Found: both report the replication offset 0, and the replica never starts the election. The master answers no client for five seconds, then both give up.
# After a WAIT, which makes the master send its replica a few bytes, the same command works.
. "$(dirname "$0")/lib/servers.bash"

root=$cache/redis-6.0.16 master=22231 replica=22232
[ -e "$root/redis-server" ] || { unpack --complete bullseye "$root" redis-tools=5:6.0.16-1+deb11u2; ln -s files/usr/bin/redis-check-rdb "$root/redis-server"; }
run=("$(find "$root/files" -name 'ld-linux-*.so.*' | head -1)" --library-path "$(find "$root/files" -name '*.so*' -printf '%h\n' | sort -u | paste -sd:)")
ask() { local port=$1; shift; "${run[@]}" "$root/files/usr/bin/redis-cli" -p "$port" "$@"; }
for port in $master $replica; do
  mkdir "$work/$port"
  # With the default period of ten seconds, the first PING of the master ends this state at a random moment.
  "${run[@]}" "$root/redis-server" --port $port --bind 127.0.0.1 --dir "$work/$port" --save '' --cluster-enabled yes --repl-ping-replica-period 50 >"$work/$port/log" & pid[$port]=$!
  await 20 "ask $port ping | grep -q PONG"
done
ask $master cluster addslots $(seq 0 16383) >/dev/null; await 20 "ask $master set cart 3 | grep -q OK"
ask $replica cluster meet 127.0.0.1 $master >/dev/null
await 20 "ask $replica cluster replicate $(ask $master cluster myid) | grep -q OK"
await 20 "ask $replica info replication | grep -q master_link_status:up && ask $master cluster nodes | grep -q slave"
ask $master info replication | grep -q '^master_repl_offset:0' || not_tried "the offset is not 0"

ask $replica cluster failover >/dev/null; sleep 0.3
began=$(date +%s%3N); ask $master get cart >/dev/null; echo "the master answered a GET after $(($(date +%s%3N) - began)) ms"
ask $replica role | grep -q master && changed "the replica has taken over at the offset 0"
await 10 "grep -q 'Manual failover timed out' $work/$replica/log"

ask $master wait 2 1 >/dev/null; ask $replica cluster failover >/dev/null; sleep 2
ask $replica role | grep -q master || changed "the failover does not work after a WAIT either"
as_found "the failover timed out at the offset 0, and worked after a WAIT"
