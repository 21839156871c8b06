package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.cli.operation.SlotMoveCommand;
import org.clusterarium.app.engine.operation.run.StoredFactsReader.AbsentReplicas;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.RemoveNodePlanner;
import org.clusterarium.model.plan.RemoveNodePlanner.RemoveNodeRequest;
import org.clusterarium.model.topology.NodeId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster remove-node}. */
@Command(
        name = "remove-node",
        aliases = "del-node",
        description = "Removes servers. First, other masters take their slots and replicas.")
public final class RemoveNodeCommand extends SlotMoveCommand {
    @Parameters(
            paramLabel = "[HOST:PORT] NODE",
            arity = "1..*",
            description = "One node of the cluster, then the servers to remove, by id or address.")
    private List<String> words = List.of();

    @Option(
            names = "--by",
            paramLabel = "MEASURE",
            defaultValue = "SLOTS",
            description = "How to share its slots: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
    private Measure measure = Measure.SLOTS;

    @Option(names = "--hard-reset", description = "Give the removed server a new id.")
    private boolean hard;

    @Option(names = "--shutdown", description = "Stop its process at the end.")
    private boolean shutdown;

    @Override
    protected ConnectionRequest servers() {
        return request(words.size() == 1 ? seedsBeforeNode(words) : words.subList(0, words.size() - named().size()));
    }

    /** The servers to remove. The first of several words is the node to ask, unless an option names one. */
    private List<String> named() {
        return words.stream().skip(words.size() == 1 || isServerNamed() ? 0 : 1).toList();
    }

    @Override
    protected Set<Measure> measures() {
        return Set.of(measure);
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        AbsentReplicas absent = cluster.session().absentReplicas(environment.knownServers());
        // no server lists these, so only this program has to forget them
        List<String> onlyRemembered = named().stream()
                .distinct()
                .filter(one -> absent.silent().contains(one) || absent.masters().contains(one))
                .toList();
        List<Plan> parts = new ArrayList<>();
        for (String named : onlyRemembered) {
            if (shutdown && absent.masters().contains(named)) {
                throw usageError(named + " is a master of its own now, and clients may use it. Leave out --shutdown to"
                        + " forget it. If you no longer need it, stop it yourself.");
            }
            parts.add(RemoveNodePlanner.forget(cluster.picture(), address(named)));
        }
        List<NodeId> members = named().stream()
                .filter(one -> !onlyRemembered.contains(one))
                .map(cluster::node)
                .toList();
        if (!members.isEmpty()) {
            parts.add(
                    RemoveNodePlanner.plan(cluster.picture(), new RemoveNodeRequest(members, measure, hard, shutdown)));
        }
        return cluster.with(Plan.inOrder(parts));
    }

    @Override
    protected int perform(Session session, PreviewedPlan planned) throws IOException {
        return dropSeeds(super.perform(session, planned), session, planned);
    }
}
