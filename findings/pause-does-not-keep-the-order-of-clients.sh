#!/usr/bin/env bash
# Redis 6.0.16, the last release without CLIENT PAUSE WRITE. An operator sends CLIENT PAUSE and the next command in one packet, as scripts do that let a replica
# catch up before they demote its master. Eight clients connect during the pause, and send a write each.
# Expected: the operator's command runs first after the pause. Its connection is the oldest, and its command arrived first.
# Found: that holds with up to five connections. With more, writes of the later clients often run before it, and are acknowledged.
. "$(dirname "$0")/lib/servers.bash"

root=$cache/redis-6.0.16 port=25391
[ -e "$root/redis-server" ] || { unpack --complete bullseye "$root" redis-tools=5:6.0.16-1+deb11u2; ln -s files/usr/bin/redis-check-rdb "$root/redis-server"; }
run=("$(find "$root/files" -name 'ld-linux-*.so.*' | head -1)" --library-path "$(find "$root/files" -name '*.so*' -printf '%h\n' | sort -u | paste -sd:)")
ask() { "${run[@]}" "$root/files/usr/bin/redis-cli" -p $port "$@"; }
"${run[@]}" "$root/redis-server" --port $port --bind 127.0.0.1 --dir "$work" --save '' >"$work/log" & pid[$port]=$!
await 20 "ask ping | grep -q PONG"

# overtaken CLIENTS: in how many of six pauses of different lengths a later client was first
overtaken() {
  local count=0 millis writers
  for millis in 300 400 500 600 700 800; do
    ask del order >/dev/null; writers=()
    exec 3<>/dev/tcp/127.0.0.1/$port
    printf 'CLIENT PAUSE %s\r\nRPUSH order operator\r\n' $millis >&3; read -r <&3
    for _ in $(seq "$1"); do ask rpush order client >/dev/null & writers+=($!); done
    wait "${writers[@]}"; read -r <&3; exec 3>&-
    [ "$(ask lindex order 0)" = operator ] || count=$((count + 1))
  done
  echo $count
}
few=$(overtaken 3) many=$(overtaken 8)
echo "a later client was first in $few of 6 pauses with 3 clients, and in $many of 6 with 8"
[ "$many" -gt 0 ] || changed "the operator's command always runs first"
as_found "with 8 clients, later writes ran before the operator's command in $many of 6 pauses"
