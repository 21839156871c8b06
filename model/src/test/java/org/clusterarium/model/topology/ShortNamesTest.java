package org.clusterarium.model.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.model.parse.ClusterNodesParser;
import org.junit.jupiter.api.Test;

class ShortNamesTest {
    private static ShortNames of(String... addresses) {
        return ShortNames.of(ClusterNodesParser.parse(IntStream.range(0, addresses.length)
                .mapToObj(i -> id(i) + " " + addresses[i] + " master - 0 0 1 connected\n")
                .collect(Collectors.joining())));
    }

    private static String id(int number) {
        return "%x".formatted(number + 10).repeat(40);
    }

    private static String named(String host) {
        return "10.0.0." + Math.floorMod(host.hashCode(), 250) + ":6379@16379," + host;
    }

    @Test
    void whatAllNodesShareIsLeftOut() {
        ShortNames names = of(named("redis-01.prod.example.org"), named("redis-09.prod.example.org"));

        assertThat(names.all().values()).containsExactlyInAnyOrder("redis-01", "redis-09");
        assertThat(names.suffix()).isEqualTo(".prod.example.org:6379");
        assertThat(names.ofAddress(NodeAddress.of("redis-09.prod.example.org", 6379)))
                .isEqualTo("redis-09");
        assertThat(names.addressOf(new NodeId(id(0))).orElseThrow().host()).startsWith("10.0.0.");
    }

    @Test
    void whatDiffersStays() {
        assertThat(of("10.3.1.17:6379@1", "10.3.1.18:6379@1").all().values())
                .containsExactlyInAnyOrder("10.3.1.17", "10.3.1.18");
        assertThat(of("10.0.0.1:6379@1,kv-1.x.org", "10.0.0.2:6380@1,kv-2.x.org")
                        .all()
                        .values())
                .containsExactlyInAnyOrder("kv-1:6379", "kv-2:6380");
        assertThat(of(named("db.eu.x.org"), named("db.us.x.org"), named("cache.eu.x.org"))
                        .all()
                        .values())
                .containsExactlyInAnyOrder("db.eu", "db.us", "cache");
        assertThat(of("127.0.0.1:7000@1", "127.0.0.1:7001@1").all().values())
                .containsExactlyInAnyOrder("127.0.0.1:7000", "127.0.0.1:7001");
        assertThat(of("fd00::1:7000@1", "fd00::1:7001@1").all().values())
                .containsExactlyInAnyOrder("[fd00::1]:7000", "[fd00::1]:7001");
    }

    @Test
    void podsLoseTheNameOfTheirRelease() {
        ShortNames names = of(
                named("orders-redis-cluster-leader-0.orders.svc"), named("orders-redis-cluster-follower-0.orders.svc"));

        assertThat(names.all().values()).containsExactlyInAnyOrder("leader-0", "follower-0");
        assertThat(names.prefix()).isEqualTo("orders-redis-cluster-");
    }

    @Test
    void aNodeWithTheNameOfItsPredecessorIsToldApart() {
        assertThat(of(named("redis-0.x"), named("redis-0.x"), named("redis-1.x"))
                        .all()
                        .values())
                .doesNotHaveDuplicates()
                .contains("redis-0", "redis-1");
    }

    @Test
    void anIncidentNamesServersAndSentinelsAsThePictureDid() {
        NodeAddress one = NodeAddress.of("kv-1.x.org", 6379);
        NodeAddress other = NodeAddress.of("kv-2.x.org", 6379);
        ShortNames names = ShortNames.of(Map.of(
                AddressId.of(one),
                one,
                AddressId.of(other),
                other,
                new NodeId(id(0)),
                NodeAddress.of("kv-1.x.org", 26379)));

        assertThat(names.all().values()).containsExactlyInAnyOrder("kv-1", "kv-2", "kv-1:26379");
    }
}
