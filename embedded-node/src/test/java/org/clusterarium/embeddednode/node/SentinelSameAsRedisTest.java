package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;

/** A Sentinel answers every sub-command, and every wrong use of one, as redis-sentinel 7.0 does. */
class SentinelSameAsRedisTest {
    /** Nobody listens on port 1: both Sentinels see a master that they cannot reach. */
    private static final String CONFIGURATION = "sentinel monitor mymaster 127.0.0.1 1 2\n"
            + "sentinel down-after-milliseconds mymaster 60000\nsentinel deny-scripts-reconfig no\n";

    /** What depends on the moment, or is made by chance. */
    private static final Pattern MOMENTARY = Pattern.compile(
            "(\\$(link-pending-commands|last-ping-sent|last-ok-ping-reply|last-ping-reply|role-reported-time), \\$)\\d+");

    /** Scripts for the events of SET run at their own time. */
    private static final Pattern SCRIPTS = Pattern.compile("(sentinel_(running_scripts|scripts_queue_length):)\\d+");

    private static final Pattern ID = Pattern.compile("[0-9a-f]{40}");

    /** One command a line; {@code ''} is an empty word. */
    private static final String COMMANDS = """
            SENTINEL
            SENTINEL HELP
            SENTINEL NOSUCH
            SENTINEL MASTER
            SENTINEL MYID x
            SENTINEL MYID
            SENTINEL MASTERS
            SENTINEL MASTER mymaster
            SENTINEL MASTER nosuch
            SENTINEL REPLICAS mymaster
            SENTINEL SLAVES nosuch
            SENTINEL SENTINELS mymaster
            SENTINEL SENTINELS nosuch
            SENTINEL GET-MASTER-ADDR-BY-NAME mymaster
            SENTINEL GET-MASTER-ADDR-BY-NAME nosuch
            SENTINEL CKQUORUM mymaster
            SENTINEL CKQUORUM nosuch
            SENTINEL FAILOVER mymaster
            SENTINEL FAILOVER nosuch
            SENTINEL PENDING-SCRIPTS
            SENTINEL CONFIG GET *
            SENTINEL CONFIG GET ANNOUNCE-*
            SENTINEL CONFIG GET nosuch
            SENTINEL CONFIG GET announce-ip announce-port
            SENTINEL CONFIG FOO bar
            SENTINEL CONFIG SET announce-ip
            SENTINEL CONFIG SET nosuch 1
            SENTINEL CONFIG SET announce-port 70000
            SENTINEL CONFIG SET announce-port 6000
            SENTINEL CONFIG SET resolve-hostnames maybe
            SENTINEL CONFIG SET announce-hostnames yes
            SENTINEL CONFIG SET sentinel-user bob
            SENTINEL CONFIG GET *
            SENTINEL CONFIG SET announce-hostnames no
            SENTINEL SET mymaster quorum
            SENTINEL SET mymaster quorum 0
            SENTINEL SET mymaster quorum x
            SENTINEL SET mymaster quorum 3 parallel-syncs
            SENTINEL SET mymaster parallel-syncs 2 failover-timeout 5000
            SENTINEL SET mymaster failover-timeout -1
            SENTINEL SET mymaster auth-pass hush auth-user joe
            SENTINEL SET mymaster rename-command CONFIG
            SENTINEL SET mymaster rename-command CONFIG cfg
            SENTINEL SET mymaster rename-command a ''
            SENTINEL SET mymaster master-reboot-down-after-period -1
            SENTINEL SET mymaster notification-script /nosuch
            SENTINEL SET mymaster notification-script /bin/true
            SENTINEL SET mymaster client-reconfig-script /bin/true
            SENTINEL SET mymaster notification-script ''
            SENTINEL SET nosuch quorum 1
            SENTINEL SET mymaster quorum 1 nosuch 3
            SENTINEL MASTER mymaster
            SENTINEL MONITOR other nohost 6379 1
            SENTINEL MONITOR other 127.0.0.1 x 1
            SENTINEL MONITOR other 127.0.0.1 70000 1
            SENTINEL MONITOR other 127.0.0.1 2 x
            SENTINEL MONITOR other 127.0.0.1 2 0
            SENTINEL MONITOR other 127.0.0.1 2 1
            SENTINEL MONITOR other 127.0.0.1 3 1
            SENTINEL REMOVE other
            SENTINEL REMOVE other
            SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 x 0 *
            SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 x *
            SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *
            SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 9 5 abc
            SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 5 abc
            SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 5 def
            SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 4 def
            SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 6 def
            SENTINEL INFO-CACHE mymaster
            SENTINEL INFO-CACHE nosuch mymaster
            SENTINEL SIMULATE-FAILURE nosuch
            SENTINEL SIMULATE-FAILURE HELP
            SENTINEL SIMULATE-FAILURE crash-after-promotion
            INFO sentinel
            SENTINEL SIMULATE-FAILURE HELP
            INFO sentinel
            SENTINEL DEBUG
            SENTINEL DEBUG ping-period
            SENTINEL DEBUG ping-period 0
            SENTINEL DEBUG nosuch 1
            SENTINEL DEBUG ping-period 900 ASK-PERIOD 900
            SENTINEL DEBUG
            SENTINEL FLUSHCONFIG
            SENTINEL RESET nosuch
            SENTINEL RESET my*
            PUBLISH __sentinel__:hello x
            PUBLISH other x
            ROLE
            ROLE x
            SET a b
            QUIT
            SELECT 0
            CONFIG GET *
            COMMAND COUNT
            SHUTDOWN nosuch
            ACL WHOAMI
            HELLO 3
            SENTINEL MASTER mymaster
            SENTINEL GET-MASTER-ADDR-BY-NAME nosuch
            SENTINEL CONFIG GET *
            SENTINEL INFO-CACHE mymaster
            """;

    @Test
    void repliesAreTheSame() throws IOException, ConfigException {
        assumeTrue(ReferenceConnection.isRedis70Installed(), "redis-server 7.0 is not installed");
        TestSentinel ours = new TestSentinel("port 26379\n" + CONFIGURATION);
        try (RedisProcess server = RedisProcess.startSentinel(TestServer.REDIS_7, CONFIGURATION);
                ReferenceConnection real = new ReferenceConnection(server)) {
            for (String line : COMMANDS.lines().toList()) {
                String[] words = Arrays.stream(line.split(" "))
                        .map(word -> word.replace("''", ""))
                        .toArray(String[]::new);
                assertThat(steady(ours.ask(words))).as(line).isEqualTo(steady(real.ask(words)));
            }
        }
    }

    private static String steady(String reply) {
        String withoutIds = ID.matcher(reply).replaceAll("ID").replaceAll("\\$id, :\\d+", "\\$id");
        return SCRIPTS.matcher(MOMENTARY.matcher(withoutIds).replaceAll("$1")).replaceAll("$1");
    }
}
