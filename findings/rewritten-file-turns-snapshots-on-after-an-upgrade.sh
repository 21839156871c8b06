#!/usr/bin/env bash
# Redis 6.0.16, then Redis 7.0.15. A cache has the line save "" in its configuration file. The file is saved with CONFIG REWRITE, as Sentinels do after each
# failover. Later the server is upgraded, and keeps its file.
# Expected: snapshots stay off.
# Found: CONFIG REWRITE of 6.0 deletes the line. That changes nothing for 6.0, where a file without it means no snapshots. For 7.0 it means the default
# schedule, so the cache starts to fork and to write to its disk.
. "$(dirname "$0")/lib/servers.bash"

old=$cache/redis-6.0.16 port=25395
[ -e "$old/redis-server" ] || { unpack --complete bullseye "$old" redis-tools=5:6.0.16-1+deb11u2; ln -s files/usr/bin/redis-check-rdb "$old/redis-server"; }
redis60=("$(find "$old/files" -name 'ld-linux-*.so.*' | head -1)" --library-path "$(find "$old/files" -name '*.so*' -printf '%h\n' | sort -u | paste -sd:)" "$old/redis-server")
install redis-7.0.15

# start COMMAND…: ends the server that runs, and starts this one with the same file
start() {
  [ -z "${pid[$port]:-}" ] || { kill "${pid[$port]}"; wait "${pid[$port]}"; }
  "$@" "$work/conf" >>"$work/log" 2>&1 & pid[$port]=$!
  await 20 "cli $port ping | grep -q PONG"
}
schedule() { cli $port config get save | sed -n 2p; }

printf '%s\n' "port $port" "bind 127.0.0.1" "dir $work" 'save ""' >"$work/conf"
start "$cache/redis-7.0.15/server"; untouched=$(schedule)
start "${redis60[@]}"; cli $port config rewrite >/dev/null
start "${redis60[@]}"; restarted=$(schedule)
start "$cache/redis-7.0.15/server"; upgraded=$(schedule)
echo "7.0 with the first file: '$untouched'; 6.0 with the rewritten file: '$restarted'; 7.0 with the rewritten file: '$upgraded'"
[ -z "$untouched$restarted" ] || changed "snapshots are on even without both the rewrite and the upgrade"
[ -n "$upgraded" ] || changed "snapshots stay off"
as_found "after the upgrade, the cache saves snapshots: $upgraded"
