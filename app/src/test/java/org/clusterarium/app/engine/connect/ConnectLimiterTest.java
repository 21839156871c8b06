package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ConnectLimiterTest {
    private final Map<String, CompletableFuture<String>> begun = new LinkedHashMap<>();
    private final ConnectLimiter turns = new ConnectLimiter(2);

    private CompletableFuture<String> take(String name, boolean isUrgent) {
        return turns.take(isUrgent, () -> begun.computeIfAbsent(name, first -> new CompletableFuture<>()))
                .toCompletableFuture();
    }

    @Test
    void attemptsWaitForTheirTurnAndUrgentOnesGoFirst() {
        List<CompletableFuture<String>> all = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d")) {
            all.add(take(name, false));
        }
        all.add(take("known", true));
        assertThat(begun).containsOnlyKeys("a", "b");
        begun.get("a").completeExceptionally(new IllegalStateException("refused"));
        assertThat(all.getFirst()).isCompletedExceptionally();
        assertThat(begun).containsOnlyKeys("a", "b", "known");
        begun.get("b").complete("b");
        begun.get("known").complete("known");
        assertThat(all.getLast()).isCompletedWithValue("known");
        assertThat(begun.keySet()).containsExactly("a", "b", "known", "c", "d");
    }

    @Test
    void waitingCallersAreNotifiedOnClose() {
        take("a", false);
        take("b", false);
        CompletableFuture<String> third = take("c", false);
        turns.close();
        assertThat(third).isCompletedExceptionally();
        begun.get("a").complete("a");
        assertThat(begun).doesNotContainKey("c");
        assertThat(take("d", true)).isCompletedExceptionally();
    }
}
