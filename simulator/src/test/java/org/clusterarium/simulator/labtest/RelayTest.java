package org.clusterarium.simulator.labtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.clusterarium.simulator.lab.OperatorConnection;
import org.clusterarium.simulator.survival.Sighting;
import org.clusterarium.simulator.survival.TestedFault;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The relay tells servers from the application without their IP addresses. */
@Tag("slow")
class RelayTest {
    @Test
    void javaNodesAreNeverTakenForTheApplication() throws Exception {
        playWithoutApplication(LabTestOptions.DEFAULT.withSentinels());
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7", "REDIS_8_6", "VALKEY_9"})
    void realServersAreNeverTakenForTheApplication(TestServer server) throws Exception {
        playWithoutApplication(LabTestOptions.DEFAULT.withSentinels().withServer(Path.of(server.server())));
    }

    @Test
    void aRealClusterReplacesAMasterThatIsCutOffOrSuspended() throws Exception {
        LabTestOptions options = LabTestOptions.DEFAULT.withServer(Path.of(TestServer.REDIS_7.server()));
        playWithoutApplication(options, TestedFault.MASTER_CUT_OFF, TestedFault.MASTER_SUSPENDED);
    }

    private static void playWithoutApplication(LabTestOptions options) throws Exception {
        playWithoutApplication(options, TestedFault.MASTER_KILLED);
    }

    private static void playWithoutApplication(LabTestOptions options, TestedFault... faults) throws Exception {
        Logbook logbook = new Logbook();
        try (Testbed bed = new Testbed(logbook)) {
            bed.form(options.lab(), options.server());
            Roles roles = new Roles(bed, String.join("", options.lab().masterNames()));
            FaultPlayer player = new FaultPlayer(roles, logbook, options.nodeTimeoutMillis());
            player.awaitHealth();
            // the commands that formed the cluster have passed the relay too
            logbook.forget(
                    logbook.since(0).stream().filter(any -> roles.isCluster()).toList());
            for (TestedFault fault : faults) {
                Server master =
                        bed.named(player.awaitHealth().keySet().iterator().next());
                assertThat(player.play(fault, master, List.of()).successor()).isNotIn("", master.name());
                player.repair();
            }
            Server master = bed.named(player.awaitHealth().keySet().iterator().next());
            assertThat(logbook.since(0)).isEmpty();

            // a replica begins with the same command
            try (OperatorConnection application = new OperatorConnection(master.announced())) {
                application.call("PING");
                assertThat(logbook.since(0)).singleElement().isInstanceOf(Sighting.Answer.class);
            }
        }
    }
}
