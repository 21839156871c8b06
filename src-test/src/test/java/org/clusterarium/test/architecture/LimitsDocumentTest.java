package org.clusterarium.test.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;

class LimitsDocumentTest {
    @Test
    void theTableHasEveryLimitAndNoOther() throws IOException {
        assertThat(Files.readAllLines(Repository.root().resolve("docs/limits.md")).stream()
                        .filter(line -> line.startsWith("| "))
                        .skip(1))
                .containsExactlyElementsOf(Stream.of(InputLimit.values())
                        .map(limit -> "| " + limit.subject() + " | " + limit.amount() + " |")
                        .toList());
    }
}
