#!/usr/bin/env bash
# Valkey 9.1.2 and Redis 8.6.3. A worker reads four messages of a stream and dies. XTRIM then deletes three of them. XAUTOCLAIM would tell the next worker
# that these three were lost. But first the slot moves to another node.
# Expected: the group keeps its four pending messages, as it does if the stream moves by DUMP and RESTORE.
# Found: after an atomic migration it has one, and XAUTOCLAIM reports no lost message. Valkey forgets them in each stream, Redis only in a large one.
. "$(dirname "$0")/lib/servers.bash"

# fill PORT KEY MESSAGES
fill() {
  seq "$3" | sed "s/.*/XADD $2 &-0 order &/" | cli "$1" --pipe >/dev/null
  printf '%s\n' "XGROUP CREATE $2 shop 0" "XREADGROUP GROUP shop first COUNT 4 STREAMS $2 >" "XTRIM $2 MINID 4" | cli "$1" >/dev/null
}
pending() { cli "$1" xpending "$2" shop | head -1; }
lost() { cli "$1" --json xautoclaim "$2" shop second 0 0 justid | sed 's/.*,\[/[/; s/]$//'; }

# move SERVER PORT: sets $found to the pending messages of the small and of the large stream afterwards
move() {
  local source=$2 target=$(($2 + 1)) slot
  node "$1" $source; node "$1" $target; meet $source $target   # {b} is in a slot of the first node
  fill $source '{b}small' 5; fill $source '{b}large' 2000; slot=$(cli $source cluster keyslot '{b}')
  cli $source eval "redis.call('restore', KEYS[2], 0, redis.call('dump', KEYS[1]))" 2 '{b}large' '{b}copy' >/dev/null
  [ "$(pending $source '{b}copy')" = 4 ] || changed "DUMP and RESTORE forget them too"
  echo "$1, after DUMP and RESTORE: 4 pending, XAUTOCLAIM reports as lost $(lost $source '{b}copy')"
  case $1 in
    valkey*) cli $source cluster migrateslots slotsrange "$slot" "$slot" node "$(cli $target cluster myid)" ;;
    *) cli $target cluster migration import "$slot" "$slot" ;;
  esac >/dev/null
  await 30 "cli $target xlen '{b}large' | grep -qx 1997"
  found="$(pending $target '{b}small') $(pending $target '{b}large')"
  echo "$1, after the atomic migration: ${found% *} pending in the small stream, ${found#* } in the large one, where XAUTOCLAIM reports as lost $(lost $target '{b}large')"
}

move valkey-9.1.2 25401; [ "$found" = "1 1" ] || changed "Valkey has $found pending messages"
move redis-8.6.3 25403; [ "$found" = "4 1" ] || changed "Redis has $found pending messages"
as_found "an atomic migration forgets pending messages that were trimmed"
