package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.api.StatefulRedisConnection;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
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

    /** Otherwise a window or a collector would grow with each restart of a server. */
    @Test
    @SuppressWarnings("unchecked")
    void aLostConnectionIsClosedWhenTheNextIsOpened() {
        AtomicInteger closed = new AtomicInteger();
        InvocationHandler lost = (_, method, _) -> method.getName().equals("isOpen")
                ? (Object) false
                : CompletableFuture.runAsync(closed::incrementAndGet, Runnable::run);
        NodeLink link = new NodeLink(
                () -> CompletableFuture.completedStage((StatefulRedisConnection<byte[], byte[]>) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {StatefulRedisConnection.class}, lost)),
                true,
                GatewayOptions.GatewayLimits.REMOTE,
                () -> nowNanos);

        askForTenSeconds(link);
        link.close();

        assertThat(closed).hasValue(100);
    }

    private void askForTenSeconds(NodeLink link) {
        for (int tick = 0; tick < 100; tick++) {
            nowNanos += TimeUnit.MILLISECONDS.toNanos(100);
            link.connection();
        }
    }
}
