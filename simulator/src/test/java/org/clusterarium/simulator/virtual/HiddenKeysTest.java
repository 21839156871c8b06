package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.Test;

/** The check of writes tells a key that lies at the wrong master from one that is gone. */
class HiddenKeysTest {
    private static final long SECOND = 1_000_000;
    private final VirtualLab lab = VirtualLab.form(new VirtualLab.Options("hidden", LabOptions.DEFAULT, 3));
    private final ClusterNode owner = lab.latest().topology().owners().getFirst();
    private final ClusterNode other = lab.latest().topology().owners().getLast();

    @Test
    void aKeyAtAnotherMasterIsNotLost() {
        String key = writtenKey();
        String slot = "" + HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
        send(other, "CLUSTER", "SETSLOT", slot, "IMPORTING", owner.id().value());
        migrate(key, owner, other);

        assertThat(check()).isCompletedExceptionally();

        migrate(key, other, owner);
        assertThat(check().join().lost()).hasValue(0);
    }

    @Test
    void aKeyThatNoMasterHasIsLost() {
        send(owner, "DEL", writtenKey());

        assertThat(check().join().lost()).hasValue(1);
    }

    private String writtenKey() {
        lab.runFor(SECOND);
        return send(owner, "KEYS", "probe:*").items().getFirst().text().orElseThrow();
    }

    private void migrate(String key, ClusterNode from, ClusterNode to) {
        send(from, "MIGRATE", to.address().host(), "" + to.address().port(), key, "0", "1000");
    }

    private CompletableFuture<ProbeReport> check() {
        CompletableFuture<ProbeReport> report = lab.verifyWrites().toCompletableFuture();
        lab.runUntil(any -> report.isDone(), 5 * SECOND);
        return report;
    }

    private NodeReply send(ClusterNode node, String name, String... arguments) {
        CompletableFuture<NodeReply> reply = lab.gateway()
                .send(node.address(), NodeCommand.of(name, arguments))
                .toCompletableFuture();
        lab.runUntil(any -> reply.isDone(), 5 * SECOND);
        assertThat(reply.join()).matches(NodeReply::isOk);
        return reply.join();
    }
}
