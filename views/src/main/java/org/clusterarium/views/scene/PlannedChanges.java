package org.clusterarium.views.scene;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.scene.Actor.Phrase;
import org.clusterarium.views.theme.Token;
import org.clusterarium.views.words.NodeNames;

/** What a staged plan does to each node. The slots that it moves are drawn like those of an operation; see {@link Focus#planned}. */
final class PlannedChanges {
    private final DeploymentSnapshot snapshot;
    private final SceneWords words;
    private final Map<NodeId, Phrase> notes = new LinkedHashMap<>();
    private final Map<NodeId, NodeId> masters = new LinkedHashMap<>();
    private final Map<NodeId, SlotSet> gains = new LinkedHashMap<>();

    PlannedChanges(Optional<Plan> staged, DeploymentSnapshot snapshot, SceneWords words) {
        this.snapshot = snapshot;
        this.words = words;
        staged.ifPresent(plan -> {
            compare(plan);
            plan.leavingSentinels().forEach(sentinel -> note(sentinel(sentinel), "plan.leaves"));
            plan.steps().forEach(this::read);
        });
    }

    private void compare(Plan plan) {
        ClusterTopology before = snapshot.topology();
        ClusterTopology after = Projection.after(before, plan);
        NodeNames names = words.names().after(plan);
        SlotSet moved = plan.movedSlots();
        before.nodes().stream()
                .filter(node -> after.node(node.id()).isEmpty())
                .forEach(node -> note(node.id(), "plan.leaves"));
        for (ClusterNode node : after.nodes()) {
            Optional<NodeId> master = before.node(node.id()).flatMap(ClusterNode::masterId);
            if (!node.masterId().equals(master)) {
                node.masterId()
                        .ifPresentOrElse(
                                other -> {
                                    masters.put(node.id(), other);
                                    note(node.id(), "plan.follows", names.of(other));
                                },
                                () -> note(node.id(), "plan.master"));
            }
            SlotSet gain = node.slots().minus(before.slotsOf(node.id())).minus(moved);
            if (!gain.isEmpty()) {
                gains.put(node.id(), gain);
                note(
                        node.id(),
                        "note.planned",
                        before.slotsOf(node.id()).size(),
                        node.slots().size());
            }
        }
        plan.newcomers().forEach(node -> note(node.id(), "note.new"));
    }

    /** Notes what leaves members, roles and owners of slots as they are. */
    private void read(PlanStep step) {
        switch (step) {
            case PlanStep.Configure it -> note(it.node(), "plan.option", it.parameter());
            case PlanStep.Restart it -> it.nodes().forEach(node -> note(node, "plan.work"));
            case PlanStep.ReloadCertificate it -> note(it.node(), "plan.option", "tls-cert-file");
            case PlanStep.SaveData it -> note(it.node(), "plan.saved");
            case PlanStep.ImportKeys _, PlanStep.RestoreData _ ->
                Moment.serving(snapshot).forEach(master -> note(master, "plan.keys"));
            case PlanStep.MoveKeys it -> {
                note(it.source(), "plan.repaired");
                note(it.owner(), "plan.keys");
            }
            case PlanStep.DeleteCopies it -> note(it.node(), "plan.repaired");
            case PlanStep.DropCopies it -> note(it.node(), "plan.repaired");
            case PlanStep.CloseSlots it -> note(it.node(), "plan.repaired");
            case PlanStep.YieldSlots it -> note(it.node(), "plan.repaired");
            case PlanStep.ClaimSlots it -> note(it.node(), "plan.repaired");
            case PlanStep.DeleteSlots it -> note(it.node(), "plan.repaired");
            case PlanStep.Meet it -> note(it.other(), "plan.meets");
            case PlanStep.Replicate it -> note(it.node(), "plan.follows", words.name(it.master()));
            case SentinelStep.Prefer it -> note(it.replica(), "plan.option", "replica-priority");
            case SentinelStep.Set it -> note(sentinel(it.sentinel()), "plan.option", it.option());
            case SentinelStep.Monitor it -> note(sentinel(it.sentinel()), "plan.watches", it.name());
            case SentinelStep.Remove it -> note(sentinel(it.sentinel()), "plan.forgets", it.name());
            case SentinelStep.Reset it -> note(sentinel(it.sentinel()), "plan.reset");
            case SentinelStep.Restart it -> note(sentinel(it.sentinel()), "plan.work");
            default -> {}
        }
    }

    private NodeId sentinel(NodeAddress address) {
        return snapshot.sentinels().all().stream()
                .filter(one -> one.address().hostAndPort().equals(address.hostAndPort()))
                .map(SentinelReports.SentinelReport::key)
                .findFirst()
                .orElseGet(() -> AddressId.of(address));
    }

    private void note(NodeId node, String key, Object... arguments) {
        notes.computeIfAbsent(node, first -> words.phrase(Token.TEXT, key, arguments));
    }

    /** Returns the actor with a note about the plan, unless it has something more urgent to tell. */
    Actor noted(Actor actor) {
        Phrase note = notes.get(actor.id());
        return note != null && actor.note().ink() == Token.MUTED ? actor.with(note) : actor;
    }

    /** The nodes that change. */
    Set<NodeId> nodes() {
        return notes.keySet();
    }

    /** The master of each node that will follow another one than now. */
    Map<NodeId, NodeId> masters() {
        return masters;
    }

    /** The slots that masters get without a move, as in a failover or a repair. */
    Map<NodeId, SlotSet> gains() {
        return gains;
    }
}
