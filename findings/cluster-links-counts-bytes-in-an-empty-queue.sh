#!/usr/bin/env bash
# Two idle cluster nodes each of Redis 7.0.15, Redis 8.6.3 and Valkey 9.1.2.
# Expected: send-buffer-used of CLUSTER LINKS is 0 while a link has nothing to send.
# Found: that holds for Redis 7.0.15. The newer servers never report less than 48 bytes, so an alarm on a value above 0 is always on.
. "$(dirname "$0")/lib/servers.bash"

# the smallest value of any link in twenty replies
least() {
  local version=$1 port=$2
  node "$version" "$port"; node "$version" $((port + 1))
  cli "$port" cluster meet 127.0.0.1 $((port + 1)) $((port + 501)) >/dev/null
  await 20 "[ \$(cli $port cluster links | grep -c send-buffer-used) = 2 ]"
  bytes=$(for _ in {1..20}; do cli "$port" cluster links; sleep 0.1; done | sed -n '/send-buffer-used/{n;p}' | sort -n | head -1)
  echo "$version: send-buffer-used is at least $bytes"
}

least redis-7.0.15 31011
[ "$bytes" = 0 ] || changed "Redis 7.0.15 counts bytes too"
least redis-8.6.3 31013
[ "$bytes" = 48 ] || changed "Redis 8.6.3 does not report 48 bytes"
least valkey-9.1.2 31015
[ "$bytes" = 48 ] || changed "Valkey 9.1.2 does not report 48 bytes"
as_found "an idle link of the newer servers reports 48 bytes"
