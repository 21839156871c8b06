#!/usr/bin/env bash
# Redis 8.6.3 and Valkey 9.1.2. Three hosts have a server and a Sentinel each. The third host dies, and later the master's. The last Sentinel has no quorum.
# The third host is repaired after more than ten times down-after-milliseconds.
# Expected: the Sentinels promote the replica that stayed up, because it has the higher offset.
# Found: if the restarted Sentinel leads, it promotes the restarted replica, which lacks all writes since its host died. After a quick repair it does not.
# It counts the master's downtime from its own start, so the link of the good replica seems to be down for too long.
. "$(dirname "$0")/lib/servers.bash"

sentinel() { "$cache/$1/sentinel" "$work/$2/conf" --sentinel >>"$work/$2/log" & pid[$2]=$!; }
die() { local port; for port; do kill -KILL "${pid[$port]}"; wait "${pid[$port]}" 2>/dev/null; unset "pid[$port]"; done; }

# repair SERVER PORT SECONDS: sets $value to what the new master has
repair() {
  local master=$2 good=$(($2 + 1)) old=$(($2 + 2)) port
  server "$1" $master
  for port in $good $old; do server "$1" $port --replicaof 127.0.0.1 $master; done
  cli $master set order open >/dev/null
  for port in $good $old; do await 30 "cli $port get order | grep -q open"; done
  for port in $((master + 3)) $((good + 3)) $((old + 3)); do
    mkdir "$work/$port"
    printf '%s\n' "port $port" "bind 127.0.0.1" "dir $work/$port" "sentinel monitor shop 127.0.0.1 $master 2" \
      "sentinel down-after-milliseconds shop 2000" >"$work/$port/conf"
    sentinel "$1" $port
  done
  for port in $((good + 3)) $((old + 3)); do await 30 "cli $port sentinel ckquorum shop | grep -q '3 usable'"; done

  cli $old save >/dev/null; die $old $((old + 3))
  cli $master set order paid >/dev/null; await 10 "cli $good get order | grep -q paid"
  die $master $((master + 3)); sleep "$3"
  server "$1" $old --replicaof 127.0.0.1 $master; sentinel "$1" $((old + 3))
  await 40 "grep -q switch-master $work/$((good + 3))/log"
  grep -q elected-leader "$work/$((old + 3))/log" || not_tried "the other Sentinel has led the failover"
  value=$(cli "$(cli $((good + 3)) sentinel get-master-addr-by-name shop | tail -1)" get order)
  echo "$1, repaired after $3 s: the paid order is $value"
}

first=22350
for name in redis-8.6.3 valkey-9.1.2; do
  repair $name $((first += 6)) 5;  [ "$value" = paid ] || changed "a quick repair loses the write on $name, too"
  repair $name $((first += 6)) 25; [ "$value" = open ] || changed "$name promotes the good replica"
done
as_found "after a late repair, the replica with older data became the master"
