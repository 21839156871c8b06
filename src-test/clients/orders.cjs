// Writes one key after the other with the client that the argument names, and goes on after an error.
const nodes = process.env.REDIS_NODES.split(",").map((node) => ({ host: node.split(":")[0], port: Number(node.split(":")[1]) }));
const name = process.env.REDIS_MASTER;
const tuned = (settings) => (process.env.SETTINGS === "tuned" ? settings : {});
const print = (error) => console.log(String(error));

const clients = {
  "node-redis"() {
    const { createCluster, createSentinel } = require("redis");
    const timeouts = tuned({ pingInterval: 300, socket: { socketTimeout: 1000, reconnectStrategy: 200 } });
    const client = name
      ? createSentinel({ name, sentinelRootNodes: nodes, ...tuned({ scanInterval: 1000, nodeClientOptions: timeouts, sentinelClientOptions: timeouts }) })
      : createCluster({ rootNodes: nodes.map((socket) => ({ socket })), ...tuned({ defaults: timeouts }) });
    return client.on("error", print).connect().then(() => client);
  },
  ioredis() {
    const Redis = require("ioredis");
    const client = name
      ? new Redis({ name, sentinels: nodes, ...tuned({ failoverDetector: true, sentinelCommandTimeout: 1000, socketTimeout: 1000 }) })
      : new Redis.Cluster(nodes, tuned({ slotsRefreshInterval: 1000, redisOptions: { commandTimeout: 1000 } }));
    return client.on("error", print);
  },
  glide() {
    const { GlideClusterClient } = require("@valkey/valkey-glide");
    return GlideClusterClient.createClient({ addresses: nodes, ...tuned({ periodicChecks: { duration_in_sec: 1 } }) });
  },
};

(async () => {
  const redis = await clients[process.argv[2]]();
  for (let n = 0; ; n++) {
    await redis.set(`order:${n}`, "paid").catch(print);
    await new Promise((done) => setTimeout(done, 40));
  }
})();
