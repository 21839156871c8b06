import java.util.Set;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

public class JedisOrders {
    public static void main(String[] arguments) throws InterruptedException {
        Set<HostAndPort> nodes = Orders.NODES.stream().map(HostAndPort::from).collect(Collectors.toSet());
        UnifiedJedis redis = Orders.MASTER == null
                ? RedisClusterClient.create(nodes)
                : RedisSentinelClient.builder()
                        .masterName(Orders.MASTER)
                        .sentinels(nodes)
                        .build();
        Orders.write(key -> redis.set(key, "paid"));
    }
}
