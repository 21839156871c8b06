package org.clusterarium.model.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/**
 * An atomic slot migration as one server reports it: an entry of CLUSTER MIGRATION STATUS ({@code cluster_asm.c}, replyTaskStatus) or of CLUSTER GETSLOTMIGRATIONS
 * ({@code cluster_migrateslots.c}, clusterCommandGetSlotMigrations). Both ends know a task by the same name.
 *
 * @param target id of the node that receives the slots; empty if not reported, as on replicas
 * @param leaves whether the slots leave the reporting node
 * @param message last error or status, empty if there is none
 * @param retries how often the server has restarted the task automatically
 */
public record ServerTask(
        String name, SlotSet slots, String target, boolean leaves, State state, String message, long retries) {
    /** The state of a task. */
    public enum State {
        RUNNING,
        /** The task has failed, and the server will retry within a second: a destination of CLUSTER MIGRATION never gives up. */
        RETRYING,
        SUCCEEDED,
        FAILED,
        CANCELLED;

        /** Whether nothing more will come of the task. */
        public boolean isOver() {
            return this == SUCCEEDED || this == FAILED || this == CANCELLED;
        }
    }

    /**
     * Whether it failed because the target could not run a command of the source. Another attempt would fail again, as for a hash called "fields"
     * (findings/hash-called-fields-is-not-replicated.sh).
     */
    public boolean isUnreadable() {
        return state == State.FAILED && message.startsWith("Failed to process command");
    }

    /** All tasks of a reply, in its order: the newest first; none if the server knows none, as after its restart. */
    public static List<ServerTask> list(NodeReply reply) {
        return reply instanceof NodeReply.Array tasks
                ? tasks.items().stream().map(ServerTask::of).toList()
                : List.of();
    }

    private static ServerTask of(NodeReply item) {
        Map<String, String> fields = fields(item);
        String operation = fields.getOrDefault("operation", "");
        boolean isOutgoing = operation.equals("migrate") || operation.equals("EXPORT");
        return new ServerTask(
                eitherField(fields, "id", "name"),
                slots(eitherField(fields, "slots", "slot_ranges")),
                eitherField(fields, "dest", "target_node"),
                isOutgoing,
                state(fields.getOrDefault("state", ""), operation.equals("import")),
                // Valkey quotes a reply of the other end with its line end
                eitherField(fields, "last_error", "message").strip(),
                number(fields.getOrDefault("retries", "")));
    }

    /** Reads a field that CLUSTER MIGRATION STATUS and CLUSTER GETSLOTMIGRATIONS name differently. */
    private static String eitherField(Map<String, String> fields, String ofMigration, String ofMigrateSlots) {
        return fields.getOrDefault(ofMigration, fields.getOrDefault(ofMigrateSlots, ""));
    }

    private static State state(String word, boolean triesAgain) {
        return switch (word) {
            case "completed", "success" -> State.SUCCEEDED;
            case "failed" -> triesAgain ? State.RETRYING : State.FAILED;
            case "canceled", "cancelled" -> State.CANCELLED;
            default -> State.RUNNING;
        };
    }

    /** Parses slot ranges separated by spaces; empty if the text is malformed. */
    private static SlotSet slots(String text) {
        List<SlotRange> ranges = new ArrayList<>();
        try {
            for (String range : text.split(" ")) {
                String[] ends = range.split("-");
                ranges.add(new SlotRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])));
            }
        } catch (IllegalArgumentException e) {
            return SlotSet.EMPTY;
        }
        return SlotSet.ofRanges(ranges);
    }

    private static long number(String text) {
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    private static Map<String, String> fields(NodeReply item) {
        Map<String, String> fields = new TreeMap<>();
        if (item instanceof NodeReply.Array pairs) {
            for (int i = 0; i + 1 < pairs.items().size(); i += 2) {
                fields.put(text(pairs.items().get(i)), text(pairs.items().get(i + 1)));
            }
        }
        return fields;
    }

    private static String text(NodeReply reply) {
        return reply instanceof NodeReply.Int whole
                ? Long.toString(whole.value())
                : reply.text().orElse("");
    }
}
