package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class LockRivalTest {
    private static final LockClaim ANN = new LockClaim("reshard", "Ann Lee", "", 4711, "b");

    @Test
    void theNameKeepsItsLayoutBecauseOtherReleasesReadIt() {
        assertThat(ANN.name(true)).isEqualTo("clusterarium-lock:holds:reshard:Ann_Lee@:4711:b");
    }

    @Test
    void aProgramIsSilentOnlyIfNoServerHasHeardFromIt() {
        assertThat(seen(true, 30, 1).refusal().text())
                .isEqualTo("Another program is changing this cluster: process 4711 of user Ann_Lee on 10.0.0.9"
                        + " (reshard, begun 70 s ago). Wait until it ends");
        assertThat(seen(true, 30, 10).refusal().what()).isEqualTo(LockObstacle.LOCK_SILENT);
    }

    @Test
    void aHolderPrecedesAllAndOtherwiseTheLowerTicketDoes() {
        LockClaim lower = new LockClaim("fix", "bob", "desk", 1, "a");
        LockClaim higher = new LockClaim("fix", "bob", "desk", 1, "c");
        assertThat(seen(true, 0, 0).precedes(lower)).isTrue();
        assertThat(seen(false, 0, 0).precedes(lower)).isFalse();
        assertThat(seen(false, 0, 0).precedes(higher)).isTrue();
    }

    private static LockRival seen(boolean holds, int firstIdle, int secondIdle) {
        List<LockRival> rivals = LockRival.in(Map.of(
                NodeAddress.of("10.0.0.1", 1), list(holds, firstIdle),
                NodeAddress.of("10.0.0.2", 1), list(false, secondIdle),
                NodeAddress.of("10.0.0.3", 1), new NodeReply.Error("NOPERM")));
        assertThat(rivals).extracting(LockRival::claim).containsExactly(ANN);
        return rivals.getFirst();
    }

    private static NodeReply list(boolean holds, int idle) {
        return NodeReply.Text.of("id=3 addr=10.0.0.8:5 name=clusterarium-lock:odd age=1 idle=0\n"
                + "id=4 addr=10.0.0.9:5 name=" + ANN.name(holds) + " age=70 idle=" + idle + "\n");
    }
}
