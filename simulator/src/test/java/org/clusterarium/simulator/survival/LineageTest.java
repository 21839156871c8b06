package org.clusterarium.simulator.survival;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.simulator.survival.Lineage.Position;
import org.junit.jupiter.api.Test;

class LineageTest {
    private final Lineage lineage = new Lineage();

    private void observe(String server, String role, String id, String parent, long shared) {
        lineage.observe(
                server,
                InfoReply.parse("role:%s\r\nmaster_replid:%s\r\nmaster_replid2:%s\r\nsecond_repl_offset:%d\r\n"
                        .formatted(role, id, parent, shared)));
    }

    @Test
    void aWriteSurvivesFailoversIfEachReplicaHadIt() {
        observe("a", "master", "x", "0", -1);
        observe("b", "master", "y", "x", 101);
        observe("a", "master", "z", "y", 201);
        observe("b", "slave", "z", "0", -1);

        assertThat(lineage.survives(new Position("x", 100))).isTrue();
        assertThat(lineage.survives(new Position("x", 101))).isFalse();
        assertThat(lineage.survives(new Position("y", 200))).isTrue();
        assertThat(lineage.survives(new Position("y", 230))).isFalse();
    }

    @Test
    void aMasterKeepsItsWritesOverARestartUnlessItIsEmptied() {
        observe("a", "master", "x", "0", -1);
        observe("a", "master", "y", "0", -1);
        assertThat(lineage.survives(new Position("x", 100))).isTrue();

        lineage.emptied("a");
        observe("a", "master", "z", "0", -1);
        assertThat(lineage.survives(new Position("x", 100))).isFalse();
    }

    @Test
    void anOldMasterLosesWhatItAcceptedAfterItsReturn() {
        observe("a", "master", "x", "0", -1);
        observe("b", "master", "y", "x", 101);
        observe("a", "master", "back", "0", -1);
        observe("a", "slave", "y", "0", -1);

        assertThat(lineage.survives(new Position("back", 0))).isFalse();
        assertThat(lineage.survives(new Position("x", 100))).isTrue();
    }
}
