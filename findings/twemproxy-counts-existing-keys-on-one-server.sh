#!/usr/bin/env bash
# twemproxy 0.5.0 in front of two servers of Redis 8.0.6. A shop asks with one EXISTS whether all eight keys of an order are there.
# Expected: 8. The proxy's notes name EXISTS among the commands that it splits between servers, like MGET and DEL.
# Found: it counts only the keys on the server of the first key, so the answer changes with the order of the keys. MGET and TOUCH find all eight.
. "$(dirname "$0")/lib/servers.bash"

whole twemproxy-0.5.0 sbin/nutcracker nutcracker=0.5.0+dfsg-2+b1
server redis-8.0.6 24981
server redis-8.0.6 24982
cat >"$work/pools.yml" <<END
shop:
  listen: 127.0.0.1:24983
  redis: true
  servers:
   - 127.0.0.1:24981:1
   - 127.0.0.1:24982:1
END
"$root/run" -c "$work/pools.yml" -o "$work/proxy" -a 127.0.0.1 -s 24985 & pid[24983]=$!
await 20 'cli 24983 ping | grep -q PONG'
keys=(seat1 seat22 ann bob tea cake pie jam)
for key in "${keys[@]}"; do cli 24983 SET "$key" 1 >/dev/null; done
mapfile -t first < <(cli 24981 KEYS '*'); mapfile -t second < <(cli 24982 KEYS '*')
[ "$(cli 24983 TOUCH "${keys[@]}")" = 8 ] && [ -n "${first[0]}" ] && [ -n "${second[0]}" ] || not_tried "the keys are not on both servers"

one=$(cli 24983 EXISTS "${first[@]}" "${second[@]}") other=$(cli 24983 EXISTS "${second[@]}" "${first[@]}")
echo "TOUCH counts 8 keys. EXISTS counts $one, and $other in another order"
[ "$one $other" = "${#first[@]} ${#second[@]}" ] || changed "EXISTS does not count the keys of one server"
as_found "EXISTS asks only one server"
