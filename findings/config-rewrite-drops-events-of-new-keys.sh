#!/usr/bin/env bash
# Redis 7.0.15 and 8.6.3, and Valkey 9.1.2, with notify-keyspace-events KEAn. The alias A does not include the class n, which announces new keys.
# Expected: CONFIG GET and CONFIG REWRITE keep the n, so the events go on after a restart.
# Found: the events arrive, but both commands give AKE. After a restart with the rewritten file, subscribers get no event of a new key, and no error.
. "$(dirname "$0")/lib/servers.bash"

# start VERSION PORT: with the file of that port
start() {
  "$cache/$1/server" "$work/$2.conf" >>"$work/$2.log" 2>&1 & pid[$2]=$!
  await 20 "cli $2 ping | grep -q PONG"
}

# announces PORT KEY: whether a subscriber hears that this key is new
announces() {
  local heard=no
  exec 3<>"/dev/tcp/127.0.0.1/$1"
  printf 'SUBSCRIBE __keyevent@0__:new __keyevent@0__:set\r\n' >&3
  await 10 "cli $1 pubsub numsub __keyevent@0__:set | grep -qx 1"
  cli "$1" set "$2" value >/dev/null
  printf 'QUIT\r\n' >&3
  [ "$(grep -c '__keyevent@0__:new' <&3)" = 2 ] && heard=yes
  exec 3<&-
  echo $heard
}

port=31021
for version in redis-7.0.15 redis-8.6.3 valkey-9.1.2; do
  install $version
  printf 'port %s\nbind 127.0.0.1\ndir %s\nsave ""\nnotify-keyspace-events KEAn\n' $port "$work" >"$work/$port.conf"
  start $version $port
  before=$(announces $port first)
  reported=$(cli $port config get notify-keyspace-events | tail -1)
  cli $port config rewrite >/dev/null
  cli $port shutdown nosave; wait "${pid[$port]}"
  start $version $port
  after=$(announces $port second)
  echo "$version: CONFIG GET says $reported; new keys are announced: $before before the restart, $after after it"
  [ "$before" = yes ] || not_tried "$version announces no new keys"
  [ "$after" = no ] || changed "$version keeps the class n"
  port=$((port + 1))
done
as_found "CONFIG REWRITE ends the events of new keys at the next start"
