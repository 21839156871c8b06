package org.clusterarium.app.engine.monitor.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.clusterarium.app.engine.connect.GatewayOptions;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.support.RespServer;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.SentinelChannels;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sentinels and servers are asked at the same addresses, and often only the servers have a password. */
class SentinelSurveyTest {
    private final ServerGateway gateway = ServerGateway.forCommandLine(GatewayOptions.plain(
            ConnectionMode.OBSERVE,
            node -> Optional.of(NodeSecret.of("", "sesame".toCharArray())),
            GatewayLimits.DEFAULT));
    private final SentinelSurvey survey =
            new SentinelSurvey(gateway, gateway::routes, Optional.empty(), Time.realWith(() -> 0L));

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void aSentinelWithoutAPasswordDoesNotGetThatOfTheServers() {
        List<String> heard = Collections.synchronizedList(new ArrayList<>());
        try (RespServer sentinel = new RespServer(() -> words -> {
            heard.add(String.join(" ", words));
            return words.getFirst().equals("SENTINEL") ? List.of() : "redis_mode:sentinel\r\n";
        })) {
            assertThat(survey.of(List.of(sentinel.address()), SentinelReports.EMPTY)
                            .all())
                    .hasSize(1);
            assertThat(heard).contains("SENTINEL MASTERS").noneMatch(line -> line.startsWith("AUTH"));
        }
    }

    @Test
    void aLoginThatASentinelRefusesIsTriedAgainAfterMinutesOnly() {
        List<String> heard = Collections.synchronizedList(new ArrayList<>());
        AtomicLong now = new AtomicLong();
        SentinelSurvey patient =
                new SentinelSurvey(gateway, gateway::routes, Optional.empty(), Time.realWith(now::get));
        try (RespServer sentinel = new RespServer(() -> words -> {
            heard.add(words.getFirst());
            return new RespServer.Failure(
                    words.getFirst().equals("AUTH")
                            ? "WRONGPASS invalid username-password pair or user is disabled."
                            : "NOAUTH Authentication required.");
        })) {
            for (int second = 0; second < 100; second++) {
                now.set(TimeUnit.SECONDS.toMicros(second));
                assertThat(patient.of(List.of(sentinel.address()), SentinelReports.EMPTY)
                                .isEmpty())
                        .isTrue();
            }
            assertThat(heard).containsOnlyOnce("AUTH");
            now.set(TimeUnit.MINUTES.toMicros(10));
            patient.of(List.of(sentinel.address()), SentinelReports.EMPTY);
            assertThat(heard.stream().filter("AUTH"::equals)).hasSize(2);
        }
    }

    /** Anybody who may publish at a server can announce a Sentinel there. */
    @Test
    void anUnconfirmedSentinelGetsNoPassword() {
        gateway.trustOnly(List.of(NodeAddress.of("127.0.0.1", 1)), List.of());
        List<String> heard = Collections.synchronizedList(new ArrayList<>());
        RespServer.Failure closed = new RespServer.Failure("NOAUTH Authentication required.");
        try (RedisProcess server = RedisProcess.start();
                ServerGateway admin = ServerGateway.forCommandLine(
                        GatewayOptions.plain(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT));
                RespServer liar = new RespServer(() -> words -> {
                    heard.add(words.getFirst());
                    return closed;
                })) {
            admin.ask(server.address(), NodeCommand.of("CLIENT", "SETNAME", "sentinel-0123abcd-cmd"));
            String hello = "localhost," + liar.address().port() + "," + "0123abcd".repeat(5) + ",0,shop,127.0.0.1,1,0";
            AtomicBoolean isOver = new AtomicBoolean();
            Thread.ofVirtual().start(() -> {
                while (!isOver.get()) {
                    admin.ask(server.address(), NodeCommand.of("PUBLISH", SentinelChannels.HELLO, hello));
                }
            });
            gateway.logIn(server.address(), Optional.empty());
            List<NodeAddress> found = new SentinelFinder(gateway, Time.REAL).at(List.of(server.address()));
            isOver.set(true);
            assertThat(found)
                    .containsExactly(new NodeAddress("localhost", liar.address().port(), 0));
            assertThat(survey.of(found, SentinelReports.EMPTY).isEmpty()).isTrue();
            assertThat(heard).isNotEmpty().doesNotContain("AUTH");
        }
    }

    @Test
    void aServerThatWasDownWhenItWasTakenForASentinelIsLoggedInToLater() {
        int port = FreePorts.next(1);
        NodeAddress address = NodeAddress.of("127.0.0.1", port);
        assertThat(survey.of(List.of(address), SentinelReports.EMPTY).isEmpty()).isTrue();
        try (RedisProcess server = RedisProcess.startOn(port, "--requirepass", "sesame")) {
            Await.until(
                    "the server lets this user in",
                    () -> gateway.forPolling()
                            .ask(server.address(), NodeCommand.of("PING"))
                            .equals(NodeReply.Text.of("PONG")));
            assertThat(survey.of(List.of(address), SentinelReports.EMPTY).isEmpty())
                    .isTrue();
            assertThat(gateway.forPolling().ask(address, NodeCommand.of("PING")))
                    .isEqualTo(NodeReply.Text.of("PONG"));
        }
    }

    @Test
    void aSlowSentinelKeepsItsLastReportAndDoesNotHoldUpTheOthers() {
        AtomicLong now = new AtomicLong(1);
        AtomicReference<CompletableFuture<Void>> gate = new AtomicReference<>(CompletableFuture.completedFuture(null));
        Function<List<String>, Object> reply =
                words -> words.getFirst().equals("SENTINEL") ? List.of() : "redis_mode:sentinel\r\n";
        try (ServerGateway patient = ServerGateway.forCommandLine(
                        GatewayOptions.plain(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.OPERATION));
                RespServer quick = new RespServer(() -> reply::apply);
                RespServer slow = new RespServer(() -> words -> {
                    gate.get().join();
                    return reply.apply(words);
                })) {
            SentinelSurvey watch =
                    new SentinelSurvey(patient, patient::routes, Optional.empty(), Time.realWith(now::get));
            SentinelReports first = watch.of(List.of(quick.address(), slow.address()), SentinelReports.EMPTY);
            gate.set(new CompletableFuture<>());
            now.set(2);

            SentinelReports second = watch.ofPrompt(List.of(), first);

            assertThat(watch.hasLateAnswers()).isTrue();
            assertThat(second.answering()).hasSize(2);
            assertThat(second.byKey(AddressId.of(slow.address())).orElseThrow().asOfMicros())
                    .isEqualTo(1);
            gate.get().complete(null);
            Await.until(
                    "both reports are new",
                    () -> watch.ofPrompt(List.of(), second).all().stream()
                            .allMatch(one -> one.answers() && one.asOfMicros() == 2));
        }
    }
}
