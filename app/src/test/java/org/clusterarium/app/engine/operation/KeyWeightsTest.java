package org.clusterarium.app.engine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.clusterarium.app.engine.operation.SlotKeys.SlotPlace;
import org.clusterarium.model.topology.HashSlot;
import org.junit.jupiter.api.Test;

class KeyWeightsTest {
    @Test
    void theKeyThatStopsItsMasterLongestIsNamedAndStringsTravelFaster() {
        SlotPlace place = new SlotPlace(HashSlot.of(bytes("a")), 0);
        KeyWeights.BigKey text = new KeyWeights.BigKey(place, bytes("text"), 150_000_000, true);
        KeyWeights.BigKey hash = new KeyWeights.BigKey(place, bytes("ha\nsh"), 100_000_000, false);
        KeyWeights.Weights found = new KeyWeights.Weights(List.of(text, hash), 2, Map.of(), Map.of(), true);
        assertThat(found.stalling(2_000)).contains(hash);
        assertThat(hash.name()).isEqualTo("ha\\x0ash");
        assertThat(found.stalling(15_000)).isEmpty();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
