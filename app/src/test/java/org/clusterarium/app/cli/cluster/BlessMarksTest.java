package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.LyingProxy;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MIGRATE drops the BLESS marks of Redis 8.12. A proxy makes Redis 7.0 count marks, and answers BLESS by scripts. The mark of a key is its expiry there. */
@Tag("slow")
class BlessMarksTest {
    private static final String SET = "return redis.call('EXPIRE', KEYS[1], 9000)";
    private static final String DENIED = "return redis.error_reply('NOPERM no permissions')";
    private static final String MARKED = "if ARGV[1] == '0' then return {'7', {'{bar}'}} end return {'0', {'{b}1'}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "return {'0', {'{bar}'}}; " + DENIED + "; [OK]; 0; 1; false",
                MARKED + "; " + SET + "; [OK]; 0; 1; true",
                MARKED + "; return redis.error_reply('OOM full'); could not be set; 1; 1; false",
                MARKED + "; " + DENIED + "; To carry them over; 1; 0; false",
                "return {'7', {}}; " + SET + "; To carry them over; 1; 0; false",
                DENIED + "; " + SET + "; To carry them over; 1; 0; false"
            })
    void marksMoveWithTheirKeysOrNoKeyMoves(
            String scan, String set, String said, int exit, int owner, boolean isMarked, @TempDir Path folder)
            throws Exception {
        Commands commands = new Commands(folder);
        try (TestDeployment cluster = TestDeployment.cluster(2, 0);
                LyingProxy proxy = new LyingProxy(
                        "BLESS ",
                        command -> command.subcommand().equals("SCAN")
                                ? NodeCommand.of("EVAL", scan, 0, command.text(2))
                                : NodeCommand.of(
                                        "EVAL", set, command.text(3).equals("NO-EVICT") ? 1 : 0, command.text(2)))) {
            cluster.send(0, "SET", "{b}1", "value");
            String target = cluster.addresses().get(1).hostAndPort();
            List<String> reshard = new ArrayList<>(
                    List.of("cluster", "reshard", target, "--to", target, "--slot-ranges", "3300", "--yes"));
            for (NodeAddress server : cluster.addresses()) {
                // the reply must keep its length
                reshard.add(proxy.before(server, reply -> reply.replace("evicted_clients:", "blessed_keys:100")));
            }

            assertThat(commands.execute(reshard.toArray(String[]::new)))
                    .as(commands.said())
                    .isEqualTo(exit);

            assertThat(proxy.dropped()).isPositive();
            assertThat(commands.said()).contains(said);
            assertThat(cluster.server(owner).ask("GET", "{b}1")).isEqualTo("value");
            assertThat(cluster.send(owner, "PERSIST", "{b}1")).isEqualTo(new NodeReply.Int(isMarked ? 1 : 0));
        }
    }
}
