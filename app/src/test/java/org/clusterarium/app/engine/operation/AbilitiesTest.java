package org.clusterarium.app.engine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.Abilities;
import org.clusterarium.model.parse.Ability;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a server can do follows from its own answers, also if its version is hidden or wrong. */
class AbilitiesTest {
    @ParameterizedTest
    @EnumSource(names = {"REDIS_6", "REDIS_6_2", "REDIS_7", "REDIS_8_8", "VALKEY_9"})
    void theListedCommandsAloneGiveTheAbilitiesOfTheRelease(TestServer version) {
        try (RedisProcess server = RedisProcess.start(version)) {
            List<NodeReply> replies = ask(server);
            Abilities expected = Abilities.ofRelease(
                    ReportedVersion.of(InfoReply.of(replies.get(0))).orElseThrow());

            assertThat(Abilities.of(replies)).isEqualTo(expected);
            for (String info : List.of("os:Linux", "redis_version:255.255.255")) {
                assertThat(Abilities.of(List.of(NodeReply.Text.of(info), replies.get(1))))
                        .as(info)
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void aListedCommandCountsAlthoughTheServerReportsAnOldVersion() {
        try (RedisProcess server = RedisProcess.start()) {
            Abilities found = Abilities.of(List.of(
                    NodeReply.Text.of("redis_version:4.0.0"), ask(server).get(1)));

            assertThat(found.present()).contains(Ability.FAILOVER, Ability.ACL).doesNotContain(Ability.SCRIPT_EFFECTS);
        }
    }

    @Test
    void aDisabledCommandIsNotTakenForAnOldServer() {
        try (RedisProcess server = RedisProcess.start("--rename-command", "FAILOVER", "")) {
            assertThat(Abilities.of(ask(server)).has(Ability.FAILOVER)).isTrue();
        }
    }

    @Test
    void theVersionDecidesIfTheServerDoesNotListItsCommands() {
        try (RedisProcess server = RedisProcess.start(TestServer.REDIS_6, "--rename-command", "COMMAND", "")) {
            assertThat(Abilities.of(ask(server)).present())
                    .contains(Ability.ACL)
                    .doesNotContain(Ability.FAILOVER);
        }
    }

    @Test
    void aServerThatHidesItsVersionAndItsCommandsIsTrustedWithNothing() {
        try (RedisProcess server =
                RedisProcess.start("--rename-command", "COMMAND", "", "--rename-command", "INFO", "")) {
            assertThat(Abilities.of(ask(server)).present()).isEmpty();
        }
    }

    private static List<NodeReply> ask(RedisProcess server) {
        return Abilities.QUESTIONS.stream()
                .map(question -> server.send(
                        question.name(),
                        IntStream.range(1, question.arguments().size())
                                .mapToObj(question::text)
                                .toArray(String[]::new)))
                .toList();
    }
}
