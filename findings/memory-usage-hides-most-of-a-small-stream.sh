#!/usr/bin/env bash
# Redis 8.6.3 and 8.0.6, each with 5,000 streams of one short entry, as with one stream for each device.
# Expected: MEMORY USAGE of such a stream is close to its share of used_memory, and a restart changes neither.
# Found: each stream takes more than 4,000 bytes, because XADD reserves room for further entries. Redis 8.0.6 reports that room. Redis 8.6.3 reports about
# 300 bytes. After a restart from an RDB file, the room is gone, and both need less than a tenth of the memory.
. "$(dirname "$0")/lib/servers.bash"

streams=5000
used() { cli "$1" info memory | tr -d '\r' | sed -n 's/^used_memory://p'; }

# sets reported, written and loaded, in bytes for each stream
measure() {
  local version=$1 port=$2 empty
  server "$version" "$port"
  empty=$(used "$port")
  cli "$port" eval "for i = 1, $streams do redis.call('XADD', 'device:' .. i, '*', 'level', i) end" 0 >/dev/null
  reported=$(cli "$port" memory usage device:1 samples 0)
  written=$((($(used "$port") - empty) / streams))
  cli "$port" shutdown save; wait "${pid[$port]}"; unset "pid[$port]"
  server "$version" "$port"
  [ "$(cli "$port" dbsize)" = $streams ] || not_tried "$version has not loaded its streams"
  loaded=$((($(used "$port") - empty) / streams))
  echo "$version: MEMORY USAGE says $reported bytes; used_memory has $written for each stream, and $loaded after a restart"
  [ $((10 * loaded)) -lt "$written" ] || changed "$version needs about as much after the restart"
}

measure redis-8.0.6 31011
[ "$reported" -gt 4000 ] || changed "Redis 8.0.6 does not report the room either"
measure redis-8.6.3 31012
[ $((10 * reported)) -lt "$written" ] || changed "Redis 8.6.3 reports the room"
as_found "MEMORY USAGE of Redis 8.6.3 shows $reported of $written bytes"
