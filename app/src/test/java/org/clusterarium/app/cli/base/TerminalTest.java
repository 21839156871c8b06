package org.clusterarium.app.cli.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Map;
import org.clusterarium.model.text.OperatingSystem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalTest {
    @ParameterizedTest
    @CsvSource({
        "IBM437, false, IBM437, 2-20 min é \\xe4\\xb8\\xad",
        "windows-1252, false, windows-1252, 2–20 min é \\xe4\\xb8\\xad",
        "GB18030, false, GB18030, 2–20 min é 中",
        "IBM437, true, UTF-8, 2–20 min é 中",
        "US-ASCII, false, UTF-8, 2–20 min é 中"
    })
    void textIsInTheCharsetOfTheConsoleAndJsonInUtf8(Charset console, boolean json, Charset written, String shown) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Terminal.writer(new PrintStream(bytes, false, console), json).printf("2–20 min é 中");
        assertThat(bytes.toString(written)).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource({
        "LINUX, TERM, xterm, true",
        "LINUX, TERM, dumb, false",
        "LINUX, WT_SESSION, 1, false",
        "MACOS, TERM, xterm-256color, true",
        "WINDOWS, WT_SESSION, 1, true",
        "WINDOWS, TERM, xterm, true",
        "WINDOWS, PROMPT, $P$G, false"
    })
    void coloursNeedATerminalThatKnowsThem(OperatingSystem system, String variable, String value, boolean allowed) {
        assertThat(Terminal.allowsColours(system, Map.of(variable, value))).isEqualTo(allowed);
        assertThat(Terminal.allowsColours(system, Map.of(variable, value, "NO_COLOR", "1")))
                .isFalse();
    }
}
