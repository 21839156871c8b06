package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.clusterarium.embeddednode.config.Directives;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.core.NodeRandom;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random commands on hashes with expiring fields give the same replies and leave the same data here and in the server that the node answers as. */
@Tag("slow")
class FieldExpirySameAsServersTest {
    private static final int SEQUENCES = 6;

    private static final List<String> TEMPLATES = List.of(
            "HSET <key> <member> <number>",
            "HSET <key> <member> <member> <member> <number>",
            "HDEL <key> <member> <member>",
            "HINCRBY <key> <member> <number>",
            "HINCRBYFLOAT <key> <member> <float>",
            "HSETNX <key> <member> <member>",
            "HGETALL <key>",
            "HLEN <key>",
            "COPY <key> <key> REPLACE",
            "DEL <key>",
            "SET text x",
            "HEXPIREAT <key> <later> FIELDS 1 <member>",
            "HEXPIREAT <key> <later> FIELDS 3 <member> <member> <member>",
            "HPEXPIREAT <key> <later-ms> <expiry> FIELDS 2 <member> <member>",
            "HPEXPIREAT <key> <later-ms> <expiry> FIELDS 2 <member> <member>",
            "HEXPIREAT <key> 1<small> FIELDS 2 <member> <member>",
            "HPEXPIREAT <key> <number> FIELDS 1 <member>",
            "HEXPIRE <key> <number> NX FIELDS 1 nofield",
            "HEXPIRE <key> 100 <member> FIELDS 1 nofield",
            "HPEXPIRE <key> 0 FIELDS <small> <member> <member>",
            "HTTL <key> FIELDS 1 nofield",
            "HPTTL <key> FIELDS <small> nofield nofield",
            "HEXPIRETIME <key> FIELDS 2 <member> <member>",
            "HPEXPIRETIME <key> FIELDS 2 <member> <member>",
            "HPEXPIRETIME <key> <member> 2 <member> <member>",
            "HPERSIST <key> FIELDS 2 <member> <member>",
            "HPERSIST <key> FIELDS <small> <member> <member>",
            "HGETEX <key> FIELDS 2 <member> <member>",
            "HGETEX <key> PXAT <later-ms> FIELDS 2 <member> <member>",
            "HGETEX <key> PERSIST FIELDS 1 <member>",
            "HGETEX <key> EXAT 1 FIELDS 1 <member>",
            "HGETEX <key> EX <number> FIELDS 1 nofield",
            "HSETEX <key> EXAT <later> FIELDS 2 <member> <number> <member> <member>",
            "HSETEX <key> FNX PXAT <later-ms> FIELDS 2 <small> <small> <small> <small>",
            "HSETEX <key> FXX KEEPTTL FIELDS 1 <small> <small>",
            "HSETEX <key> KEEPTTL FIELDS 1 <member> <member>",
            "HSETEX <key> EXAT 1 FIELDS 1 <small> <small>",
            "HSETEX <key> EX 10 PX 10 FIELDS 1 <small> <small>",
            "HSETEX <key> FIELDS <small> <member> <member> <member> <member>",
            "HGETDEL <key> FIELDS 2 <member> <member>",
            "HGETDEL <key> FIELDS <small> <member> <member>");

    @ParameterizedTest
    @CsvSource({"REDIS_8, REDIS_8_0", "VALKEY_9, VALKEY_9_1"})
    void repliesAndDataAreThoseOfTheServer(TestServer program, ServerVersion version) throws IOException {
        try (RedisProcess server = RedisProcess.startWithDefaults(program)) {
            for (int sequence = 0; sequence < SEQUENCES; sequence++) {
                TestNode node = new TestNode();
                node.config.set(Directives.ANSWER_AS, version);
                node.nowMicros = System.currentTimeMillis() * 1000;
                node.connect();
                try (ReferenceConnection real = new ReferenceConnection(server)) {
                    real.ask("FLUSHALL");
                    String protocol = Integer.toString(2 + sequence % 2);
                    assertThat(real.ask("HELLO", protocol)).contains(version.version());
                    assertThat(node.reply("HELLO", protocol)).contains(version.version());
                    SameAsRedisTest.compare(TEMPLATES, new NodeRandom(sequence), node, real);
                }
            }
        }
    }
}
