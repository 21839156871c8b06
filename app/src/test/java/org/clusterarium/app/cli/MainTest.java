package org.clusterarium.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.clusterarium.app.launch.Console;
import org.junit.jupiter.api.Test;

class MainTest {
    private static final OutputStream FULL = new OutputStream() {
        @Override
        public void write(int value) throws IOException {
            throw new IOException("No space left on device");
        }
    };

    @Test
    void anArgumentThatTheLocaleHasDamagedIsRefusedWithThatCause() {
        StringWriter said = new StringWriter();
        Console console = new Console(new PrintWriter(said, true), new PrintWriter(said, true), false);
        assertThat(Main.areDecoded(new String[] {"key", "用户:1"}, console)).isTrue();
        assertThat(Main.areDecoded(new String[] {"key", "\ufffd\ufffd:1"}, console))
                .isFalse();
        assertThat(said.toString()).contains("locale", "UTF-8");
    }

    @Test
    void aLeadingJsonOptionDoesNotBecomeAnArgumentOfTheServersCommand() {
        assertThat(Main.withJsonAfterCommand("--json", "cluster", "call", "a:1", "DEL", "x"))
                .containsExactly("cluster", "call", "--json", "a:1", "DEL", "x");
        assertThat(Main.withJsonAfterCommand("--json", "watch", "--for", "1"))
                .containsExactly("watch", "--json", "--for", "1");
    }

    @Test
    void aResultThatCannotBeWrittenIsAFailure() {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(said, true, StandardCharsets.UTF_8);
        PrintStream out = new PrintStream(FULL, false, StandardCharsets.UTF_8);
        assertThat(Main.finalExitCode(0, out, err)).isZero();
        out.print("a result");
        assertThat(Main.finalExitCode(0, out, err)).isEqualTo(1);
        assertThat(Main.finalExitCode(5, out, err)).isEqualTo(1);
        assertThat(Main.finalExitCode(2, out, err)).isEqualTo(2);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("could not be written");
    }
}
