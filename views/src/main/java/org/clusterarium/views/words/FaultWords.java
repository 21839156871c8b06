package org.clusterarium.views.words;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.text.Records;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.NodeId;

/** Faults in words. */
public final class FaultWords {
    private final Messages messages;
    private final Quantities quantities;

    public FaultWords(Locale language) {
        messages = Messages.of(FaultWords.class, "Fault", language);
        quantities = new Quantities(language);
    }

    /** A fault in the imperative, e.g. "Kill host02". */
    public String of(Fault fault) {
        return of(fault, NodeId::shortForm);
    }

    /** A fault in the imperative, such as "Kill host02", with these names for nodes. */
    public String of(Fault fault, Function<NodeId, String> names) {
        return text(fault, ".do", names);
    }

    /** A fault in the past tense, e.g. "host02 killed". */
    public String done(Fault fault, Function<NodeId, String> names) {
        return text(fault, ".done", names);
    }

    /** What is wrong with a host, in a word or two, e.g. "disk full". */
    public String mark(Fault.Lasting fault) {
        return messages.get(WireNames.of(fault) + ".mark");
    }

    private String text(Fault fault, String form, Function<NodeId, String> names) {
        List<Object> parts = Records.parts(fault);
        String lossless = WireNames.of(fault) + form + ".lossless";
        return messages.get(
                parts.contains(0) && messages.has(lossless) ? lossless : WireNames.of(fault) + form,
                parts.stream().map(part -> word(part, names)).toArray());
    }

    private String word(Object part, Function<NodeId, String> names) {
        return switch (part) {
            case NodeId node -> names.apply(node);
            case List<?> several ->
                several.stream().map(each -> word(each, names)).collect(Collectors.joining(", "));
            case Long micros -> quantities.millis(micros);
            case Integer count -> quantities.count(count);
            default -> part.toString();
        };
    }
}
