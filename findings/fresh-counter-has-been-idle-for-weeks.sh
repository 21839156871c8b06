#!/usr/bin/env bash
# Redis 7.2.11 and 7.4.7, beside 6.2.6 and 8.8.0. A client begins a counter with INCR, and sets a stock to 7. A cleaning job then asks OBJECT IDLETIME.
# Expected: both keys have been idle for 0 s, as a text that was written with them.
# Found: 7.2 and 7.4 report the server's LRU clock, which is up to 194 days. Keys with a number below 10,000 share one object for each number, and a write does
# not set its time. The number looks plausible, so a job that deletes idle keys deletes the newest counters. One read of any key with that number resets it for all.
. "$(dirname "$0")/lib/servers.bash"
command -v micromamba >/dev/null || not_tried "micromamba is missing"
# the LRU clock has 24 bits of seconds
[ $(($(date +%s) % 16777216)) -gt 600 ] || not_tried "the LRU clock has just begun again"

# idle VERSION PORT: $counter, $stock and $text are the idle times of three new keys; $other that of the stock after a read of another key
idle() {
  local root=$cache/conda-redis-$1 port=$2
  [ -x "$root/bin/redis-server" ] || micromamba create -q -y -p "$root" --override-channels -c conda-forge "redis-server=$1" >/dev/null || not_tried "$1 is no longer served"
  ask() { "$root/bin/redis-cli" -p "$port" "$@"; }
  mkdir "$work/$port"
  "$root/bin/redis-server" --port "$port" --bind 127.0.0.1 --dir "$work/$port" --save '' >"$work/$port/log" & pid[$port]=$!
  await 20 "ask ping | grep -q PONG"
  { ask incr visits; ask set stock 7; ask set name seven; } >/dev/null
  counter=$(ask object idletime visits) stock=$(ask object idletime stock) text=$(ask object idletime name)
  { ask set weekdays 7; ask get weekdays; } >/dev/null
  other=$(ask object idletime stock)
  echo "$1: idle seconds of the counter $counter, the stock $stock, the text $text; of the stock after a read of another 7: $other"
}
idle 6.2.6 22251; [ "$counter" -lt 60 ] || changed "6.2 has it, too"
idle 8.8.0 22252; [ "$counter" -lt 60 ] || changed "8.8 has it, too"
for server in "7.2.11 22253" "7.4.7 22254"; do
  idle $server
  [ "$counter" -gt 600 ] && [ "$stock" -gt 600 ] && [ "$text" -lt 60 ] && [ "$other" -lt 60 ] || changed "${server% *} reports other times"
done
as_found "7.2 and 7.4 say that a new counter has been idle for $((counter / 3600)) hours"
