package org.clusterarium.views.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.NodeId;

/**
 * A plan as it is shown to people, ready to be drawn.
 *
 * @param facts which nodes take part, how much is moved and how long it takes
 * @param nodes those that change, and the others where there are few
 * @param unchanged how many unchanged nodes are left out of that list
 * @param steps in order
 * @param warnings those about this plan, the worst first
 * @param notes what holds for every such plan
 * @param unexamined which checks lacked their facts, as a sentence; empty if none did
 * @param keysSeen whether the warnings are complete, so that a key scan would add none
 * @param hosts each node's host if the plan places the nodes, which are then ordered by host; otherwise empty
 */
public record PlanStory(
        List<Fact> facts,
        List<NodeLine> nodes,
        int unchanged,
        List<Step> steps,
        List<Warning> warnings,
        List<String> notes,
        String unexamined,
        boolean keysSeen,
        Map<NodeId, String> hosts) {
    /** A row of the table that a plan begins with. */
    public record Fact(String name, String value) {}

    /**
     * A step of the plan.
     *
     * @param text one sentence
     * @param why a second sentence with the reason, if there is one
     */
    public record Step(String text, Optional<String> why) {}

    /**
     * A node before and after.
     *
     * @param master whether it is a master afterwards; for a node that leaves, whether it was
     * @param shard number of its shard by colour, -1 for none
     * @param before slots before, 0 … 16384
     * @param after slots after, 0 … 16384
     * @param change what becomes of it, in words
     * @param load its part of a load that is shared, before and after, in words
     * @param changed whether the plan changes it
     */
    public record NodeLine(
            NodeId id,
            String name,
            boolean master,
            int shard,
            int before,
            int after,
            String change,
            Optional<String> load,
            boolean changed) {}

    /** Something to know before it runs. */
    public record Warning(Risk.Level level, String word, String text, boolean hasCommand) {}

    public PlanStory {
        facts = List.copyOf(facts);
        notes = List.copyOf(notes);
        nodes = List.copyOf(nodes);
        steps = List.copyOf(steps);
        warnings = List.copyOf(warnings);
        hosts = Map.copyOf(hosts);
    }
}
