package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.lesson.Experiment.Do;
import org.clusterarium.model.lesson.Experiment.DoToNode;
import org.clusterarium.model.lesson.Experiment.Step;
import org.clusterarium.model.text.Records;

/**
 * One syntax for a kind of fault in an experiment, defined by an example line whose hosts and numbers are placeholders.
 *
 * @param example one of {@link Fault.Line}
 * @param usual the first example of the same kind
 */
record FaultLine(Class<?> kind, String example, String usual) {
    static final String ANY_HOST = "host01";
    private static final int PER_PERCENT = 10_000;

    /** Returns all syntaxes of a kind of fault, those with the fewest numbers first. */
    static List<FaultLine> of(Class<?> kind) {
        String[] examples = Objects.requireNonNull(
                        kind.getAnnotation(Fault.Line.class),
                        () -> kind + " needs a @Line: how it is written in experiments")
                .value();
        return Arrays.stream(examples)
                .map(example -> new FaultLine(kind, example, examples[0]))
                .sorted(Comparator.comparing(line -> countNumbers(line.example)))
                .toList();
    }

    static List<String> words(String line) {
        return List.of(line.split(" "));
    }

    private static long countNumbers(String line) {
        return words(line).stream().filter(FaultLine::isNumber).count();
    }

    /** Whether a word is a number or a percentage. IP addresses do not match, because they may name hosts. */
    private static boolean isNumber(String word) {
        return word.matches("[+-]?[0-9]+(\\.[0-9]+)?%?");
    }

    String verb() {
        return words(example).getFirst();
    }

    boolean isUsual() {
        return example.equals(usual);
    }

    boolean isOfHost() {
        return example.contains(ANY_HOST) && !isOfNode();
    }

    boolean isOfNode() {
        return Fault.OfNode.class.isAssignableFrom(kind);
    }

    /** The unit of the times in this line; empty if it has none. */
    Optional<TimeUnit> unit() {
        boolean hasTime =
                !isOfNode() && Arrays.stream(kind.getRecordComponents()).anyMatch(part -> part.getType() == long.class);
        return hasTime ? Optional.of(usual.contains("+") ? TimeUnit.SECONDS : TimeUnit.MILLISECONDS) : Optional.empty();
    }

    /** The example for another host. */
    String on(String host) {
        return example.replace(ANY_HOST, host);
    }

    /**
     * Parses a line; empty if it does not match this syntax.
     *
     * @throws IllegalArgumentException if a number is out of range
     */
    Optional<Step> read(List<String> words) {
        List<String> expected = words(example);
        boolean isOfGroup = Fault.Cut.class.isAssignableFrom(kind);
        if (words.size() < expected.size() || words.size() > expected.size() && !isOfGroup) {
            return Optional.empty();
        }
        List<Object> parts = new ArrayList<>();
        for (int i = 0; i < expected.size(); i++) {
            String word = words.get(i);
            if (expected.get(i).equals(ANY_HOST) && !isNumber(word)) {
                parts.add(isOfGroup ? List.copyOf(words.subList(i, words.size())) : word);
            } else if (isNumber(expected.get(i)) && word.matches(pattern(expected.get(i)))) {
                parts.add(number(word, parts.size()));
            } else if (!word.equals(expected.get(i))) {
                return Optional.empty();
            }
        }
        return Optional.of(step(parts));
    }

    private static String pattern(String number) {
        return number.endsWith("%")
                ? "[0-9]{1,2}(\\.[0-9]{1,4})?%"
                : number.startsWith("+") ? "[+-][0-9]{1,6}" : "[0-9]{1,6}";
    }

    private Object number(String word, int position) {
        if (word.endsWith("%")) {
            return (int) Math.round(PER_PERCENT * Double.parseDouble(word.replace("%", "")));
        } else if (isOfNode() || kind.getRecordComponents()[position].getType() == int.class) {
            return Integer.valueOf(word);
        }
        return (word.matches("[0-9].*") ? TimeUnit.MILLISECONDS : TimeUnit.SECONDS).toMicros(Long.parseLong(word));
    }

    /** Builds the step from the hosts and numbers of a line. Numbers that the line omits are 0. */
    private Step step(List<Object> parts) {
        if (isOfNode()) {
            return new DoToNode(kind.asSubclass(Fault.OfNode.class), (String) parts.get(0), (int) parts.get(1));
        } else if (countNumbers(example) == 0 && countNumbers(usual) > 0) {
            // a syntax without the usual numbers means the fault that heals the usual one
            String host = parts.isEmpty() ? "" : (String) parts.getFirst();
            return new Do(
                    new FaultLine(kind, usual, usual).usual(host).healedBy().orElseThrow());
        }
        while (parts.size() < kind.getRecordComponents().length) {
            parts.add(0);
        }
        return new Do((Fault) Records.make(kind, parts));
    }

    /** The fault that the example means on a host. */
    Fault usual(String host) {
        return read(words(on(host)))
                .filter(Do.class::isInstance)
                .map(step -> ((Do) step).fault())
                .orElseThrow(() -> new IllegalStateException("No example of " + kind + ": " + example));
    }

    /** Formats a fault of this kind in this syntax. Values without a placeholder are omitted. */
    String write(Fault fault) {
        List<Object> parts = Records.parts(fault);
        List<String> line = new ArrayList<>();
        int next = 0;
        for (String word : words(example)) {
            boolean isPart = word.equals(ANY_HOST) || isNumber(word);
            line.add(isPart ? word(word, parts.get(next++)) : word);
        }
        return String.join(" ", line);
    }

    private static String word(String expected, Object part) {
        return switch (part) {
            case List<?> hosts ->
                String.join(" ", hosts.stream().map(Object::toString).toList());
            case Long micros
            when expected.startsWith("+") -> String.format(Locale.ROOT, "%+d", TimeUnit.MICROSECONDS.toSeconds(micros));
            case Long micros -> String.valueOf(Math.max(1, TimeUnit.MICROSECONDS.toMillis(micros)));
            case Integer perMillion when expected.endsWith("%") -> perMillion / (double) PER_PERCENT + "%";
            default -> part.toString();
        };
    }
}
