package org.clusterarium.model.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

class MigrationPreviewTest {
    private static Inventory side(String name, boolean isProtected, long minAheadMillis, long maxAheadMillis) {
        Layout.Master master =
                new Layout.Master(NodeAddress.of(name, 6379), name, SlotSet.ALL, SlotSet.EMPTY, Set.of(), isProtected);
        return new Inventory(
                name,
                new Layout(true, List.of(master), List.of()),
                List.of(),
                new Abilities(Set.of(Ability.values())),
                new ValueFormats(List.of(), false, Set.of(), name.equals("roaring")),
                List.of(),
                new TreeMap<>(),
                1,
                Set.of(),
                new Inventory.Users(Set.of(), Set.of(), !isProtected, false),
                Set.of(),
                false,
                0,
                Optional.empty(),
                Optional.empty(),
                WriteStop.PAUSE,
                0,
                false,
                List.of(new Inventory.Clock(name, minAheadMillis, maxAheadMillis)),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aSideThatConvertsBitmapsIsRefusedAsTargetAndAsWayBack() {
        Inventory plain = side("plain", true, 0, 0);
        Inventory roaring = side("roaring", true, 0, 0);
        Notice refusal = Notice.of(Kind.CONVERTS_BITMAPS, "roaring", "plain");

        assertThat(MigrationPreview.of(plain, roaring, false).obstacles(Set.of()))
                .containsExactly(refusal);
        assertThat(MigrationPreview.of(roaring, plain, false).obstacles(Set.of()))
                .containsExactly(refusal);
    }

    @Test
    void clocksThatDifferRefuseTheMigrationInBothDirections() {
        Inventory right = side("right", true, -1, 1);
        Inventory early = side("early", true, 1_200_000, 1_200_002);
        Notice refusal = Notice.of(Kind.CLOCKS_DIFFER, "early", "right", 1_200L);
        assertThat(MigrationPreview.of(right, early, false).obstacles(Set.of())).containsExactly(refusal);
        assertThat(MigrationPreview.of(early, right, true).obstacles(Set.of())).containsExactly(refusal);
    }

    @Test
    void neitherASlowAnswerNorThisComputersClockCountsAsADifference() {
        assertThat(MigrationPreview.of(side("a", true, 60_000, 60_001), side("b", true, 55_000, 65_000), false)
                        .obstacles(Set.of()))
                .isEmpty();
    }

    @Test
    void itNamesWhatTheTargetLacksAndGets() {
        Inventory safe = side("safe", true, 0, 0);
        Inventory bare = side("bare", false, 0, 0);
        assertThat(MigrationPreview.of(safe, bare, false).notices())
                .extracting(Notice::kind)
                .containsExactly(Kind.NO_REPLICAS, Kind.NO_PASSWORD, Kind.POSITION_KEYS);
        assertThat(MigrationPreview.of(bare, safe, false).notices())
                .extracting(Notice::kind)
                .containsExactly(Kind.POSITION_KEYS);
    }
}
