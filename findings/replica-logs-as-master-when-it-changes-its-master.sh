#!/usr/bin/env bash
# Redis 7.0.15 and Valkey 9.1.2. A replica in sync gets REPLICAOF with another master, as in each Sentinel failover with two replicas.
# Expected: all its log lines have the role letter S, because it is a replica before and after this one command.
# Found: two lines have the letter M: "Connection with master lost." and "Caching the disconnected master state." Valkey writes "primary".
# So a reader that takes roles from this letter sees a promotion and a demotion that never happened.
. "$(dirname "$0")/lib/servers.bash"

old=22251
for name in redis-7.0.15 valkey-9.1.2; do
  new=$((old + 1)) replica=$((old + 2))
  server $name $old; server $name $new; server $name $replica --replicaof 127.0.0.1 $old
  await 20 "cli $replica info replication | grep -q master_link_status:up"
  before=$(wc -l <"$work/$replica/log")
  cli $replica replicaof 127.0.0.1 $new
  await 20 "cli $replica info replication | grep -q master_link_status:up"
  lines=$(tail -n +$((before + 1)) "$work/$replica/log" | grep -E '^[0-9]+:M '); echo "$lines"
  [ "$(grep -cE 'Connection with|Caching the' <<<"$lines")" = 2 ] || changed "$name does not log these two lines as a master"
  old=$((old + 3))
done
as_found "both replicas logged two lines with the role letter M"
