package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user of redis-server who may only look is told what a plan needs before anything is changed; with that, and nothing more, the plan comes to its
 * end.
 */
@Tag("slow")
class LeastRightsTest {
    private static final List<String> LOOKING = List.of(
            "reset",
            "on",
            ">pw",
            "~k*",
            "+info",
            "+ping",
            "+cluster|nodes",
            "+cluster|countkeysinslot",
            "+acl|whoami",
            "+acl|dryrun",
            "+command|info");
    private static final Pattern GRANT =
            Pattern.compile("Nothing was changed, because this user lacks permissions .*\nACL SETUSER ann (.*)\n");
    private static final int EVERY = Integer.getInteger("fix.every", 4);

    @TempDir
    private Path folder;

    private Commands commands;

    @BeforeEach
    void logInAsAnn() {
        commands = new Commands(folder);
        commands.set("REDISCLI_AUTH", "pw");
    }

    private static void allow(TestDeployment cluster, List<String> rules) {
        List<String> words = new ArrayList<>(List.of("SETUSER", "ann"));
        words.addAll(rules);
        cluster.everywhere("ACL", words.toArray(String[]::new));
    }

    /** Returns what had to be granted: one line, and it is enough. */
    private String complete(TestDeployment cluster, String... words) {
        allow(cluster, LOOKING);
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--user", "ann", "--yes"));
        String[] command = all.toArray(String[]::new);
        List<String> before = views(cluster);
        String granted = "";
        if (commands.execute(command) != 0) {
            Matcher told = GRANT.matcher(commands.err());
            assertThat(told.find()).as(commands.said()).isTrue();
            assertThat(views(cluster)).isEqualTo(before);
            granted = told.group(1);
            allow(cluster, List.of(granted.split(" ")));
            assertThat(commands.execute(command))
                    .as("with %s%n%s", granted, commands.said())
                    .isZero();
        }
        assertThat(commands.out()).contains("[OK]");
        return granted;
    }

    /** Owners, marks and roles as each node sees its own. */
    private static List<String> views(TestDeployment cluster) {
        List<String> views = new ArrayList<>();
        for (int i = 0; i < cluster.addresses().size(); i++) {
            cluster.send(i, "CLUSTER", "NODES")
                    .text()
                    .orElseThrow()
                    .lines()
                    .filter(line -> line.contains("myself"))
                    .map(line -> line.replaceAll(" \\d+ \\d+ \\d+ connected", ""))
                    .forEach(views::add);
        }
        return views;
    }

    /** All is well only if one could look. */
    @Test
    void aUserWhoMayNotCountKeysIsInformed() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0)) {
            DamagedCluster filled = new DamagedCluster(cluster);
            assertThat(filled.id(0)).isNotEmpty();
            allow(cluster, LOOKING);
            String[] deep = {
                "cluster",
                "check",
                cluster.addresses().get(0).hostAndPort(),
                "--deep",
                "--user",
                "ann",
                "--accept",
                "MasterWithoutReplica"
            };
            assertThat(commands.execute(deep)).as(commands.said()).isZero();

            allow(cluster, List.of("-cluster|countkeysinslot"));

            assertThat(commands.execute(deep)).isEqualTo(3);
            assertThat(commands.out()).contains("+cluster|countkeysinslot").doesNotContain("slots covered");
        }
    }

    @Test
    void slotsMoveAndMastersChangeWithWhatIsAskedFor() {
        String[] known = {"--user", "ann", "on", ">pw", "~*", "+@all"};
        try (TestDeployment cluster = TestDeployment.cluster(3, 1);
                RedisProcess outside = RedisProcess.start(known);
                RedisProcess newcomer =
                        RedisProcess.start(Stream.concat(Stream.of("--cluster-enabled", "yes"), Stream.of(known))
                                .toArray(String[]::new))) {
            DamagedCluster filled = new DamagedCluster(cluster);
            String seed = cluster.addresses().get(0).hostAndPort();
            String[] reshard = {
                "cluster",
                "reshard",
                seed,
                "--cluster-from",
                filled.id(0),
                "--cluster-to",
                filled.id(1),
                "--cluster-slots",
                "500"
            };
            assertThat(complete(cluster, reshard))
                    .contains("+restore-asking", "+select", "+migrate", "~*")
                    .doesNotContain("watch", "eval", "addslots");
            assertThat(complete(
                            cluster,
                            "cluster",
                            "failover",
                            cluster.addresses().get(3).hostAndPort()))
                    .isEqualTo("+client|pause +client|unpause +cluster|bumpepoch +cluster|failover");
            assertThat(complete(
                            cluster,
                            "cluster",
                            "backup",
                            seed,
                            folder.resolve("saved").toString()))
                    .isEqualTo("+sync");
            String[] take = {
                "cluster", "import", seed, "--cluster-from", outside.address().hostAndPort()
            };
            assertThat(complete(cluster, take)).isEqualTo("(~* +dump +exists +pttl +restore +select +type)");
            String address = newcomer.address().hostAndPort();
            assertThat(complete(cluster, "cluster", "add-node", address, seed))
                    .as("the newcomer meets the cluster, and is told to by a user with all rights there")
                    .isEqualTo("+function|list");
            assertThat(complete(cluster, "cluster", "del-node", seed, address)).isEqualTo("+cluster|forget");
            filled.assertNoKeyIsLost("all");
        }
    }

    @Test
    void aReplicaChangesItsShardOnlyWithTheRightToBlockItsFailover() {
        try (TestDeployment cluster = TestDeployment.cluster(2, 2, "--cluster-migration-barrier", "9")) {
            assertThat(moveReplica(cluster)).isEqualTo("+cluster|replicate +config|get +config|set");
            assertThat(commands.out()).contains("the plan sets cluster-replica-no-failover there");
        }
    }

    @Test
    void aReplicaWithoutConfigChangesItsShardAfterAWarning() {
        try (TestDeployment cluster = TestDeployment.cluster(
                2, 2, "--cluster-migration-barrier", "9", "--rename-command", "CONFIG", "HIDDEN")) {
            assertThat(moveReplica(cluster)).isEqualTo("+cluster|replicate");
            assertThat(commands.out()).containsPattern("WARNING.* has no CONFIG command");
        }
    }

    private String moveReplica(TestDeployment cluster) {
        String master = cluster.addresses().get(1).hostAndPort();
        return complete(
                cluster,
                "cluster",
                "replicate",
                master,
                cluster.addresses().get(2).hostAndPort(),
                "--master-id",
                master);
    }

    @Test
    void aUserWithoutAclCommandsIsStoppedBeforeAnySlotIsOpened() {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0)) {
            cluster.everywhere("ACL", "SETUSER", "ann", "reset", "on", ">pw", "~*", "+@read", "+cluster", "+info");
            List<String> before = views(cluster);
            String seed = cluster.addresses().get(0).hostAndPort();
            String target = cluster.addresses().get(1).hostAndPort();
            assertThat(commands.execute(
                            "cluster", "reshard", seed, "--to", target, "--slots", "9", "--user", "ann", "--yes"))
                    .isEqualTo(1);
            assertThat(commands.err()).contains("lacks permissions", "+migrate", "+restore-asking", "+select");
            assertThat(views(cluster)).isEqualTo(before);
        }
    }

    @Test
    void damagesAreRepairedWithWhatIsAskedFor() {
        List<Damage> damages = Damage.all();
        try (DamagedCluster sick = new DamagedCluster(TestDeployment.cluster(DamagedCluster.MASTERS, 2))) {
            damages.get(0).maker().accept(sick);
            allow(sick.cluster, LOOKING);
            sick.cluster.everywhere("ACL", "SETUSER", "ann", "-cluster|countkeysinslot");
            assertThat(commands.execute("cluster", "fix", sick.seedThatKnowsMost(), "--user", "ann", "--yes"))
                    .as("who may not count keys cannot know to whom the slot belongs")
                    .isEqualTo(1);
            assertThat(commands.said()).contains("+cluster|countkeysinslot");
            for (int i = 0; i < damages.size(); i += EVERY) {
                // connections of the last MIGRATE are kept for seconds, with her name, and whoever does the damage uses
                // them
                allow(sick.cluster, List.of("~*", "+@all"));
                damages.get(i).maker().accept(sick);
                complete(sick.cluster, "cluster", "fix", sick.seedThatKnowsMost());
                Damage.bringBack(sick);
                sick.assertNoKeyIsLost(damages.get(i).name());
            }
        }
    }
}
