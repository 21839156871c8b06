package org.clusterarium.embeddednode.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.clusterarium.embeddednode.config.ConfigException;
import org.clusterarium.embeddednode.core.Effect;
import org.clusterarium.embeddednode.core.Input;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a Sentinel does by itself, without a server to watch; failovers are simulated in the module simulator. */
class SentinelNodeTest {
    private static final String MASTER = "sentinel monitor m 127.0.0.1 6379 2\n";
    private static final String ID = "0123456789012345678901234567890123456789";
    private static final String OTHER = "a".repeat(40);

    @Test
    void aVoteOutlivesACrash() throws ConfigException {
        TestSentinel sentinel = new TestSentinel(MASTER);
        assertThat(vote(sentinel, 5, ID)).isEqualTo("*[:0, $" + ID + ", :5]");
        assertThat(vote(sentinel, 5, OTHER)).isEqualTo("*[:0, $" + ID + ", :5]");

        TestSentinel again = new TestSentinel(sentinel.file);
        assertThat(vote(again, 5, OTHER)).isEqualTo("*[:0, $*, :5]");
        assertThat(vote(again, 6, OTHER)).isEqualTo("*[:0, $" + OTHER + ", :6]");
    }

    @Test
    void aVoteIsOnDiskBeforeItIsSent() throws ConfigException {
        TestSentinel sentinel = new TestSentinel(MASTER);
        sentinel.effects.clear();
        vote(sentinel, 5, ID);
        List<String> order = sentinel.effects.stream()
                .filter(effect -> !(effect instanceof Effect.Log))
                .map(effect -> effect.getClass().getSimpleName())
                .toList();
        assertThat(order).containsExactly("RewriteConfigFile", "Reply");
        assertThat(sentinel.file).contains("sentinel leader-epoch m 5", "sentinel current-epoch 5");
    }

    /** An epoch that nothing can follow would end all failovers; redis-server 7.0 takes it. */
    @ParameterizedTest
    @CsvSource({"-1", "9223372036854775807"})
    void anEpochWithoutSuccessorIsRefused(long epoch) throws ConfigException {
        TestSentinel sentinel = new TestSentinel(MASTER);
        assertThat(vote(sentinel, epoch, ID)).startsWith("-ERR");
        hello(sentinel, "127.0.0.2,26379," + ID + "," + epoch + ",m,127.0.0.1,6379,0");
        assertThat(sentinel.file).contains("sentinel current-epoch 0");
    }

    private static String vote(TestSentinel sentinel, long epoch, String candidate) {
        return sentinel.ask("SENTINEL", "IS-MASTER-DOWN-BY-ADDR", "127.0.0.1", "6379", Long.toString(epoch), candidate);
    }

    private static void hello(TestSentinel sentinel, String message) {
        assertThat(sentinel.ask("PUBLISH", "__sentinel__:hello", message)).isEqualTo(":1");
    }

    /** What redis-sentinel 7.0 tells. */
    @Test
    void shutdownHasTheFlagsThatItHasInRedis() throws ConfigException {
        assertThat(new TestSentinel(MASTER).ask("COMMAND", "INFO", "shutdown"))
                .contains("[+admin, +noscript, +loading, +stale, +no_multi, +allow_busy]");
    }

    @Test
    void otherSentinelsAreKnownByTheirMessages() throws ConfigException {
        TestSentinel sentinel = new TestSentinel(MASTER);
        hello(sentinel, "127.0.0.2,26379," + ID + ",3,m,127.0.0.1,6379,0");
        assertThat(sentinel.log()).contains("+sentinel sentinel " + ID + " 127.0.0.2 26379 @ m 127.0.0.1 6379");

        hello(sentinel, "127.0.0.3,26379," + ID + ",3,m,127.0.0.1,6379,0");
        assertThat(sentinel.log())
                .contains("+sentinel-address-switch master m 127.0.0.1 6379 ip 127.0.0.3 port 26379 for " + ID);

        hello(sentinel, "127.0.0.3,26379," + OTHER + ",3,m,127.0.0.1,6379,0");
        assertThat(sentinel.log())
                .contains("+sentinel-invalid-addr sentinel " + ID + " 127.0.0.3 26379 @ m 127.0.0.1 6379");
        assertThat(sentinel.file)
                .contains("known-sentinel m 127.0.0.3 26379 " + OTHER, "current-epoch 3")
                .doesNotContain(ID);
    }

    @Test
    void aNewerAddressOfTheMasterIsTakenOver() throws ConfigException {
        TestSentinel sentinel = new TestSentinel(MASTER);
        hello(sentinel, "127.0.0.2,26379," + ID + ",3,m,127.0.0.9,6380,3");
        assertThat(sentinel.log())
                .containsSubsequence(
                        "+config-update-from sentinel " + ID + " 127.0.0.2 26379 @ m 127.0.0.1 6379",
                        "+switch-master m 127.0.0.1 6379 127.0.0.9 6380",
                        "+slave slave 127.0.0.1:6379 127.0.0.1 6379 @ m 127.0.0.9 6380");
        hello(sentinel, "127.0.0.2,26379," + ID + ",3,m,127.0.0.1,6379,2");
        assertThat(sentinel.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "m")).isEqualTo("*[$127.0.0.9, $6380]");
        assertThat(sentinel.file)
                .contains("sentinel monitor m 127.0.0.9 6380 2", "sentinel known-replica m 127.0.0.1 6379");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''",
                "x",
                ",,,,,,,",
                "127.0.0.2,26379,id,0,m,127.0.0.1,6379",
                "127.0.0.2,99999,id,0,m,127.0.0.1,6379,0",
                "nohost,26379,id,0,m,127.0.0.1,6379,0",
                "127.0.0.2,26379,id,x,m,127.0.0.1,6379,0",
                "127.0.0.2,26379,id,0,other,127.0.0.1,6379,0"
            })
    void malformedMessagesAreIgnored(String message) throws ConfigException {
        TestSentinel sentinel = new TestSentinel(MASTER);
        hello(sentinel, message);
        assertThat(sentinel.ask("SENTINEL", "SENTINELS", "m")).isEqualTo("*[]");
    }

    @Test
    void aMasterOfAnyNameIsReadBackFromTheFile() throws ConfigException {
        TestSentinel sentinel = new TestSentinel("");
        String name = "my \"master\" # 1";
        assertThat(sentinel.ask("SENTINEL", "MONITOR", name, "127.0.0.1", "6379", "1"))
                .isEqualTo("+OK");
        assertThat(sentinel.ask("SENTINEL", "SET", name, "auth-pass", "a b'")).isEqualTo("+OK");
        assertThat(new TestSentinel(sentinel.file).ask("ROLE")).isEqualTo("*[$sentinel, *[$" + name + "]]");
    }

    @Test
    void afterAPauseNothingIsDecidedForHalfAMinute() throws ConfigException {
        TestSentinel sentinel = new TestSentinel(MASTER + "sentinel down-after-milliseconds m 1000\n");
        sentinel.nowMicros += 3_000_000;
        sentinel.pass(29_900);
        assertThat(sentinel.log()).contains("+tilt #tilt mode entered").noneMatch(line -> line.startsWith("+sdown"));
        sentinel.pass(300);
        assertThat(sentinel.log()).containsSubsequence("-tilt #tilt mode exited", "+sdown master m 127.0.0.1 6379");
    }

    @Test
    void aScriptThatAsksForItIsRunAgainLater() throws ConfigException {
        TestSentinel sentinel = new TestSentinel(
                MASTER + "sentinel down-after-milliseconds m 1000\nsentinel notification-script m /bin/x\n");
        sentinel.endScripts = false;
        sentinel.pass(1_300);
        Effect.RunScript script = lastScript(sentinel);
        assertThat(script.command()).containsExactly("/bin/x", "+sdown", "master m 127.0.0.1 6379");
        sentinel.step(new Input.ScriptStarted(script.script(), 77));
        assertThat(sentinel.ask("SENTINEL", "PENDING-SCRIPTS")).contains("$running, $pid, $77", "$retry-num, $1");

        sentinel.step(new Input.ScriptEnded(script.script(), 1));
        sentinel.effects.clear();
        sentinel.pass(29_000);
        assertThat(sentinel.effects).noneMatch(Effect.RunScript.class::isInstance);
        sentinel.pass(2_000);
        assertThat(lastScript(sentinel)).isEqualTo(script);

        sentinel.step(new Input.ScriptEnded(script.script(), 3));
        assertThat(sentinel.log()).contains("-script-error /bin/x 0 3");
        assertThat(sentinel.ask("SENTINEL", "PENDING-SCRIPTS")).isEqualTo("*[]");
    }

    @Test
    void aScriptThatRunsForTooLongIsEnded() throws ConfigException {
        TestSentinel sentinel = new TestSentinel(
                MASTER + "sentinel down-after-milliseconds m 1000\nsentinel notification-script m /bin/x\n");
        sentinel.endScripts = false;
        sentinel.pass(1_300);
        Effect.RunScript script = lastScript(sentinel);
        sentinel.step(new Input.ScriptStarted(script.script(), 77));
        sentinel.pass(60_200);
        assertThat(sentinel.log()).contains("-script-timeout /bin/x 77");
        assertThat(sentinel.effects).contains(new Effect.KillScript(script.script()));
    }

    private static Effect.RunScript lastScript(TestSentinel sentinel) {
        return sentinel.effects.stream()
                .filter(Effect.RunScript.class::isInstance)
                .map(Effect.RunScript.class::cast)
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sentinel nosuch m 1 | Unrecognized sentinel configuration statement.",
                "sentinel monitor m 127.0.0.1 6379 0 | Quorum must be 1 or greater.",
                "sentinel monitor m nohost 6379 1 | Can't resolve instance hostname.",
                "sentinel down-after-milliseconds other 1 | No such master with specified name.",
                "sentinel myid 1 | Malformed Sentinel id in myid option.",
                "sentinel notification-script m /nosuch | Notification script seems non existing or non executable"
            })
    void aWrongLineIsNamed(String line, String problem) {
        boolean isMonitor = line.contains("monitor");
        assertThatThrownBy(() -> new TestSentinel("port 1\n" + (isMonitor ? "" : MASTER) + line))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("at line " + (isMonitor ? 2 : 3) + "\n>>> '" + line + "'\n" + problem);
    }

    @Test
    void aWrongLineDoesNotShowItsPassword() {
        assertThatThrownBy(() -> new TestSentinel("sentinel auth-pass m hush"))
                .hasMessageContaining("No such master with specified name.")
                .message()
                .doesNotContain("hush");
    }

    @Test
    void repliesThatAreNoneEndTheConnectionOnly() throws ConfigException {
        TestSentinel sentinel = new TestSentinel(MASTER);
        sentinel.pass(1_100);
        long link = sentinel.effects.stream()
                .filter(Effect.OpenPeerLink.class::isInstance)
                .map(effect -> ((Effect.OpenPeerLink) effect).link())
                .findFirst()
                .orElseThrow();
        sentinel.step(new Input.PeerLinkConnected(link, "127.0.0.1"));
        sentinel.step(new Input.PeerLinkReceived(link, "HTTP/1.1 400\r\n\r\n".getBytes(StandardCharsets.US_ASCII)));
        assertThat(sentinel.effects).contains(new Effect.ClosePeerLink(link));
    }
}
