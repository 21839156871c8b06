#!/usr/bin/env bash
# Redis 8.6.3 and Valkey 9.1.2. MIGRATE sends a key to an empty server. The connection breaks before the first reply arrives.
# Expected: IOERR, the documented sign that both servers may have the key.
# Found: the source connects again and repeats the key. It reports BUSYKEY, as if the target had had a key of that name before. Both have the key.
. "$(dirname "$0")/lib/servers.bash"

# relay PORT TARGET: drops the replies of the first connection, and passes on those of the second
relay() {
  python3 - "$@" <<'PY'
import socket, sys, time
socket.setdefaulttimeout(20)
listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
for passes in False, True:
    with listener.accept()[0] as source, socket.create_connection(("127.0.0.1", int(sys.argv[2]))) as target:
        target.sendall(source.recv(4096))
        time.sleep(0.3)
        replies = target.recv(4096)
        if passes:
            source.sendall(replies)
PY
}

source=22350
for name in redis-8.6.3 valkey-9.1.2; do
  source=$((source + 3)) target=$((source + 1)) between=$((source + 2))
  server $name $source; server $name $target
  cli $source set order open >/dev/null
  relay $between $target &
  await 10 "reply=\$(cli $source migrate 127.0.0.1 $between order 0 5000); [ \$(cli $target dbsize) = 1 ]"
  echo "$name: $reply; the source has $(cli $source dbsize) key"
  [[ $reply == *BUSYKEY* ]] && [ "$(cli $source dbsize)" = 1 ] || changed "$name answers $reply"
done
as_found "MIGRATE to an empty server has reported BUSYKEY"
