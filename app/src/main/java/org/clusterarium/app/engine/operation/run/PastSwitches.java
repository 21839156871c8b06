package org.clusterarium.app.engine.operation.run;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.model.history.Change;
import org.clusterarium.model.migration.SwitchRecord;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.NodeId;
import org.slf4j.LoggerFactory;

/** Keeps when migrations have switched, for the history. The files of a migration are deleted when it is finished, so these lie beside the journals. */
public final class PastSwitches {
    private static final String FOLDER = "switches";
    private static final RecordFile<SwitchRecord> FORMAT =
            new RecordFile<>("Switch", SwitchRecord.class, TextLimits.of(InputLimit.PLAN_LINES));

    private PastSwitches() {}

    /** Saves a switch. A failure is only logged, because the switch itself has succeeded. */
    public static void save(Path journals, SwitchRecord one) {
        StringBuilder text = new StringBuilder();
        try {
            FORMAT.write(one, text);
            AtomicFile.write(
                    OwnerOnly.folder(journals.resolve(FOLDER)).resolve(Long.toString(one.fromMicros())),
                    text.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(PastSwitches.class)
                    .warn("The history will lack the switch {}: {}", one.route(), e.toString());
        }
    }

    /** Returns all switches in which one of these nodes took part. Unreadable files are left out. */
    static List<Change.Operated> find(Path journals, Set<NodeId> nodes) throws IOException {
        Path folder = journals.resolve(FOLDER);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted()
                    .flatMap(file -> read(file).stream())
                    .filter(one -> !Collections.disjoint(one.nodes(), nodes))
                    .map(one -> new Change.Operated(
                            one.fromMicros(), one.toMicros(), Plan.PlanKind.MIGRATION, true, one.route(), 0))
                    .toList();
        }
    }

    private static Optional<SwitchRecord> read(Path file) {
        try {
            return Optional.of(FORMAT.read(new StringReader(Files.readString(file))));
        } catch (IOException | MalformedTextException unreadable) {
            return Optional.empty();
        }
    }
}
