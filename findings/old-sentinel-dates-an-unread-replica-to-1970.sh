#!/usr/bin/env bash
# Sentinels of Redis 6.0.16 and 8.0.6 watch a master whose replica has stopped just before they learn of it. So they have never read its INFO.
# Expected: info-refresh in SENTINEL REPLICAS, the age of the last INFO in milliseconds, is 0 in both.
# Found: 8.0.6 says 0. 6.0.16 gives the time since 1970, more than 50 years. An old master that is still down after a failover shows the same.
. "$(dirname "$0")/lib/servers.bash"

root=$cache/redis-6.0.16
[ -e "$root/redis-server" ] || { unpack --complete bullseye "$root" redis-tools=5:6.0.16-1+deb11u2; ln -s files/usr/bin/redis-check-rdb "$root/redis-server"; }
old=("$(find "$root/files" -name 'ld-linux-*.so.*' | head -1)" --library-path "$(find "$root/files" -name '*.so*' -printf '%h\n' | sort -u | paste -sd:)" "$root/redis-server")

for port in 25471 25472; do server redis-8.0.6 $port; done
cli 25472 replicaof 127.0.0.1 25471 >/dev/null
await 20 "cli 25471 info replication | grep -q state=online"
kill -STOP "${pid[25472]}"

# sentinel PORT PROGRAM…: starts one, and waits until it knows the replica
sentinel() {
  local port=$1; shift
  printf '%s\n' "port $port" "bind 127.0.0.1" "dir $work" "sentinel monitor shop 127.0.0.1 25471 1" >"$work/$port.conf"
  "$@" "$work/$port.conf" --sentinel >"$work/$port.log" & pid[$port]=$!
  await 20 "cli $port sentinel replicas shop | grep -q info-refresh"
}
age() { cli "$1" sentinel replicas shop | grep -A1 -x info-refresh | tail -1; }
sentinel 25473 "${old[@]}"
sentinel 25474 "$cache/redis-8.0.6/sentinel"
of_old=$(age 25473) of_new=$(age 25474)
kill -CONT "${pid[25472]}"

echo "info-refresh: $of_old in 6.0.16, $of_new in 8.0.6"
[ "$of_new" = 0 ] && [ "$of_old" -gt $((50 * 365 * 86400 * 1000)) ] || changed "both report the same for a replica that they have never read"
as_found "a Sentinel of 6.0 says that it last read the replica in 1970"
