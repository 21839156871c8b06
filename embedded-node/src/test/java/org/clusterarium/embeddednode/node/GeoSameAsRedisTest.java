package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;

/** Random geo commands give the same replies here and in redis-server 7.0, in the same order. */
class GeoSameAsRedisTest {
    private static final List<String> TEMPLATES = List.of(
            "GEOADD g %point %member",
            "GEOADD g %point %member %point %member",
            "GEOADD g %option %point %member",
            "GEOPOS g %member %member",
            "GEOHASH g %member",
            "GEODIST g %member %member %unit",
            "GEORADIUS g %point %size %unit %option",
            "GEORADIUS_RO g %point %size km WITHDIST %option",
            "GEORADIUSBYMEMBER g %member %size %unit %option %option",
            "GEORADIUSBYMEMBER_RO none %member %size m %option",
            "GEOSEARCH g FROMLONLAT %point BYBOX %size %size %unit %option",
            "GEOSEARCH g FROMMEMBER %member BYRADIUS %size km %option",
            "GEOSEARCH g %option %option",
            "GEOSEARCHSTORE d g FROMMEMBER %member BYBOX %size %size km %option",
            "ZRANGE d 0 -1");
    private static final List<String> OPTIONS = List.of(
            "ASC",
            "DESC",
            "COUNT 3",
            "COUNT 2 ANY",
            "ANY",
            "WITHCOORD",
            "WITHHASH",
            "WITHDIST",
            "STORE d",
            "STOREDIST",
            "NX",
            "XX",
            "CH",
            "FROMLONLAT 1 2",
            "BYRADIUS 1 m");

    private final Random random = new Random(7);

    private String word(String template) {
        return switch (template) {
            case "%point" ->
                random.nextBoolean()
                        ? (random.nextDouble() * 364 - 182) + " " + (random.nextDouble() * 172 - 86)
                        : (13 + random.nextDouble()) + " " + (52 + random.nextDouble());
            case "%member" -> "m" + random.nextInt(150);
            case "%size" -> Double.toString(Math.pow(10, random.nextDouble() * 4.5) - 1.2);
            case "%unit" -> List.of("m", "KM", "km", "ft", "mi", "yd").get(random.nextInt(6));
            case "%option" -> OPTIONS.get(random.nextInt(OPTIONS.size()));
            default -> template;
        };
    }

    @Test
    void inBothProtocols() throws IOException {
        assumeTrue(
                ReferenceConnection.isRedis70Installed(), "redis-server 7.0 is not installed: nothing to compare with");
        TestNode node = new TestNode();
        node.connect();
        try (RedisProcess server = RedisProcess.startWithDefaults(TestServer.REDIS_7);
                ReferenceConnection real = new ReferenceConnection(server)) {
            for (int i = 0; i < 5000; i++) {
                if (i == 2500) {
                    real.ask("HELLO", "3");
                    node.reply("HELLO", "3");
                }
                String command = Arrays.stream(
                                TEMPLATES.get(random.nextInt(TEMPLATES.size())).split(" "))
                        .map(this::word)
                        .collect(Collectors.joining(" "));
                assertThat(node.reply(command.split(" "))).as(command).isEqualTo(real.ask(command.split(" ")));
            }
        }
    }
}
