package org.clusterarium.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.operation.OperationJournal;
import org.clusterarium.model.recording.RecordingCodec;
import org.clusterarium.model.text.EarlierFormats;
import org.clusterarium.model.text.RecordCodec;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.simulator.twin.Scenario;
import org.junit.jupiter.api.Test;

/**
 * Lists all records that files can hold, because the samples of {@link FilesOfVersion1Test} have only a few kinds. Plans and journals name their fields, and get a
 * new version when those change. The other files hold the components of a record by position: mark a new component there as {@code Added}, {@code SinceFormat2} or {@code Unsaved}.
 */
class SavedRecordsTest {
    private static final Path OF_VERSION_1 = Path.of("src/test/resources/version-1.0.0/records.txt");

    private final Set<Class<?>> visited = new HashSet<>();
    private final Set<String> layouts = new TreeSet<>();
    private boolean hasNames;

    @Test
    void everyRecordAndConstantOfVersion1KeepsItsLayout() throws IOException {
        Stream.of(Incident.class, RecordingCodec.Saved.class, Scenario.class).forEach(this::describe);

        // a release copies this list
        Files.write(Path.of("target/records.txt"), layouts);

        List<String> earlier = Files.readAllLines(OF_VERSION_1);
        assertThat(earlier)
                .isNotEmpty()
                .filteredOn(layout -> !layouts.contains(layout))
                .isEmpty();
    }

    @Test
    void plansAndJournalsChangeTheirFieldsOnlyWithTheirVersion() throws IOException {
        hasNames = true;
        Stream.of(OperationJournal.Header.class, OperationJournal.JournalEntry.class)
                .forEach(this::describe);
        String list = "plan-format-" + EarlierFormats.PRESENT + ".txt";
        Files.write(Path.of("target", list), layouts);

        List<String> promised = Files.readAllLines(Path.of("src/test/resources", list));

        String advice = """
                The fields or kinds in plans or journals have changed. If a release has written format %d, raise EarlierFormats.PRESENT and convert that \
                format there. Otherwise only give a new field its value for earlier files, in the templates of EarlierFormats. \
                Then copy app/target/%s to app/src/test/resources""".formatted(EarlierFormats.PRESENT, list);
        assertThat(layouts).as(advice).containsAll(promised);
        assertThat(layouts)
                .as(advice)
                .filteredOn(layout -> layout.endsWith(")"))
                .isSubsetOf(promised);
    }

    /** Returns the name of a type, and notes the layouts of all types in it. */
    private String describe(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments())
                    .map(this::describe)
                    .collect(Collectors.joining(", ", describe(generic.getRawType()) + "<", ">"));
        }
        Class<?> named = (Class<?>) type;
        if (visited.add(named)) {
            note(named);
        }
        return named.getSimpleName();
    }

    private void note(Class<?> type) {
        String name = type.getSimpleName();
        if (!WireNames.constants(type).isEmpty()) {
            WireNames.constants(type).keySet().forEach(word -> layouts.add(name + " " + word));
        } else if (type.isSealed()) {
            WireNames.kinds(type).forEach((word, kind) -> layouts.add(name + " " + word + components(kind)));
        } else if (type.isRecord()) {
            layouts.add(name + components(type));
        }
    }

    private String components(Class<?> record) {
        return Stream.of(record.getRecordComponents())
                .filter(component -> !component.isAnnotationPresent(RecordCodec.Unsaved.class))
                .filter(component -> !component.isAnnotationPresent(RecordCodec.SinceFormat2.class))
                .filter(component -> hasNames || !component.isAnnotationPresent(RecordCodec.Added.class))
                .map(component -> describe(component.getGenericType()) + (hasNames ? " " + component.getName() : ""))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
