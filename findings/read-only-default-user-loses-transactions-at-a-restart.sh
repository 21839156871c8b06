#!/usr/bin/env bash
# Redis 7.0.15 and Valkey 8.1.1 with an append-only file. A shop writes as its own user, one order alone and one in MULTI/EXEC. The operator has made the default user
# read-only, and restarts the server.
# Expected: both orders are there. The rights of a user say nothing about what the server may read from its own file.
# Found: the server starts without the order of the transaction, and serves clients. Valkey 9.1.2 keeps both.
. "$(dirname "$0")/lib/servers.bash"

port=24991
for name in redis-7.0.15 valkey-8.1.1 valkey-9.1.2; do
  options=(--appendonly yes --appendfsync always --user shop on nopass '~*' +@all --user default on nopass '~*' +@all -@write)
  server $name $port "${options[@]}"
  printf 'AUTH shop any\nSET order:1 tea\nMULTI\nSET order:2 cake\nINCR sold\nEXEC\n' | cli $port >/dev/null
  [ "$(cli $port DBSIZE)" = 3 ] || not_tried "$name did not take the orders"
  kill "${pid[$port]}"; wait "${pid[$port]}"
  server $name $port "${options[@]}"
  keys=$(cli $port KEYS '*' | sort | paste -sd' ')
  echo "$name has after the restart: $keys"
  [ $name = valkey-9.1.2 ] && expected='order:1 order:2 sold' || expected=order:1
  [ "$keys" = "$expected" ] || changed "$name has other keys"
  port=$((port + 1))
done
as_found "the transaction is gone"
