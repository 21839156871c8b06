#!/usr/bin/env bash
# Redis 8.0.6 and 8.6.3, a master with two replicas. One replica takes over by CLUSTER FAILOVER while the other one is being restarted.
# Expected: the other replica follows the new master as soon as it is back.
# Found: on Valkey 9.1.2 it does. On Redis it depends on who tells it first. If that is the old master, it notes the new owner of the slots, but keeps following
# the old master, which is a replica now. The chain stays, and the cluster is "ok". The new master does not list the replica at the end of the chain.
# Without a restart the same happens now and then, when the message of the old master overtakes that of the new one.
. "$(dirname "$0")/lib/servers.bash"

followed() { cli "$1" info replication | tr -d '\r' | sed -n 's/^master_port://p'; }

# fail_over NAME PORT: then $stuck says whether the other replica has stayed with the old master
fail_over() {
  local name=$1 master=$2 replica=$(($2 + 3)) other=$(($2 + 4)) masters=($(($2 + 1)) $(($2 + 2))) all port id; stuck=no
  all=$(seq "$master" "$other")
  for port in $all; do node "$name" "$port" --cluster-node-timeout 15000; done   # 15000 is the default
  meet "$master" "${masters[@]}"; id=$(cli "$master" cluster myid)
  for port in "$replica" "$other"; do
    cli "$port" cluster meet 127.0.0.1 "$master" $((master + 500)) >/dev/null
    await 60 "cli $port cluster replicate $id | grep -q OK"
    await 60 "cli $port info replication | grep -q master_link_status:up"
  done
  for port in $all; do await 60 "[ \$(cli $port cluster nodes | grep -c 'slave $id ') = 2 ]"; done

  kill "${pid[$other]}"; wait "${pid[$other]}" 2>/dev/null
  cli "$replica" cluster failover >/dev/null; await 20 "[ \"\$(followed $master)\" = $replica ]"
  # the others are late by a second, so the old master answers first
  for port in "$replica" "${masters[@]}"; do kill -STOP "${pid[$port]}"; done
  node "$name" "$other" --cluster-node-timeout 15000; sleep 1
  for port in "$replica" "${masters[@]}"; do kill -CONT "${pid[$port]}"; done
  sleep 20

  [ "$(followed "$other")" = "$master" ] && stuck=yes
  echo "$name: 20 s later the other replica still follows the old master: $stuck; $(cli "$other" cluster info | head -1 | tr -d '\r');" \
    "replicas of the new master: $(cli "$replica" cluster replicas "$(cli "$replica" cluster myid)" | grep -c slave)"
  for port in $all; do kill "${pid[$port]}"; wait "${pid[$port]}" 2>/dev/null; unset "pid[$port]"; done
}

fail_over redis-8.0.6 22241; [ $stuck = yes ] || changed "on Redis 8.0 the other replica follows the new master"
fail_over redis-8.6.3 22251; [ $stuck = yes ] || changed "on Redis 8.6 the other replica follows the new master"
fail_over valkey-9.1.2 22261; [ $stuck = no ] || changed "Valkey does the same"
as_found "on Redis the other replica keeps following the old master"
