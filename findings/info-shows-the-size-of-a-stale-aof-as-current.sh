#!/usr/bin/env bash
# An operator switches appendonly off, clients write, and then appendonly goes on again while a BGSAVE runs. So the first rewrite has to wait.
# Expected: aof_current_size is 0 until that rewrite, as it is when appendonly goes on for the first time. A monitor could then see that no valid file exists.
# Found: Redis 8.6.3 and Valkey 9.1.2 show the size of the old file, which lacks the later writes. The fields about the AOF are then the same as for a
# sound file whose BGREWRITEAOF waits for a BGSAVE.
. "$(dirname "$0")/lib/servers.bash"

fields() { cli "$1" info persistence | tr -d '\r' | grep -E '^aof_(enabled|rewrite_(in_progress|scheduled)|current_size|last_(bgrewrite|write)_status):' | paste -sd' '; }
idle() { await 30 "cli $1 info persistence | grep -q aof_rewrite_in_progress:0"; }

port=21851
for name in redis-8.6.3 valkey-9.1.2; do
  sound=$port stale=$((port + 1)); port=$((port + 2))
  for p in $sound $stale; do server $name $p --appendonly yes; idle $p; cli $p set early 1 >/dev/null; done
  cli $stale config set appendonly no >/dev/null
  cli $stale set late 1 >/dev/null
  for p in $sound $stale; do cli $p config set rdb-key-save-delay 5000000 >/dev/null; cli $p bgsave >/dev/null; done
  cli $sound bgrewriteaof >/dev/null
  cli $stale config set appendonly yes >/dev/null

  echo "$name, sound file: $(fields $sound)"
  echo "$name, stale file: $(fields $stale)"
  grep -rqa late "$work/$stale/appendonlydir" && changed "$name has written the later key to the file"
  [ "$(fields $sound)" = "$(fields $stale)" ] || changed "$name tells the two states apart"
  for p in $sound $stale; do cli $p shutdown nosave >/dev/null; done
done
as_found "INFO does not tell a stale append-only file from a sound one"
