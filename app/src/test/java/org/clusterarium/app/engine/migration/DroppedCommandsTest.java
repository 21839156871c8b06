package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.LyingProxy;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy answers OK to commands of a migration, and drops them. The migration says [OK] only if the change has happened all the same. */
@Tag("slow")
class DroppedCommandsTest {
    private static final String SWITCH = "migrate OLD NEW --switch --replace-target";

    private MigrationServers old;
    private MigrationServers young;
    private Commands commands;
    private UnaryOperator<String> repliesOfOld = UnaryOperator.identity();

    @BeforeEach
    void start(@TempDir Path folder) {
        commands = new Commands(folder);
        old = MigrationServers.single(TestServer.REDIS_7);
        young = MigrationServers.single(TestServer.REDIS_7);
        old.run("SET text a; SET other b; RPUSH list a b");
        old.ask("FUNCTION", "LOAD", "#!lua name=library\nredis.register_function('one', function() return 1 end)");
        young.run("SET stale a");
    }

    @AfterEach
    void end() throws Exception {
        for (MigrationServers side : new MigrationServers[] {old, young}) {
            if (side != null) {
                side.close();
            }
        }
    }

    /** Each command but the last must end with [OK]. */
    private void runDropping(String dropped, String... lines) throws Exception {
        try (LyingProxy proxy = new LyingProxy(dropped)) {
            String from = address(proxy.before(old.seed(), repliesOfOld));
            String to = address(proxy.before(young.seed(), UnaryOperator.identity()));
            for (int i = 0; i < lines.length; i++) {
                if (i > 0) {
                    assertThat(commands.said()).contains("[OK]");
                }
                commands.execute((lines[i].replace("OLD", from).replace("NEW", to) + " --yes").split(" "));
            }
            assertThat(proxy.dropped()).as(commands.said()).isPositive();
        }
    }

    /** A map of addresses does not apply to the server that the command names. */
    private static String address(String addressMap) {
        return addressMap.substring(addressMap.lastIndexOf('=') + 1);
    }

    /** The first look at the source's statistics comes after the comparison, just before the pause. */
    private void writeBeforeThePause(String lines) {
        AtomicBoolean isWritten = new AtomicBoolean();
        repliesOfOld = reply -> {
            if (reply.contains("cmdstat_") && !isWritten.getAndSet(true)) {
                old.run(lines);
            }
            return reply;
        };
    }

    @ParameterizedTest
    @CsvSource({
        "SET|RESTORE, still differs",
        "UNLINK, still differs",
        "HSET, still change",
        "HSET \\S+ switch, has confirmed HSET",
        "FUNCTION LOAD, has confirmed FUNCTION LOAD",
        "ACL SETUSER clusterarium-migration:, has confirmed ACL SETUSER",
        "ACL SETUSER default -@write, has confirmed ACL SETUSER"
    })
    void theSwitchFailsAndTheSourceTakesWrites(String dropped, String reason) throws Exception {
        runDropping(dropped, SWITCH);

        assertThat(commands.said()).doesNotContain("[OK]");
        assertThat(commands.err()).contains(reason);
        old.run("SET later a");
    }

    @ParameterizedTest
    @CsvSource({"CLIENT PAUSE", "CLIENT KILL", "CLIENT UNPAUSE"})
    void theSwitchIsNotVerified(String dropped) throws Exception {
        runDropping(dropped, SWITCH);

        assertThat(commands.said()).doesNotContain("[OK]").contains("Done, not verified", "has confirmed " + dropped);
        assertThat(young.content()).isEqualTo(old.content());
    }

    @Test
    void positionKeysThatStayAreNoticed() throws Exception {
        runDropping("UNLINK clusterarium:migration", SWITCH);

        assertThat(commands.said()).doesNotContain("[OK]").contains("has confirmed UNLINK");
    }

    @Test
    void theComparisonRepairsWhatTheCopyHasLost() throws Exception {
        runDropping("SET", SWITCH);

        assertThat(commands.said()).contains("Key text of database 0 was missing", "[OK]");
        assertThat(young.content()).hasSize(3).isEqualTo(old.content());
    }

    @Test
    void aWriteThatIsLostAfterTheComparisonIsRepairedBeforeTheSwitch() throws Exception {
        writeBeforeThePause("APPEND text b");
        runDropping("APPEND", SWITCH);

        assertThat(commands.said()).contains("All keys are compared again", "[OK]");
        assertThat(MigrationServers.words(young.ask("GET", "text"))).isEqualTo("ab");
    }

    @ParameterizedTest
    @CsvSource({
        "ACL SETUSER default \\+@all, migrate NEW OLD --resume --switch, has confirmed ACL SETUSER",
        "ACL SETUSER default \\+@all, migrate OLD NEW --finish --reopen, has confirmed ACL SETUSER",
        "ACL DELUSER clusterarium-migration:, migrate OLD NEW --finish --reopen, still has clusterarium-migration:default",
        "ACL DELUSER clusterarium-migration$, migrate NEW OLD --resume --switch, still has clusterarium-migration."
    })
    void writesAfterASwitchAreCheckedToo(String dropped, String line, String reason) throws Exception {
        runDropping(dropped, SWITCH, line);

        assertThat(commands.said()).doesNotContain("[OK]").contains(reason);
    }
}
