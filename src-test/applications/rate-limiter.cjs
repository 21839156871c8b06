// Four clients share a limit of 25 requests.
const Redis = require('ioredis');
const { RateLimiterRedis } = require('rate-limiter-flexible');
const limiter = duration => new RateLimiterRedis({ storeClient: new Redis(+process.argv[2], '127.0.0.1'), points: 25, duration });
const allowed = request => request.then(() => true, refusal => { if (refusal instanceof Error) throw refusal; return false; });

(async () => {
  const clients = [600, 600, 600, 600].map(limiter);
  const answers = await Promise.all([...Array(100).keys()].map(n => allowed(clients[n % 4].consume('alice'))));
  const other = await allowed(clients[0].consume('bob'));
  const short = limiter(1), start = Date.now();
  await short.consume('carol', 25);
  while (!await allowed(short.consume('carol'))) await new Promise(done => setTimeout(done, 50));
  console.log(`allowed=${answers.filter(Boolean).length} other=${other} waited=${Date.now() - start >= 990}`);
  process.exit(0);
})();
