package org.clusterarium.model.migration;

import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.clusterarium.model.deployment.NodeCommand;

/** The options of an XADD or XTRIM that a master has replicated. Some have a form that a server accepts only from its master. */
record StreamOptions(NodeCommand command) {
    private static final int FIRST_OPTION = 2;

    /** A master turns a trim with {@code ~} into an exact one, but keeps its LIMIT. Replicas ignore that option then, and a client gets a syntax error for it. */
    NodeCommand withoutLimit() {
        OptionalInt limit = find("LIMIT");
        if (limit.isEmpty()) {
            return command;
        }
        return NodeCommand.of(IntStream.range(0, command.size())
                .filter(at -> at != limit.getAsInt() && at != limit.getAsInt() + 1)
                .mapToObj(command::word)
                .toArray());
    }

    /**
     * Whether it has IDMP or IDMPAUTO. A client may not combine these with the ID that the master has chosen.
     * A repeated message arrives without an ID, and a target that has forgotten the first one would add it.
     */
    boolean isIdempotent() {
        return find("IDMP").isPresent() || find("IDMPAUTO").isPresent();
    }

    /** The options end at the ID of the entry. A field after it may have the name of an option. */
    private OptionalInt find(String option) {
        return IntStream.iterate(FIRST_OPTION, at -> at < command.size(), this::next)
                .filter(at -> command.text(at).equalsIgnoreCase(option))
                .findFirst();
    }

    private int next(int at) {
        return switch (command.text(at).toUpperCase(Locale.ROOT)) {
            case "NOMKSTREAM", "KEEPREF", "DELREF", "ACKED" -> at + 1;
            case "LIMIT", "IDMPAUTO" -> at + 2;
            case "MAXLEN", "MINID" ->
                at + 1 < command.size() && command.text(at + 1).equals("=") ? at + 3 : at + 2;
            case "IDMP" -> at + 3;
            default -> command.size();
        };
    }
}
