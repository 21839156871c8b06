#!/usr/bin/env bash
# twemproxy 0.5.0 with Redis 8.0.6. A server has the shop's prices in database 0. A pool for tests has redis_db 20, but the server has only the usual 16 databases,
# as after a move to a server with a default configuration.
# Expected: the clients of that pool get an error.
# Found: they get OK, and overwrite the prices in database 0. The proxy only logs that SELECT has failed.
. "$(dirname "$0")/lib/servers.bash"

whole twemproxy-0.5.0 sbin/nutcracker nutcracker=0.5.0+dfsg-2+b1
server redis-8.0.6 24986
cli 24986 SET price:tea 450 >/dev/null
cat >"$work/pools.yml" <<END
tests:
  listen: 127.0.0.1:24987
  redis: true
  redis_db: 20
  servers:
   - 127.0.0.1:24986:1
END
"$root/run" -c "$work/pools.yml" -o "$work/proxy" -a 127.0.0.1 -s 24988 & pid[24987]=$!
await 20 'cli 24987 ping | grep -q PONG'

said=$(cli 24987 SET price:tea 1) price=$(cli 24986 GET price:tea)
echo "the test gets $said, and the shop's price is $price. The log: $(grep -o 'SELECT.*' "$work/proxy")"
[ "$said $price" = "OK 1" ] || changed "the write does not reach database 0"
as_found "a pool for database 20 writes into database 0"
