#!/usr/bin/env bash
# Redis 8.0.6 and Valkey 9.1.2. A replica follows a host name that has no address, as that of a deleted pod.
# Expected: its log says that the name does not resolve, as the log of a Sentinel does.
# Found: it logs "Unable to connect" with an error that says nothing about names. Not even "loglevel debug" tells the reason.
# Here the resolver cannot be reached, and the error is "Resource temporarily unavailable". With another resolver we saw "Invalid argument".
. "$(dirname "$0")/lib/servers.bash"

unshare -rn true || not_tried "this system gives no private network"
for name in redis-8.0.6 valkey-9.1.2; do
  install $name
  unshare -rn timeout 3 "$cache/$name/server" --port 0 --unixsocket "$work/socket" --dir "$work" --save '' --loglevel debug --replicaof master.invalid 6379 >"$work/log"
  grep -m1 -Eo 'Unable to connect to (MASTER|PRIMARY): .*' "$work/log" || changed "$name logs no failed connection"
  ! grep -Ei 'resol|name or service|no address|getaddrinfo' "$work/log" || changed "$name gives the reason"
done
as_found "neither server logs that the name of its master does not resolve"
