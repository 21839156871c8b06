package org.clusterarium.simulator.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.OperatorConnection;
import org.clusterarium.simulator.labtest.Endpoints;
import org.clusterarium.simulator.labtest.LabTestOptions;
import org.clusterarium.simulator.labtest.RepeatedWork;
import org.clusterarium.simulator.survival.Limits;
import org.clusterarium.simulator.survival.Outcome;
import org.clusterarium.simulator.survival.TestedFault;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The lab finds lost writes from offsets. These tests read every key back instead. */
class FaultLabTest {
    @Nested
    class OneFault {
        @RegisterExtension
        static final FaultLab LAB = new FaultLab(LabTestOptions.DEFAULT.withFaults(TestedFault.MASTER_RESTARTED_EMPTY));

        @Test
        void exactlyTheMissingKeysAreReportedAsLost() throws IOException {
            assertThat(System.getProperty("spring.data.redis.cluster.nodes"))
                    .isEqualTo(LAB.endpoints().nodeList());
            compare(LAB);
        }
    }

    @Nested
    @Tag("slow")
    class NetworkFaults {
        @RegisterExtension
        static final FaultLab LAB = new FaultLab(LabTestOptions.DEFAULT.withFaults(TestedFault.MASTER_CUT_OFF));

        @Test
        void theApplicationStillReachesAMasterThatIsCutOff() throws IOException {
            compare(LAB);
        }
    }

    @Nested
    class WithLimits {
        @RegisterExtension
        static final FaultLab LAB = new FaultLab(LabTestOptions.DEFAULT.withFaults(TestedFault.FULL_MEMORY));

        private final RepeatedWork.Work work = () -> send(LAB.endpoints(), 0, "INCR", "visits");

        @Test
        void anOutageAboveTheLimitFailsWithItsReason() {
            assertThatThrownBy(() -> LAB.assertSurvives(new Limits(500, 0), work))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContainingAll("Full memory: failed for", "the limit is 0.5 s", "OOM");
        }

        @Test
        @Tag("nightly")
        void anOutageBelowTheLimitPasses() {
            LAB.assertSurvives(new Limits(60_000, 0), work);
        }
    }

    @Nested
    @Tag("nightly")
    class AllFaultsOfACluster {
        @RegisterExtension
        static final FaultLab LAB = new FaultLab(LabTestOptions.DEFAULT);

        @Test
        void exactlyTheMissingKeysAreReportedAsLost() throws IOException {
            compare(LAB);
        }
    }

    @Nested
    @Tag("nightly")
    class AllFaultsWithSentinels {
        @RegisterExtension
        static final FaultLab LAB = new FaultLab(LabTestOptions.DEFAULT.withSentinels());

        @Test
        void exactlyTheMissingKeysAreReportedAsLost() throws IOException {
            compare(LAB);
        }
    }

    private static void compare(FaultLab lab) throws IOException {
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        AtomicInteger next = new AtomicInteger();
        List<Outcome> outcomes = lab.play(() -> {
            String key = "order:" + next.incrementAndGet();
            if (send(lab.endpoints(), next.get(), "SET", key, "paid").isOk()) {
                acknowledged.add(key);
            }
        });

        Set<String> missing = ConcurrentHashMap.newKeySet();
        for (String key : acknowledged) {
            if (send(lab.endpoints(), 0, "GET", key) instanceof NodeReply.Nil) {
                missing.add(key);
            }
        }
        Set<String> reported = outcomes.stream()
                .flatMap(outcome -> outcome.lost().stream())
                .map(Outcome.LostWrite::key)
                .collect(Collectors.toSet());
        assertThat(missing).isNotEmpty().hasSizeLessThan(acknowledged.size());
        assertThat(reported).containsAll(missing);
        // a server can also acknowledge a write for which the client has stopped waiting
        for (String key : reported) {
            assertThat(send(lab.endpoints(), 0, "GET", key)).as(key).isInstanceOf(NodeReply.Nil.class);
        }
    }

    /** Asks the nodes in turn where the master is. */
    private static NodeReply send(Endpoints lab, int turn, String... command) throws IOException {
        NodeAddress node = lab.nodes().get(turn % lab.nodes().size());
        if (!lab.masterName().isEmpty()) {
            List<NodeReply> master =
                    ((NodeReply.Array) call(node, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", lab.masterName())).items();
            return call(
                    NodeAddress.of(
                            master.get(0).exact(),
                            Integer.parseInt(master.get(1).exact())),
                    command);
        }
        NodeReply reply = call(node, command);
        if (reply instanceof NodeReply.Error failure && failure.message().startsWith("MOVED")) {
            String[] words = failure.message().split("[ :]");
            return call(NodeAddress.of(words[2], Integer.parseInt(words[3])), command);
        }
        return reply;
    }

    private static NodeReply call(NodeAddress node, String... command) throws IOException {
        try (OperatorConnection connection = new OperatorConnection(node)) {
            return connection.call(command);
        }
    }
}
