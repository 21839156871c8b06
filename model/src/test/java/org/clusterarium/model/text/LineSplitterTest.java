package org.clusterarium.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.clusterarium.model.text.LineSplitter.Found;
import org.junit.jupiter.api.Test;

class LineSplitterTest {
    private static final int LIMIT = 700;

    @Test
    void linesAreThoseOfTheJdkAndLongOnesAreOnlyReported() throws IOException {
        List<String> parts =
                List.of("\n", "\r", "\r\n", "a", "\0", "b".repeat(511), "c".repeat(LIMIT), "d".repeat(3_000));
        for (int seed = 0; seed < 2_000; seed++) {
            StringBuilder text = new StringBuilder();
            new SplittableRandom(seed).ints(seed % 20, 0, parts.size()).forEach(part -> text.append(parts.get(part)));

            LineSplitter splitter = new LineSplitter(new StringReader(text.toString()), LIMIT);
            List<String> lines = new ArrayList<>();
            for (Found found = splitter.next(); found != Found.END; found = splitter.next()) {
                lines.add(found == Found.LONG_LINE ? "long" : splitter.line());
            }

            assertThat(lines)
                    .as("seed %d", seed)
                    .isEqualTo(text.toString()
                            .lines()
                            .map(line -> line.length() > LIMIT ? "long" : line)
                            .toList());
        }
    }
}
