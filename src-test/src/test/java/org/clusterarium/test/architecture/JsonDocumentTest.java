package org.clusterarium.test.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.investigate.ClientList;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.model.investigate.HotKeys;
import org.clusterarium.model.investigate.LatencyComparison;
import org.clusterarium.model.investigate.SlowLog;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.keyspace.Lifetime;
import org.clusterarium.model.keyspace.SizeClass;
import org.clusterarium.model.operation.OperationState.OperationPhase;
import org.clusterarium.model.operation.Recovery.StepAdvice;
import org.clusterarium.model.operation.Remedy;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.FailoverOutlook;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.invariant.Invariant;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;

/** {@code docs/json.md} tells every field that the program writes, and every name that a field can have. */
class JsonDocumentTest {
    private static final Path ROOT = Repository.root();
    private static final Path DOCUMENT = ROOT.resolve("docs/json.md");
    private static final String GENERATED =
            "<!-- From here on the page is written from the program: see JsonDocumentTest. -->\n";
    private static final String SOURCES = "app/src/main/java/org/clusterarium/app/";

    /** Which class writes what a section tells. */
    private static final Map<String, String> WRITERS = Map.ofEntries(
            Map.entry("No result", "launch/Console"),
            Map.entry("cluster info and cluster check", "cli/cluster/CheckCommand"),
            Map.entry("Health", "cli/base/HealthReport"),
            Map.entry("cluster call", "cli/cluster/CallCommand"),
            Map.entry("cluster slowlog, hotkeys, clients, config and latency", "cli/base/TableReport"),
            Map.entry("cluster key", "cli/keys/KeyCommand"),
            Map.entry("cluster edit-key", "cli/keys/EditKeyCommand"),
            Map.entry("cluster set-timeout", "cli/cluster/SetTimeoutCommand"),
            Map.entry("cluster setup", "cli/cluster/SetupCommand"),
            Map.entry("Plans", "cli/operation/PlanReport"),
            Map.entry("Operations", "cli/operation/OperationReport"),
            Map.entry("cluster resume without an operation", "cli/operation/RecoveryReport"),
            Map.entry("sentinel info and sentinel check", "cli/sentinel/SentinelStatus"),
            Map.entry("keys report", "engine/keys/ReportDocument"),
            Map.entry("incident list, incident show and notifications", "collector/IncidentDocument"),
            Map.entry("migrate", "cli/migrate/MigrateJob"),
            Map.entry("incident read", "cli/incident/ReadLogsCommand"),
            Map.entry("lab run", "cli/lab/LabRunCommand"),
            Map.entry("lab test", "cli/lab/LabTestReport"),
            Map.entry("lab demo", "window/DemoJob"),
            Map.entry("sim run", "cli/sim/SimRunCommand"),
            Map.entry("sim forecast", "cli/sim/ForecastCommand"),
            Map.entry("sim replay", "cli/sim/SimulationCommand"));

    private static final Pattern DOCUMENT_RECORD = Pattern.compile("record \\w*Document\\(");
    /** Records that are written as one text. */
    private static final Set<Class<?>> TEXTS = Set.of(NodeId.class, NodeAddress.class, SlotSet.class);

    private static final Pattern TOLD = Pattern.compile("(?m)^\\| `([^`]+)` \\|");

    @Test
    void everyFieldIsDocumented() throws IOException, ClassNotFoundException {
        for (String section : Files.readString(DOCUMENT).split(GENERATED)[0].split("(?m)^## ")) {
            String heading = section.lines().findFirst().orElse("");
            if (WRITERS.containsKey(heading)) {
                assertThat(fieldsIn(section)).as(heading).isEqualTo(fieldsOf(WRITERS.get(heading)));
            }
        }
    }

    @Test
    void everyWriterHasItsSection() throws IOException {
        List<String> writers = SourceRules.javaFiles(ROOT.resolve(SOURCES)).stream()
                .filter(file -> DOCUMENT_RECORD.matcher(read(file)).find())
                .map(file -> ROOT.resolve(SOURCES).relativize(file).toString())
                .map(name -> name.replace(File.separatorChar, '/').replace(".java", ""))
                .toList();

        assertThat(writers).containsExactlyInAnyOrderElementsOf(WRITERS.values());
        assertThat(Files.readString(DOCUMENT).lines())
                .containsAll(WRITERS.keySet().stream()
                        .map(heading -> "## " + heading)
                        .toList());
    }

    @Test
    void everyColumnIsDocumented() throws IOException {
        String columns = Files.readString(DOCUMENT).split("\n## Columns\n")[1].split("\n## ")[0];
        assertThat(Stream.of(
                                SlowLog.BY_TIME,
                                SlowLog.BY_COMMAND,
                                ClientList.EACH,
                                ClientList.BY_ADDRESS,
                                ConfigurationComparison.COLUMNS,
                                LatencyComparison.COLUMNS,
                                KeySearch.COLUMNS,
                                HotKeys.Method.HOTKEYS.columns(),
                                HotKeys.Method.TRACKED.columns(),
                                HotKeys.Method.FREQUENCY.columns(),
                                HotKeys.Method.MONITOR.columns())
                        .flatMap(List::stream)
                        .map(Table.Column::name))
                .containsOnly(fieldsIn(columns).toArray(String[]::new));
    }

    /** A name that would go or change would break somebody's script; new ones are welcome. */
    @Test
    void everyNameIsDocumented() throws IOException {
        String written = Files.readString(DOCUMENT);
        String right = written.substring(0, written.indexOf(GENERATED)) + GENERATED + names();
        Path file = ROOT.resolve("src-test/target/json.md");
        Files.writeString(file, right);

        assertThat(written).describedAs("the right text is in " + file).isEqualTo(right);
    }

    private static Set<String> fieldsIn(String section) {
        Set<String> fields = new TreeSet<>();
        Matcher told = TOLD.matcher(section);
        while (told.find()) {
            fields.addAll(Arrays.asList(told.group(1).replace("[]", "").split("\\.")));
        }
        fields.remove("");
        return fields;
    }

    /** Of the records in that class whose names end with Document. */
    private static Set<String> fieldsOf(String writer) throws ClassNotFoundException {
        Set<String> fields = new TreeSet<>();
        Stream.of(Class.forName("org.clusterarium.app." + writer.replace('/', '.'))
                        .getNestMembers())
                .filter(type -> type.isRecord() && type.getName().endsWith("Document"))
                .forEach(type -> addFields(type, fields));
        if (writer.equals("cli/cluster/CheckCommand")) {
            Stream.of(Class.forName("org.clusterarium.app.cli.base.HealthReport$SlotDetails")
                            .getPermittedSubclasses())
                    .forEach(type -> addFields(type, fields));
        }
        return fields;
    }

    private static void addFields(Type type, Set<String> fields) {
        if (type instanceof ParameterizedType container && container.getRawType() != Map.class) {
            addFields(container.getActualTypeArguments()[0], fields);
        } else if (type instanceof Class<?> kind && kind.isRecord() && !TEXTS.contains(kind)) {
            for (RecordComponent field : kind.getRecordComponents()) {
                if (Stream.of(field.getAccessor().getAnnotations())
                        .noneMatch(one -> one.toString().contains("JsonUnwrapped"))) {
                    fields.add(field.getName());
                }
                // the health of a check has a section of its own
                if (!field.getType().getName().endsWith("HealthReport$Document")) {
                    addFields(field.getGenericType(), fields);
                }
            }
        }
    }

    private static String names() throws IOException {
        return "\n# Names\n"
                + kinds("Findings", Finding.class, "words/Finding", "%s.what")
                + kinds("Steps", PlanStep.class, "words/Plan", "step.%s")
                + kinds("Risks", Risk.class, "words/Plan", "risk.%s")
                + list("Invariants", WireNames.kinds(Invariant.class).keySet().stream())
                + words("Shape", Shape.class)
                + words("Hindrance", FailoverOutlook.Obstacle.class)
                + words("Fitness", ReplicaFitness.class)
                + words("State", HealthState.class)
                + words("Severity", Finding.Severity.class)
                + words("Troubles", TroubleKind.class)
                + words("Plans", PlanKind.class)
                + words("Level", Risk.Level.class)
                + words("Phase", OperationPhase.class)
                + words("Remedy", Remedy.class)
                + words("Verdict", StepAdvice.Verdict.class)
                + words("Key types", KeyType.class)
                + words("Key sizes", SizeClass.class)
                + words("Lifetimes", Lifetime.class);
    }

    private static String list(String heading, Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(Collectors.joining("; ", "\n## " + heading + "\n\n", "\n"));
    }

    private static String words(String heading, Class<? extends Enum<?>> type) {
        return list(heading, Arrays.stream(type.getEnumConstants()).map(Enum::name));
    }

    /** Lists the names of the kinds, and checks that each has a sentence. */
    private static String kinds(String heading, Class<?> type, String bundle, String key) throws IOException {
        Properties texts = new Properties();
        try (var reader = Files.newBufferedReader(
                ROOT.resolve("views/src/main/resources/org/clusterarium/views/" + bundle + ".properties"))) {
            texts.load(reader);
        }
        Set<String> names = WireNames.kinds(type).keySet();
        for (String name : names) {
            String wanted = key.formatted(name);
            assertThat(texts.stringPropertyNames())
                    .as(bundle + ".properties has " + wanted)
                    .anyMatch(found -> found.equals(wanted) || found.startsWith(wanted + "."));
        }
        return list(heading, names.stream());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
