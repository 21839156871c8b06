#!/usr/bin/env bash
# Valkey 9.1.2 and Redis 8.6.3, each with three Sentinels and quorum 2. The Sentinels replace a dead master, which then comes back as a replica. Later the new master is
# busy for three seconds. Only one Sentinel has a timeout that is short enough to notice it.
# Expected: one opinion is less than the quorum, so the master stays. Redis 8.6.3 does that.
# Found: the Sentinels of Valkey still have the flag master_down for each other, from the earlier failover. The one Sentinel counts these old opinions,
# logs +odown with "#quorum 3/2", and replaces a master that no other Sentinel has suspected.
. "$(dirname "$0")/lib/servers.bash"

declare -A first=([valkey-9.1.2]=31061 [redis-8.6.3]=31071) replaced   # the next port is a replica's, and three more are the Sentinels'
master_of() { cli "$1" sentinel get-master-addr-by-name shop | tail -1; }
for version in "${!first[@]}"; do
  port=${first[$version]}; sentinels=($((port + 2)) $((port + 3)) $((port + 4)))
  server "$version" "$port"
  server "$version" $((port + 1)) --replicaof 127.0.0.1 "$port" --enable-debug-command local
  await 30 "cli $((port + 1)) info replication | grep -q master_link_status:up"
  for sentinel in "${sentinels[@]}"; do
    mkdir "$work/$sentinel"
    printf '%s\n' "port $sentinel" "bind 127.0.0.1" "dir $work/$sentinel" "sentinel monitor shop 127.0.0.1 $port 2" \
      "sentinel down-after-milliseconds shop 2000" "sentinel failover-timeout shop 5000" >"$work/$sentinel/conf"
    "$cache/$version/sentinel" "$work/$sentinel/conf" --sentinel >"$work/$sentinel/log" & pid[$sentinel]=$!
  done
  for sentinel in "${sentinels[@]}"; do await 30 "cli $sentinel sentinel ckquorum shop | grep -q '3 usable'"; done

  kill -KILL "${pid[$port]}"; wait "${pid[$port]}" 2>/dev/null
  for sentinel in "${sentinels[@]}"; do await 90 "[ \$(master_of $sentinel) = $((port + 1)) ]"; done
  server "$version" "$port" --replicaof 127.0.0.1 $((port + 1))
  await 30 "cli $port info replication | grep -q master_link_status:up"
  sleep 15   # an opinion should count for five seconds, and a Sentinel waits two failover timeouts before it tries again

  leader=$(grep -l '+elected-leader' "$work"/{$((port + 2)),$((port + 3)),$((port + 4))}/log | head -1); leader=${leader%/log}; leader=${leader##*/}
  echo "$version: flags of the other Sentinels: $(cli "$leader" sentinel sentinels shop | grep -A1 '^flags' | grep sentinel | paste -sd' ')"
  for sentinel in "${sentinels[@]}"; do [ "$sentinel" = "$leader" ] || cli "$sentinel" sentinel set shop down-after-milliseconds 60000 >/dev/null; done
  cli "$leader" sentinel set shop down-after-milliseconds 1000 >/dev/null
  cli $((port + 1)) debug sleep 3 >/dev/null
  sleep 8
  grep -q "+sdown master shop 127.0.0.1 $((port + 1))" "$work/$leader/log" || not_tried "the Sentinel did not notice the busy master"
  grep -hE "\+(sdown|odown) master shop 127.0.0.1 $((port + 1))" "$work"/{$((port + 2)),$((port + 3)),$((port + 4))}/log | sed 's/.*# /  /'
  replaced[$version]=$([ "$(master_of "$leader")" = "$port" ] && echo yes || echo no)
  echo "$version: the master was replaced: ${replaced[$version]}"
done
[ "${replaced[valkey-9.1.2]} ${replaced[redis-8.6.3]}" = "yes no" ] || changed "replaced with Valkey: ${replaced[valkey-9.1.2]}, with Redis: ${replaced[redis-8.6.3]}"
as_found "one Sentinel of Valkey replaced a master against a quorum of 2"
