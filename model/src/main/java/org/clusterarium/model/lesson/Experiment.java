package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.lesson.Experiment.Step;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.topology.SlotSet;

/**
 * What is done to a lab, and what is waited for, line by line:
 *
 * <pre>
 * kill host02
 * until promoted
 * wait 2
 * boot host02
 * until healed
 * </pre>
 *
 * Empty lines and those that begin with {@code #} mean nothing. All other lines are described in {@code docs/lessons.md}.
 */
public record Experiment(List<Step> steps) {
    /** One line of an experiment. */
    public sealed interface Step {}

    public record Do(Fault fault) implements Step {}

    /**
     * Injects a fault into one node.
     *
     * @param number of the node on its host, from 1
     */
    public record DoToNode(Class<? extends Fault.OfNode> kind, String host, int number) implements Step {

        /** @throws IllegalArgumentException for a number below 1 */
        public DoToNode {
            if (number < 1) {
                throw new IllegalArgumentException("The first node of a host is 'node 1'");
            }
        }

        /**
         * The fault, for the node that is there now.
         *
         * @throws IllegalArgumentException if there is none
         */
        Fault fault(List<LabNode> nodes) {
            return NodeReferences.on(host, nodes).stream()
                    .skip(number - 1L)
                    .map(node -> Records.make(kind, List.of(node.id())))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("There is no node " + number + " on " + host));
        }
    }

    /**
     * Types a command, as a person does in a terminal.
     *
     * @param line such as {@code redis-cli -h {1.ip} -p {1.port} cluster info}; for the names of nodes see {@link NodeReferences}
     */
    public record Type(String line) implements Step {}

    /**
     * Injects a fault into the server or Sentinel of a placeholder.
     *
     * @param node such as {@code {s1}}
     */
    public record DoToPlaceholder(Class<? extends Fault.OfNode> kind, String node) implements Step {}

    /** Starts a further, empty server on a host, or a Sentinel that watches nothing yet. */
    public record Start(String host, boolean isSentinel) implements Step {
        public Start(String host) {
            this(host, false);
        }
    }

    /** Ends the server or Sentinel of a placeholder for good. */
    public record Remove(String node) implements Step {}

    /** Moves slots with their keys between the masters of two placeholders. */
    public record Migrate(SlotSet slots, String source, String target) implements Step {}

    public record Until(Condition condition) implements Step {}

    public record Wait(long micros) implements Step {}

    public Experiment {
        steps = List.copyOf(steps);
    }

    /** Whether the experiment injects a fault or waits for an outage, instead of only running commands. */
    public boolean disturbs() {
        return steps.stream()
                .anyMatch(step -> step instanceof Do
                        || step instanceof DoToNode
                        || step instanceof DoToPlaceholder
                        || step instanceof Until until && until.condition().concernsOutage());
    }

    /**
     * Reads an experiment.
     *
     * @param firstLine number of its first line in its file, for error messages
     * @throws ExperimentProblem if a line is invalid
     */
    public static Experiment read(String text, int firstLine) {
        List<Step> steps = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                steps.add(new StepReader(line, firstLine + i).step());
            }
        }
        return new Experiment(steps);
    }

    /** The hosts that the fault of a step names; empty for other steps. */
    public static List<String> hostsOf(Step step) {
        return switch (step) {
            case Do(Fault.Cut cut) -> cut.hosts();
            // the only text in a fault is the name of its host
            case Do(Fault fault) ->
                Records.parts(fault).stream()
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .toList();
            case DoToNode toNode -> List.of(toNode.host());

            default -> List.of();
        };
    }

    /** Reads one line of an experiment. */
    static final class StepReader {
        /** Programs that can be typed. */
        private static final List<String> PROGRAMS = List.of("redis-cli", "valkey-cli", "clusterarium");

        private final String line;
        private final int number;
        private final String verb;
        private final List<String> words;

        /** @param number of the line, for error messages */
        StepReader(String line, int number) {
            this.line = line;
            this.number = number;
            List<String> all = Arrays.asList(line.toLowerCase(Locale.ROOT).split("\\s+"));
            verb = all.getFirst();
            words = all.subList(1, all.size());
        }

        Step step() {
            if (PROGRAMS.contains(verb)) {
                return new Experiment.Type(line);
            }
            return switch (verb) {
                case "start" ->
                    words.size() == 2 && words.getFirst().equals("sentinel")
                            ? new Experiment.Start(words.getLast(), true)
                            : new Experiment.Start(onlyArgument());
                case "remove" -> new Experiment.Remove(placeholder(onlyArgument(), "'remove {4}', 'remove {s1}'"));
                case "migrate" -> migration();
                case "wait" -> new Experiment.Wait(TimeUnit.SECONDS.toMicros(seconds(onlyArgument())));
                case "until" -> new Experiment.Until(condition());
                default -> fault();
            };
        }

        private Step migration() {
            String syntax = "'migrate 0-999 from {1} to {3}'";
            if (words.size() != 5
                    || !words.get(1).equals("from")
                    || !words.get(3).equals("to")
                    || words.get(2).equals(words.get(4))) {
                throw problem(Mistake.SYNTAX, syntax);
            }
            try {
                return new Migrate(
                        SlotSet.parse(words.getFirst()),
                        placeholder(words.get(2), syntax),
                        placeholder(words.get(4), syntax));
            } catch (IllegalArgumentException e) {
                throw problem(Mistake.OTHER, String.valueOf(e.getMessage()));
            }
        }

        private String placeholder(String word, String syntax) {
            if (!NodeReferences.isNode(word)) {
                throw problem(Mistake.SYNTAX, syntax);
            }
            return word;
        }

        private Step fault() {
            if (FaultLines.verbs().noneMatch(verb::equals)) {
                String known = Stream.concat(
                                FaultLines.verbs(),
                                Stream.of("start", "remove", "migrate", "wait", "until", "redis-cli"))
                        .collect(Collectors.joining(", "));
                throw problem(Mistake.UNKNOWN_WORD, verb, known);
            }
            Optional<Class<? extends Fault.OfNode>> ofNode = FaultLines.ofNode(verb);
            if (ofNode.isPresent() && words.size() == 1 && NodeReferences.isNode(words.getFirst())) {
                return new DoToPlaceholder(ofNode.get(), words.getFirst());
            }
            try {
                return FaultLines.read(
                        Stream.concat(Stream.of(verb), words.stream()).toList(), number);
            } catch (IllegalArgumentException e) {
                throw problem(Mistake.OTHER, String.valueOf(e.getMessage()));
            }
        }

        private ExperimentProblem problem(Mistake mistake, String... facts) {
            return new ExperimentProblem(number, mistake, facts);
        }

        Condition condition() {
            String wanted = String.join(" ", words);
            return Condition.of(wanted).orElseThrow(() -> problem(Mistake.UNKNOWN_CONDITION, wanted, Condition.all()));
        }

        private String onlyArgument() {
            if (words.size() != 1) {
                throw problem(Mistake.WORD_COUNT, Integer.toString(words.size()));
            }
            return words.getFirst();
        }

        private int seconds(String word) {
            if (!word.matches("[0-9]{1,6}")) {
                throw problem(Mistake.NO_NUMBER, word);
            }
            return Integer.parseInt(word);
        }
    }
}
