#!/usr/bin/env bash
# Valkey 9.1.2 masters move a slot with CLUSTER MIGRATESLOTS. The receiver still has a replica of version 8.1.1, as in the middle of a rolling upgrade.
# Expected: the migration is refused, or the replica gets only commands that it knows.
# Found: the migration succeeds, and the receiver passes its CLUSTER SYNCSLOTS commands on. The replica logs each as CRITICAL, and counts it in
# unexpected_error_replies, although it has the key. So this counter rises there without any loss.
. "$(dirname "$0")/lib/servers.bash"

master=21841 source=21842 replica=21843
node valkey-9.1.2 $master; node valkey-9.1.2 $source; node valkey-8.1.1 $replica
meet $master $source   # {a} belongs to the second node
cli $replica cluster meet 127.0.0.1 $master $((master + 500)) >/dev/null
await 30 "cli $replica cluster replicate $(cli $master cluster myid) | grep -q OK"
await 30 "cli $replica info replication | grep -q master_link_status:up"

cli $source set '{a}' 1 >/dev/null
slot=$(cli $source cluster keyslot '{a}')
cli $source cluster migrateslots slotsrange "$slot" "$slot" node "$(cli $master cluster myid)" >/dev/null
await 60 "cli $source cluster getslotmigrations | grep -q success"
printf 'SET {b} 1\nWAIT 1 10000\n' | cli $master >/dev/null

errors=$(cli $replica info stats | tr -d '\r' | sed -n 's/^unexpected_error_replies://p') keys=$(cli $replica cluster countkeysinslot "$slot")
grep -m1 -ohE "unknown subcommand '[A-Z]+'" "$work/$replica/log"
echo "the replica has $keys key of the slot, and counts $errors errors"
[ "$keys" = 1 ] && [ "$errors" -gt 0 ] || changed "the replica counts no error, or lacks the key"
as_found "an older replica reports errors for a migration that has lost nothing"
