package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLinkTest {
    private long nowNanos;
    private int attempts;

    @ParameterizedTest
    @CsvSource({"true, false, 20", "true, true, 20", "false, false, 2", "false, true, 20"})
    void aNodeThatWasReachedBeforeOrWhoseHostAnswersIsTriedTwiceASecond(
            boolean wasConnected, boolean isRefused, int attemptsInTenSeconds) {
        NodeLink link = new NodeLink(
                () -> {
                    attempts++;
                    return CompletableFuture.failedStage(
                            isRefused ? new ConnectException() : new NoRouteToHostException());
                },
                wasConnected,
                GatewayOptions.GatewayLimits.REMOTE,
                () -> nowNanos);
        askForTenSeconds(link);
        attempts = 0;

        askForTenSeconds(link);

        assertThat(attempts).isEqualTo(attemptsInTenSeconds);
    }

    private void askForTenSeconds(NodeLink link) {
        for (int tick = 0; tick < 100; tick++) {
            nowNanos += TimeUnit.MILLISECONDS.toNanos(100);
            link.connection();
        }
    }
}
