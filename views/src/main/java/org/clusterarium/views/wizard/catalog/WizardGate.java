package org.clusterarium.views.wizard.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.Obstacle;
import org.clusterarium.views.words.Messages;

/** Decides for each wizard whether it can be opened now, and gives the reason if not. */
public final class WizardGate {
    private final MomentViewModel moment;
    private final Messages texts;

    private final Supplier<Optional<Health>> health;

    /** @param health gives the health of the deployment shown, which tells who runs its servers */
    public WizardGate(MomentViewModel moment, Supplier<Optional<Health>> health, Locale language) {
        this.moment = moment;
        this.health = health;
        texts = Messages.of(WizardGate.class, "Catalog", language);
    }

    /** What the wizard is called in menus. */
    public String name(WizardKind kind) {
        return texts.get("name." + kind);
    }

    /** A wizard's menu label: its name, plus the reason if it cannot be opened now, because a menu item has no tooltip. */
    public String label(WizardKind kind) {
        return obstacle(kind).map(why -> texts.get("blocked", name(kind), why)).orElseGet(() -> name(kind));
    }

    /** The label of a wizard in the menu of the node or host that it is about. */
    public String labelOfNode(WizardKind kind) {
        String name = texts.has("name." + kind + ".this") ? texts.get("name." + kind + ".this") : name(kind);
        return obstacle(kind).map(why -> texts.get("blocked", name, why)).orElse(name);
    }

    /** What the menu of all wizards is called. */
    public String menuName() {
        return texts.get("menu");
    }

    /** The tooltip of the wizards' menu: its purpose, or why it is disabled. */
    public String menuHelp() {
        return commonObstacle().orElseGet(() -> texts.get("menu.help"));
    }

    /** Why the wizard cannot be opened now, in a few words; empty if it can. */
    public Optional<String> obstacle(WizardKind kind) {
        return commonObstacle().or(this::running).or(() -> notOffered(kind)).or(() -> nothingToDo(kind));
    }

    /** Why the wizard cannot work with these servers and this user at any time, in a few words; empty if nothing is known against it. */
    public Optional<String> notOffered(WizardKind kind) {
        // outside a cluster, a provider hides the replicas that all these wizards work with
        boolean needsOwnHosts = moment.snapshot().get().topology().has(Capability.BUS)
                ? kind == WizardKind.MAINTENANCE || kind == WizardKind.REPLACE_HOST
                : fits(kind) && kind != WizardKind.BACKUP;
        return health.get()
                .flatMap(Health::otherProduct)
                .map(product -> texts.get("obstacle.product", product))
                .or(() -> health.get()
                        .filter(known -> known.isProvided() && needsOwnHosts)
                        .map(any -> texts.get("obstacle.provider")))
                .or(() -> missing(kind))
                .or(() -> notInLab(kind));
    }

    /** Simulated nodes have no files, and reach no other server. A restore needs an empty cluster, which no lab stays. */
    private Optional<String> notInLab(WizardKind kind) {
        Optional<Lab> lab = moment.deployment().get().flatMap(Deployment::lab);
        if (lab.isPresent() && kind.group() == WizardKind.Group.ACCESS) {
            return Optional.of(texts.get("obstacle.ownServers"));
        } else if (lab.isEmpty() || kind.group() != WizardKind.Group.DATA) {
            return Optional.empty();
        } else if (lab.get().seed().isPresent()) {
            return Optional.of(texts.get("obstacle.simulation"));
        }
        return kind == WizardKind.RESTORE ? Optional.of(texts.get("obstacle.client")) : Optional.empty();
    }

    /** Whether the wizard is of any use for the servers that are shown. */
    public boolean fits(WizardKind kind) {
        return moment.snapshot().get().topology().shape().hasAll(kind.needs());
    }

    /** The reason that blocks all wizards; empty if there is none. OBSERVE mode is enough to plan. */
    public Optional<String> commonObstacle() {
        return Obstacle.toPlan(moment).map(why -> texts.get("obstacle." + why));
    }

    /** A whole sentence that says why a wizard does not open. */
    public String refusal(WizardKind kind, String obstacle) {
        return texts.get("refusal", name(kind), obstacle);
    }

    /** The reason that blocks all wizards while an operation runs; empty at other times. */
    public Optional<String> running() {
        return moment.operations()
                .flatMap(Operations::current)
                .filter(progress -> progress.state().isUnderWay())
                .map(any -> texts.get("obstacle.running"));
    }

    private Optional<String> missing(WizardKind kind) {
        Optional<RemoteConnection> remote = moment.deployment().get().flatMap(Deployment::remote);
        List<String> needed = kind.commands(moment.snapshot().get().topology().shape());
        List<Permission> lacking = remote.stream()
                .flatMap(connection -> connection.missing().stream())
                .filter(permission ->
                        permission.purpose() != Permission.Purpose.REPAIR && needed.contains(permission.command()))
                .toList();
        String commands = lacking.stream().map(Permission::command).collect(Collectors.joining(", "));
        return lacking.stream()
                .findFirst()
                .map(first -> texts.get(
                        first.purpose() == Permission.Purpose.NOT_OFFERED
                                ? "obstacle.notOffered"
                                : "obstacle.permission",
                        commands));
    }

    private Optional<String> nothingToDo(WizardKind kind) {
        ClusterTopology topology = moment.snapshot().get().topology();
        if (kind == WizardKind.CREATE) {
            return topology.assignedSlots().isEmpty() ? Optional.empty() : Optional.of(texts.get("obstacle.exists"));
        }
        if (!fits(kind)) {
            return Optional.of(texts.get("obstacle.slots"));
        }
        if (kind == WizardKind.REMOVE_NODE && !topology.has(Capability.BUS)) {
            return topology.nodes().stream()
                            .anyMatch(node -> node.isReplica()
                                    || topology.masters().size() > 1
                                            && !moment.snapshot().get().answers(node.id()))
                    ? Optional.empty()
                    : Optional.of(texts.get("obstacle.replica"));
        }
        long masters = topology.masters().stream().filter(ClusterNode::isUsable).count();
        // the replica of a replica can move to the only master
        boolean shortensChain = kind == WizardKind.REPLICATE
                && topology.nodes().stream()
                        .anyMatch(node -> node.isReplica()
                                && !topology.replicasOf(node.id()).isEmpty());
        if (masters < kind.minMasters() && !shortensChain) {
            return Optional.of(texts.get("obstacle.masters", kind.minMasters()));
        }
        boolean needsReplica = kind == WizardKind.FAILOVER || kind == WizardKind.MAINTENANCE;
        boolean hasNoReplicas = topology.nodes().stream().noneMatch(ClusterNode::isReplica);
        return needsReplica && hasNoReplicas ? Optional.of(texts.get("obstacle.replica")) : Optional.empty();
    }
}
