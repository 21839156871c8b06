package org.clusterarium.model.lesson;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.lesson.Experiment.Do;
import org.clusterarium.model.lesson.Experiment.Step;
import org.clusterarium.model.text.WireNames;

/** Parses and formats faults as experiment lines. Each kind of fault declares its syntax in its {@link Fault.Line}. */
public final class FaultLines {
    private static final List<FaultLine> ALL = WireNames.kinds(Fault.class).values().stream()
            .flatMap(kind -> FaultLine.of(kind).stream())
            .toList();

    private FaultLines() {}

    /** The first words that lines can have. */
    static Stream<String> verbs() {
        return ALL.stream().map(FaultLine::verb).distinct();
    }

    /** The fault of one node whose line begins with this word. */
    static Optional<Class<? extends Fault.OfNode>> ofNode(String verb) {
        return ALL.stream()
                .filter(line -> line.isOfNode() && line.verb().equals(verb))
                .findFirst()
                .map(line -> line.kind().asSubclass(Fault.OfNode.class));
    }

    static String verb(Fault fault) {
        return FaultLine.of(fault.getClass()).getFirst().verb();
    }

    /**
     * Reads the words of a line.
     *
     * @param number of the line, for error messages
     * @throws ExperimentProblem naming the valid syntax
     * @throws IllegalArgumentException naming a value that is out of range
     */
    static Step read(List<String> words, int number) {
        return ALL.stream()
                .flatMap(line -> line.read(words).stream())
                .findFirst()
                .orElseThrow(() -> help(words.getFirst(), number));
    }

    private static ExperimentProblem help(String verb, int number) {
        List<FaultLine> lines =
                ALL.stream().filter(line -> line.verb().equals(verb)).toList();
        Mistake mistake = lines.stream()
                .flatMap(line -> line.unit().stream())
                .findFirst()
                .map(unit -> unit == TimeUnit.SECONDS ? Mistake.SYNTAX_IN_SECONDS : Mistake.SYNTAX_IN_MILLIS)
                .orElse(Mistake.SYNTAX);
        return new ExperimentProblem(
                number,
                mistake,
                lines.stream().map(line -> "'" + line.example() + "'").collect(Collectors.joining(", ")));
    }

    /** Returns the shortest line that describes a fault completely. Not for faults of a single node. */
    public static String write(Fault fault) {
        List<FaultLine> lines = FaultLine.of(fault.getClass());
        return lines.stream()
                .filter(line -> line.read(FaultLine.words(line.write(fault))).equals(Optional.of(new Do(fault))))
                .findFirst()
                .orElse(lines.getLast())
                .write(fault);
    }

    /** The line of a fault of one node, which is named by its host and number. */
    public static String write(Fault.OfNode fault, String host, int number) {
        return verb(fault) + " " + host + " node " + number;
    }

    /** Returns the fault lines that are possible in this kind of lab: first for each host, then those that name no host. */
    static List<String> examples(List<String> hosts, DeploymentKind kind) {
        List<FaultLine> possible = ALL.stream()
                .filter(line -> !line.isOfNode())
                .filter(line -> line.usual(FaultLine.ANY_HOST).isPossibleIn(kind))
                .toList();
        return Stream.concat(
                        hosts.stream()
                                .flatMap(host -> possible.stream()
                                        .filter(FaultLine::isOfHost)
                                        .map(line -> line.on(host))),
                        possible.stream().filter(line -> !line.isOfHost()).map(FaultLine::example))
                .toList();
    }

    /**
     * Returns every fault that can be injected into one host, with default values. Faults that only heal others are left out.
     *
     * @param isAlive whether any process on the host still runs
     */
    public static List<Fault> usual(String host, boolean isAlive) {
        ProcessState state = isAlive ? ProcessState.RUNNING : ProcessState.KILLED;
        List<Fault> all = ALL.stream()
                .filter(line -> line.isUsual() && line.isOfHost())
                .map(line -> line.usual(host))
                .toList();
        Set<Fault> healing =
                all.stream().flatMap(fault -> fault.healedBy().stream()).collect(Collectors.toSet());
        return all.stream()
                .filter(fault -> !healing.contains(fault))
                .filter(fault -> fault instanceof Fault.OfProcesses processes
                        ? processes.change().appliesTo(state)
                        : isAlive)
                .toList();
    }
}
