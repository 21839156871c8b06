#!/usr/bin/env bash
# node-redis 6.4.0 with its default settings, and three Sentinels of Redis 8.0.6. The client is connected to the master. All Sentinels are shut down for
# maintenance. The master stays healthy, and the connection to it stays open. The shop stores two orders, one after the other.
# Expected: both are stored at once. Sentinels only tell where the master is. A client of ioredis 6.2.0 goes on as before.
# Found: the first order waits about 16 seconds and fails with "None of the sentinels are available". Every command waits for the search for a Sentinel,
# and the timeout of 5 seconds for commands does not apply. When the client has given up that search, the second order is stored at once.
. "$(dirname "$0")/lib/npm.bash"

packages redis@6.4.0 ioredis@6.2.0
server redis-8.0.6 24620
for port in 24621 24622 24623; do
  printf 'port %s\nbind 127.0.0.1\nsentinel monitor shop 127.0.0.1 24620 2\n' $port >"$work/$port.conf"
  "$cache/redis-8.0.6/sentinel" "$work/$port.conf" >/dev/null 2>&1 & pid[$port]=$!
  await 20 "cli $port sentinel master shop | grep -A1 -x flags | grep -qx master"
done

program "${pid[24621]}" "${pid[24622]}" "${pid[24623]}" <<'END'
import { createSentinel } from 'redis';
import Redis from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const sentinels = [24621, 24622, 24623].map(port => ({ host: '127.0.0.1', port }));
const shop = await createSentinel({ name: 'shop', sentinelRootNodes: sentinels }).on('error', () => {}).connect();
const other = new Redis({ name: 'shop', sentinels });
async function store(what, client) {
  const start = Date.now(), answer = await client.rpush?.('orders', 'lamp') ?? await client.rPush('orders', 'lamp').catch(error => error.message);
  console.log(`${what}: ${typeof answer === 'number' ? 'stored' : answer} after ${Math.round((Date.now() - start) / 1000)} s`);
}
await Promise.all([shop.ping(), other.ping()]);
for (const pid of process.argv.slice(2)) process.kill(pid);
await sleep(1000);
await store('ioredis', other);
await store('node-redis, first order', shop);
await store('node-redis, second order', shop);
process.exit();
END
grep -q 'ioredis: stored after 0 s' "$work/said" || not_tried "the master is not healthy"
grep -qE 'first order: None of the sentinels are available after [12][0-9] s' "$work/said" || changed "the order does not wait for the Sentinels"
as_found "without Sentinels, the client does not use its healthy connection to the master"
