package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.clusterarium.model.migration.Position;
import org.clusterarium.model.migration.StreamHead;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpoolTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommandThatABrokenConnectionHasCutIsReadWhole(boolean isNewProcess, @TempDir Path streams)
            throws IOException {
        Spool spool = Spool.create(streams.resolve("1"), new StreamHead("id", 0, SlotSet.ALL, 0));
        append(spool, "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$5\r\nva");
        spool = isNewProcess ? Spool.open(spool.folder()).orElseThrow() : spool;

        append(spool, "lue\r\n");

        assertThat(new Spool.SpoolReader(spool, Position.START).next())
                .extracting(set -> set.text(2))
                .isEqualTo("value");
    }

    private static void append(Spool spool, String text) throws IOException {
        spool.append(text.getBytes(StandardCharsets.US_ASCII), text.length());
        spool.disconnected();
    }
}
