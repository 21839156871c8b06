package org.clusterarium.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class MainTest {
    private static final OutputStream FULL = new OutputStream() {
        @Override
        public void write(int value) throws IOException {
            throw new IOException("No space left on device");
        }
    };

    @Test
    void aResultThatCannotBeWrittenIsAFailure() {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(said, true, StandardCharsets.UTF_8);
        PrintStream out = new PrintStream(FULL, false, StandardCharsets.UTF_8);
        assertThat(Main.finalExitCode(0, out, err)).isZero();
        out.print("a result");
        assertThat(Main.finalExitCode(0, out, err)).isEqualTo(1);
        assertThat(Main.finalExitCode(2, out, err)).isEqualTo(2);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("could not be written");
    }
}
