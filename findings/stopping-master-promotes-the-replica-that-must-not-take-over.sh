#!/usr/bin/env bash
# Valkey 9.1.2, a cluster of three masters with shutdown-on-sigterm failover. The first master has two replicas, both in sync. One stands
# for a copy in another data centre, and has cluster-replica-no-failover yes. The master gets SIGTERM, as when its host is drained.
# Expected: the ordinary replica takes over, as it does when the master is killed.
# Found: in some clusters that are built this way, the replica with cluster-replica-no-failover yes takes over, and the ordinary one follows it.
. "$(dirname "$0")/lib/servers.bash"

is_master() { [[ $(cli "$1" role) == master* ]]; }

# successor PORT SIGNAL: builds the cluster from this port on, stops its first master, and sets $successor
successor() {
  local master=$1 near=$(($1 + 3)) far=$(($1 + 4)) port
  for port in $master $((master + 1)) $((master + 2)) $near; do node valkey-9.1.2 $port --shutdown-on-sigterm failover --cluster-node-timeout 2000; done
  node valkey-9.1.2 $far --cluster-replica-no-failover yes --cluster-node-timeout 2000
  meet $master $((master + 1)) $((master + 2))
  for port in $near $far; do
    cli $port cluster meet 127.0.0.1 $master $((master + 500)) >/dev/null
    await 20 "cli $port cluster replicate $(cli $master cluster myid) | grep -q OK"
    await 20 "cli $port info replication | grep -q master_link_status:up"
  done
  for port in $master $((master + 1)) $((master + 2)); do await 20 "[ \$(cli $port cluster nodes | grep -c slave) = 2 ] && cli $port cluster nodes | grep -q nofailover"; done
  [ "$(printf 'set {b}order 1\nwait 2 5000\n' | cli $master | tail -1)" = 2 ] || not_tried "the replicas are not in sync"
  kill "-$2" "${pid[$master]}"; wait "${pid[$master]}" 2>/dev/null
  await 30 "is_master $near || is_master $far"
  successor=ordinary; is_master $far && successor=no-failover
  echo "after SIG$2, the $successor replica takes over"
  await 20 "[[ \$(cli $near info replication; cli $far info replication) =~ master_port:($near|$far) ]]"
}

successor 31011 KILL
[ $successor = ordinary ] || changed "the setting does not count in an automatic failover either"
for first in {31021..31131..10}; do
  successor $first TERM
  [ $successor = ordinary ] || break
done
[ $successor = no-failover ] || changed "a stopping master has chosen the ordinary replica twelve times"
as_found "a stopping master can hand its slots to the replica with cluster-replica-no-failover yes"
