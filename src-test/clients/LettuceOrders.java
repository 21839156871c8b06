import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisStringCommands;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.time.Duration;

public class LettuceOrders {
    private static final String TIMEOUT = Orders.TUNED ? "?timeout=1s" : "";

    public static void main(String[] arguments) throws InterruptedException {
        RedisStringCommands<String, String> redis = Orders.MASTER == null ? cluster() : sentinels();
        Orders.write(key -> redis.set(key, "paid"));
    }

    private static RedisStringCommands<String, String> cluster() {
        RedisClusterClient client = RedisClusterClient.create(Orders.NODES.stream()
                .map(node -> RedisURI.create("redis://" + node + TIMEOUT))
                .toList());
        if (Orders.TUNED) {
            client.setOptions(ClusterClientOptions.builder()
                    .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                            .enablePeriodicRefresh(Duration.ofSeconds(1))
                            .build())
                    .build());
        }
        return client.connect().sync();
    }

    private static RedisStringCommands<String, String> sentinels() {
        RedisURI uri = RedisURI.create("redis-sentinel://" + String.join(",", Orders.NODES) + "#" + Orders.MASTER);
        RedisClient client = RedisClient.create();
        if (!Orders.TUNED) {
            return client.connect(uri).sync();
        }
        var connection = MasterReplica.connect(client, StringCodec.UTF8, uri);
        connection.setTimeout(Duration.ofSeconds(1));
        return connection.sync();
    }
}
