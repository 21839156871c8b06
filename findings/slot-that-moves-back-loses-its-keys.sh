#!/usr/bin/env bash
# Redis 7.0.15. An empty slot moves from A to B, and A is told a moment before B. Later the slot moves back with a key, in the documented order.
# A is busy for a few seconds right after it has taken the slot, so a heartbeat of B still claims it.
# Expected: A has the greater epoch, and keeps the slot.
# Found: A gives the slot up and deletes the key, of which it has the only copy. A had marked the slot as unclaimed in the first move, and SETSLOT does not clear
# that mark. No command shows the mark. Redis 8.0.6 keeps the key, and so does 7.0.15 if the bus tells A of the first move.
. "$(dirname "$0")/lib/servers.bash"

# there_and_back SERVER PORT early|late: sets $kept to the number of keys that are left
there_and_back() {
  local a=$2 b=$(($2 + 1)) key=order:2 slot id_a id_b port
  for port in $a $b; do node "$1" $port --cluster-node-timeout 15000 --enable-debug-command local; done
  meet $a $b
  slot=$(cli $a cluster keyslot $key)
  [ "$slot" -lt 8192 ] || { port=$a; a=$b; b=$port; }
  id_a=$(cli $a cluster myid) id_b=$(cli $b cluster myid)

  cli $b cluster setslot "$slot" importing "$id_a" >/dev/null
  [ "$3" = late ] || cli $a cluster setslot "$slot" node "$id_b" >/dev/null
  sleep 4
  cli $b cluster setslot "$slot" node "$id_b" >/dev/null
  sleep 1
  cli $a cluster setslot "$slot" node "$id_b" >/dev/null
  cli $b set $key paid | grep -q OK || not_tried "the first move failed"

  cli $a cluster setslot "$slot" importing "$id_b" >/dev/null
  cli $b cluster setslot "$slot" migrating "$id_a" >/dev/null
  cli $b migrate 127.0.0.1 $a $key 0 5000 | grep -q OK || not_tried "the key did not move back"
  printf '%s\n' multi "cluster setslot $slot node $id_a" 'debug sleep 4' exec | cli $a >/dev/null
  sleep 1
  kept=$(($(cli $a dbsize) + $(cli $b dbsize)))
  echo "$1, A told $3: $kept of 1 keys left"
}

there_and_back redis-7.0.15 22251 late;  [ "$kept" = 1 ] || not_tried "the key is lost without the mark, too"
there_and_back redis-8.0.6 22253 early;  [ "$kept" = 1 ] || changed "Redis 8.0.6 loses the key, too"
there_and_back redis-7.0.15 22255 early; [ "$kept" = 0 ] || changed "the key is kept"
as_found "the master that took the slot back deleted the only copy of its key"
