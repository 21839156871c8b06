#!/usr/bin/env bash
# Valkey 9.1.2, a slot is moved with CLUSTER SETSLOT and MIGRATE. The replica of the target is down when the move begins, and restarts in the middle of it.
# Later the target fails over to this replica.
# Expected: the replica learns of the open slot, as a new replica does with its full sync. The move then goes on.
# Found: its partial sync brings the keys, but not the mark. When it is promoted, it deletes them, and only its log tells that.
# The source still answers ASK for these keys, and the new master answers MOVED back to the source.
. "$(dirname "$0")/lib/servers.bash"

target=25661 source=25662 replica=25663
for port in $target $source $replica; do node valkey-9.1.2 $port; done
meet $target $source   # {a} belongs to the second node
slot=$(cli $source cluster keyslot '{a}') id=$(cli $target cluster myid)
cli $replica cluster meet 127.0.0.1 $target $((target + 500)) >/dev/null
await 30 "cli $replica cluster replicate $id | grep -q OK"
await 30 "cli $replica info replication | grep -q master_link_status:up"
await 30 "cli $source cluster nodes | grep :$replica | grep -q slave"
kill -9 "${pid[$replica]}"; wait "${pid[$replica]}" 2>/dev/null

seq 10 | sed 's/.*/SET {a}:& &/' | cli $source >/dev/null
cli $target cluster setslot "$slot" importing "$(cli $source cluster myid)" >/dev/null; cli $source cluster setslot "$slot" migrating "$id" >/dev/null
cli $source migrate 127.0.0.1 $target '' 0 5000 keys $(seq 5 | sed 's/.*/{a}:&/') >/dev/null

node valkey-9.1.2 $replica
await 30 "cli $replica info replication | grep -q master_link_status:up"
before=$(cli $replica cluster countkeysinslot "$slot") marks=$(cli $replica cluster nodes | grep -c -- '-<-')
grep -q "Successful partial" "$work/$replica/log" || not_tried "the replica has made a full sync"
echo "after a partial sync, the replica has $before keys of the slot, and $marks marks"

cli $replica cluster failover >/dev/null
await 30 "cli $target role | grep -q slave"
await 30 "cli $source get '{a}:1' | grep -q :$replica"
after=$(cli $replica cluster countkeysinslot "$slot") answer=$(printf 'ASKING\nGET {a}:1\n' | cli $replica | grep -v '^OK' | head -1)
grep -m1 -oh 'Deleting keys in the slot.*' "$work/$replica/log"
echo "as the master it has $after keys. The source says: $(cli $source get '{a}:1' | head -1). After ASKING, the master says: $answer"
[ "$before" = 5 ] && [ "$marks" = 0 ] && [ "$after" = 0 ] && [[ $answer == MOVED* ]] || changed "the replica knows of the open slot, or keeps its keys"
as_found "a replica that restarts during a move deletes the imported keys when it is promoted"
