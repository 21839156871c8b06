package org.clusterarium.views.words;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** Translates the model's {@link Reason}s and their arguments into a language. Needs no UI toolkit. */
public final class ReasonWords {
    /** The maximum number of slot ranges that are listed. */
    public static final int MAX_RANGES = 3;

    private final Messages texts;
    private final Quantities quantities;
    private final NodeNaming names;

    /** @param names returns a node's display name */
    public ReasonWords(Locale language, NodeNaming names) {
        this.texts = Messages.of(ReasonWords.class, "Reason", language);
        this.quantities = new Quantities(language);
        this.names = names;
    }

    /** The reason in a sentence without a full stop. */
    public String of(Reason reason) {
        Object[] facts = facts(reason.facts().toArray());
        String key = reason.what().name();
        return texts.has(key)
                ? texts.get(key, facts)
                : Reason.of(reason.what(), facts).text();
    }

    /** Why something failed: in this language if it was refused for a reason, otherwise in the words of the failure. */
    public String of(Throwable failure) {
        return of(Reason.of(failure));
    }

    /** Formats slots as their count and ranges; a long list of ranges is truncated. */
    public String slots(SlotSet slots) {
        if (slots.size() == 1) {
            return texts.get("slots.one", slots.toString().replaceAll("[^0-9]", ""));
        }
        List<SlotRange> ranges = slots.ranges();
        String listed = ranges.stream()
                .limit(MAX_RANGES)
                .map(range -> range.first() == range.last()
                        ? Integer.toString(range.first())
                        : range.first() + "–" + range.last())
                .collect(Collectors.joining(", "));
        return texts.get(
                "slots.many", quantities.count(slots.size()), listed + (ranges.size() > MAX_RANGES ? ", …" : ""));
    }

    /** Formats message arguments: nodes by name, slots as count and ranges, and numbers with digit grouping. */
    public Object[] facts(Object... facts) {
        Object[] words = new Object[facts.length];
        for (int i = 0; i < facts.length; i++) {
            words[i] = switch (facts[i]) {
                case NodeId id -> names.of(id);
                case NodeAddress address -> names.ofAddress(address);
                case SlotSet slots -> slots(slots);
                case Integer number -> quantities.count(number);
                case Long number -> quantities.count(number);
                case Reason reason -> of(reason);
                case String text -> new TroubleWords(texts.locale()).detail(text);
                case List<?> several
                when several.stream().allMatch(Reason.class::isInstance) ->
                    several.stream()
                            .map(reason -> of((Reason) reason))
                            .collect(Collectors.joining(texts.get("between")));
                case List<?> nodes ->
                    nodes.stream()
                            .map(node -> node instanceof NodeId id ? names.of(id) : node.toString())
                            .collect(Collectors.joining(", "));
                default -> facts[i].toString();
            };
        }
        return words;
    }
}
