import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

public class RedissonOrders {
    public static void main(String[] arguments) throws InterruptedException {
        String[] nodes = Orders.NODES.stream().map("redis://"::concat).toArray(String[]::new);
        Config config = new Config();
        if (Orders.MASTER == null) {
            var cluster = config.useClusterServers().addNodeAddress(nodes);
            if (Orders.TUNED) {
                cluster.setScanInterval(1000)
                        .setTimeout(1000)
                        .setConnectTimeout(1000)
                        .setRetryAttempts(1);
            }
        } else {
            var sentinels =
                    config.useSentinelServers().setMasterName(Orders.MASTER).addSentinelAddress(nodes);
            if (Orders.TUNED) {
                sentinels.setTimeout(1000).setConnectTimeout(1000).setRetryAttempts(1);
            }
        }
        RedissonClient redis = Redisson.create(config);
        Orders.write(key -> redis.getBucket(key).set("paid"));
    }
}
