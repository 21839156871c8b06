#!/usr/bin/env bash
# Redis 8.0.6 and Valkey 9.1.2. A shop adds three orders to a stream, and caps it with MAXLEN ~ 1000 LIMIT 100. An operator later replays the append-only file into
# another server with redis-cli --pipe. Migration tools replay the replication stream in the same way, as ordinary clients.
# Expected: the copy has the three orders. A server accepts the commands that it has written itself.
# Found: the copy has none. The server records "MAXLEN = 1 LIMIT 100", and accepts that only from its master or from its own file. A client gets a syntax error.
. "$(dirname "$0")/lib/servers.bash"

port=24961
for name in redis-8.0.6 valkey-9.1.2; do
  source=$port copy=$((port + 1)); port=$((port + 2))
  server $name $source --appendonly yes --appendfsync always
  server $name $copy
  for order in tea cake pie; do cli $source XADD orders MAXLEN '~' 1000 LIMIT 100 '*' item $order >/dev/null; done
  said=$(cat "$work/$source"/appendonlydir/*.incr.aof | cli $copy --pipe | grep -m1 ERR)
  echo "$name: the source has $(cli $source XLEN orders) orders, the copy $(cli $copy XLEN orders). $said"
  [ "$(cli $source XLEN orders)" = 3 ] || not_tried "$name did not take the orders"
  [ "$(cli $copy XLEN orders)" = 0 ] && [[ $said == *'LIMIT cannot be used'* ]] || changed "$name accepts its own commands"
done
as_found "the replay adds no order"
