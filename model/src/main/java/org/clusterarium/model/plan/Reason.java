package org.clusterarium.model.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.KeyName;
import org.clusterarium.model.text.Placeholders;

/**
 * A message code with arguments, which each view renders in its own language.
 *
 * @param facts ids of nodes, slots, numbers, texts, reasons and lists of these, in the order of the message's placeholders
 */
public record Reason(ReasonCode what, List<Object> facts) {
    public Reason {
        facts = List.copyOf(facts);
    }

    public static Reason of(ReasonCode what, Object... facts) {
        return new Reason(what, List.of(facts));
    }

    /** Creates a reason from a node's unexpected reply, or from the error if it did not answer. */
    public static Reason fromReply(NodeReply reply) {
        return of(reply.answered() ? StepObstacle.SAID : StepObstacle.NO_REPLY, reply.complaint());
    }

    /** Creates a reason from an exception: its own reason if it is a refusal, otherwise its message. */
    public static Reason of(Throwable failure) {
        return Failures.cause(failure) instanceof RefusedException refused
                ? refused.reason()
                : of(StepObstacle.SAID, Failures.message(failure));
    }

    /** The sentence in English, without a full stop, ids of nodes in full. */
    public String text() {
        return Placeholders.fill(
                what.sentence(), facts.stream().map(Reason::words).toList());
    }

    /** Returns this reason and all reasons nested in its facts. */
    public Stream<Reason> all() {
        return Stream.concat(Stream.of(this), facts.stream().flatMap(Reason::within));
    }

    private static Stream<Reason> within(Object fact) {
        return switch (fact) {
            case Reason reason -> reason.all();
            case List<?> several -> several.stream().flatMap(Reason::within);
            default -> Stream.empty();
        };
    }

    /** One fact in English. */
    private static String words(Object fact) {
        if (fact instanceof Reason reason) {
            return reason.text();
        }
        if (fact instanceof List<?> several) {
            boolean areReasons = several.stream().allMatch(Reason.class::isInstance);
            return several.stream().map(Reason::words).collect(Collectors.joining(areReasons ? "; " : ", "));
        }
        return String.valueOf(fact);
    }

    /** Returns the last fact of a reason about keys: an example key if one is known, otherwise an empty text. */
    public static Object oneIs(Optional<byte[]> key) {
        return key.<Object>map(name -> of(StepObstacle.ONE_IS, KeyName.of(name)))
                .orElse("");
    }
}
