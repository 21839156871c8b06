package org.clusterarium.simulator.twin;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;

/** Writes and reads scenarios as text, to be saved and shared: in several lines, or in one line with semicolons as separators. */
public final class ScenarioText {
    private static final String NAME = "Simulation";
    /** Format 2 has power cuts, spared writes, and the quorum of a new lab. */
    private static final RecordFile<Scenario> FILE =
            new RecordFile<>(NAME, Scenario.class, TextLimits.withNumberedNodes(InputLimit.SIMULATION_LINES), 2);

    private ScenarioText() {}

    /** Writes a scenario in several lines. */
    public static String write(Scenario scenario) {
        StringBuilder text = new StringBuilder();
        try {
            FILE.write(scenario, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // a semicolon can only be in a name or a command, where an escape is read as well
        return text.toString().replace(";", "%3b");
    }

    /** Writes a scenario in one line, which {@link #read} takes as well. */
    public static String line(Scenario scenario) {
        return write(scenario).strip().replace('\n', ';');
    }

    /**
     * Reads a text of either form.
     *
     * @throws MalformedTextException naming the line that cannot be read
     */
    public static Scenario read(String text) {
        try {
            Scenario scenario = FILE.read(new StringReader(text.strip().replace(';', '\n') + "\n"));
            if (scenario.stage() instanceof Scenario.ClusterCopy copied) {
                copied.twin().checkSize();
            }
            return scenario;
        } catch (IllegalArgumentException e) {
            throw new MalformedTextException(NAME, 2, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
