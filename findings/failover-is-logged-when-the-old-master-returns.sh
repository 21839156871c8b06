#!/usr/bin/env bash
# Redis 8.6.3. A master of three is killed, and its replica takes over. The master starts again ten seconds later.
# Expected: the other nodes log "A failover occurred in shard" when the replica takes over.
# Found: they log it only when the old master returns, and say that it "lost 0 slot(s)". The new master logs it, too, about its own promotion.
# So an alert on this line comes late or never, and a reader of the logs sees two failovers.
. "$(dirname "$0")/lib/servers.bash"

old=22241 other=22242 third=22243 replica=22244 line='A failover occurred in shard'
for port in $old $other $third $replica; do node redis-8.6.3 $port --cluster-node-timeout 2000; done
meet $old $other $third
cli $replica cluster meet 127.0.0.1 $old $((old + 500)) >/dev/null
await 20 "cli $replica cluster replicate $(cli $old cluster myid) | grep -q OK"
await 20 "cli $replica info replication | grep -q master_link_status:up"
# Without a common shard id, the nodes write other lines. So wait until all of them have stored it.
for port in $old $other $third $replica; do await 30 "[ \$(grep -c $(cli $old cluster myshardid) $work/$port/nodes.conf) = 2 ]"; done
sleep 3
before=$(cat "$work"/*/log | grep -c "$line")

kill -9 "${pid[$old]}"; wait "${pid[$old]}" 2>/dev/null
await 40 "grep -q 'Failover election won' $work/$replica/log"; grep -h 'Failover election won' "$work/$replica/log"
sleep 10
[ "$(cat "$work"/*/log | grep -c "$line")" = "$before" ] || changed "the line comes with the failover"

node redis-8.6.3 $old --cluster-node-timeout 2000
await 20 "cli $old role | grep -q slave"; sleep 3
for port in $other $replica; do
  grep -h "$line" "$work/$port/log" | tail -1 | grep 'lost 0 slot' || changed "$port does not log the line when the old master returns"
done
as_found "the failover was logged only when the old master returned, as a loss of 0 slots"
