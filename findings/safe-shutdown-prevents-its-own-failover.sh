#!/usr/bin/env bash
# Valkey 9.1.2, a cluster of three masters. The first one has a replica in sync. SHUTDOWN FAILOVER hands the slots to a replica, and SHUTDOWN SAFE refuses
# to stop a master that still has slots.
# Expected: with both options, the master hands over and then stops. It would only refuse if no replica can take over.
# Found: it refuses at once, and never asks the replica. With FAILOVER alone, the same master hands over and stops.
. "$(dirname "$0")/lib/servers.bash"

for port in 31011 31012 31013 31014; do node valkey-9.1.2 $port --cluster-node-timeout 60000; done
meet 31011 31012 31013
cli 31014 cluster meet 127.0.0.1 31011 31511 >/dev/null
await 20 "cli 31014 cluster replicate $(cli 31011 cluster myid) | grep -q OK"
await 20 "cli 31014 info replication | grep -q master_link_status:up"
for port in 31011 31012 31013; do await 60 "cli $port cluster nodes | grep -q slave"; done
[ "$(printf 'set {b}order 1\nwait 1 5000\n' | cli 31011 | tail -1)" = 1 ] || not_tried "the replica is not in sync"

reply=$(cli 31011 shutdown safe failover); sleep 2
echo "SHUTDOWN SAFE FAILOVER: $reply"
[[ $reply == ERR* && $(cli 31011 role) == master* && $(cli 31014 role) == slave* ]] || changed "the master has handed over, or has stopped"
cli 31011 shutdown failover
await 10 '[[ $(cli 31014 role) == master* ]]'
echo "SHUTDOWN FAILOVER: the replica is the master"
as_found "SAFE refuses the shutdown before FAILOVER can make it safe"
