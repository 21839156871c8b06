#!/usr/bin/env bash
# Predis 2.4.1 with a master, a replica and a Sentinel of Redis 8.0.6. A shop has its orders in database 0 and its cache in database 1. A script clears the
# cache with select(1) and flushdb().
# Expected: the cache is empty and the orders stay, as with a direct connection to the master. Or an error, if SELECT is not supported with replicas.
# Found: both commands answer OK. The orders are gone, and the cache stays. Predis takes SELECT for a read and sends it only to the replica. FLUSHDB then
# goes to the master, over a connection that is still in database 0.
. "$(dirname "$0")/lib/php.bash"

modules php-predis=2.4.1-1
server redis-8.0.6 24650
server redis-8.0.6 24651 --replicaof 127.0.0.1 24650
await 20 'cli 24650 info replication | grep -q state=online'
printf 'port 24652\nbind 127.0.0.1\nsentinel monitor shop 127.0.0.1 24650 1\n' >"$work/sentinel.conf"
"$cache/redis-8.0.6/sentinel" "$work/sentinel.conf" >/dev/null 2>&1 & pid[24652]=$!
await 30 'cli 24652 sentinel replicas shop | grep -A1 -x master-link-status | grep -qx ok'

cat >"$work/clear.php" <<'END'
<?php
require "$argv[1]/Predis/Autoloader.php";
Predis\Autoloader::register();

$orders = new Predis\Client('tcp://127.0.0.1:24650');
$cache = new Predis\Client('tcp://127.0.0.1:24650?database=1');
$sentinel = new Predis\Client(['tcp://127.0.0.1:24652'], ['replication' => 'sentinel', 'service' => 'shop']);
foreach (['direct' => new Predis\Client('tcp://127.0.0.1:24650'), 'with Sentinel' => $sentinel] as $name => $client) {
    $orders->mset(['order:1' => 'lamp', 'order:2' => 'tea']);
    $cache->set('page', 'old');
    echo "$name: SELECT {$client->select(1)}, FLUSHDB {$client->flushdb()}, orders: {$orders->dbsize()}, cached pages: {$cache->dbsize()}\n";
}
END
program "$work/clear.php"
grep -q '^direct: .* orders: 2, cached pages: 0' "$work/said" || not_tried "a direct connection does not clear the cache"
grep -q '^with Sentinel: .* orders: 0, cached pages: 1' "$work/said" || changed "the orders stay"
as_found "SELECT goes to the replica, and FLUSHDB empties database 0 of the master"
