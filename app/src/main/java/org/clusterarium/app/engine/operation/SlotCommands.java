package org.clusterarium.app.engine.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;

/** Commands about many slots at once. */
public final class SlotCommands {
    private SlotCommands() {}

    /** Builds a command that lists ranges of slots, such as {@code CLUSTER ADDSLOTSRANGE 0 99 200 200}. */
    public static NodeCommand ranges(String subcommand, SlotSet slots) {
        List<String> words = new ArrayList<>(List.of(subcommand));
        for (SlotRange range : slots.ranges()) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        return NodeCommand.of("CLUSTER", words.toArray(String[]::new));
    }

    /** Builds a command that lists each slot, such as {@code CLUSTER ADDSLOTS 0 1 2}, for servers before 7.0. */
    public static NodeCommand listed(String subcommand, SlotSet slots) {
        List<String> words = new ArrayList<>(List.of(subcommand));
        slots.stream().forEach(slot -> words.add(Integer.toString(slot)));
        return NodeCommand.of("CLUSTER", words.toArray(String[]::new));
    }

    /** Builds one command for each slot, such as {@code CLUSTER SETSLOT 7 STABLE}. */
    public static List<NodeCommand> setSlots(SlotSet slots, String... state) {
        return slots.stream()
                .mapToObj(slot -> Stream.concat(Stream.of("SETSLOT", Integer.toString(slot)), Stream.of(state)))
                .map(words -> NodeCommand.of("CLUSTER", words.toArray(String[]::new)))
                .toList();
    }
}
