package org.clusterarium.screenshots.scene;

import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.lesson.FailoverScript.Moment;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.shell.WindowViewModel;

/** The scenes in which a cluster is worked on. */
public final class OperationScenes {

    /** Slots of the first master for the second, of the second for the third; others are selected to be dragged next. */
    public static final Scene STAGED = Scenes.lab(
            Moment.HEALTHY,
            (window, lab) -> {
                stageMoves(window, lab);
                window.selection().slots().set(SlotSet.of(new SlotRange(12_000, 12_499)));
            },
            hands -> {});

    public static final Scene RUNNING = Scenes.lab(
            Moment.HEALTHY,
            (window, lab) -> {
                stageMoves(window, lab);
                window.operations().pace().set(new OperationPace(100));
            },
            hands -> hands.then("plan.apply"));
    /** Shows the plan that removes a node. */
    public static final Scene REMOVE_NODE = Scenes.lab(
            Moment.HEALTHY,
            (window, lab) ->
                    window.selection().node().set(Optional.of(master(lab, 1).id())),
            hands -> hands.run("wizard.remove-node"));
    /** Slots without owner, a slot left open, and a node that is configured otherwise. */
    public static final Scene DOCTOR = new DamagedSlots(
            new SlotRange(8_704, 8_704),
            "show.state",
            lab -> lab.gateway()
                    .send(
                            master(lab, 2).address(),
                            NodeCommand.of("CONFIG", "SET", "cluster-require-full-coverage", "no")));

    private OperationScenes() {}

    private static void stageMoves(WindowViewModel window, VirtualLab lab) {
        window.staged()
                .stageSlots(
                        SlotSet.of(new SlotRange(1_024, 1_535)), master(lab, 1).id());
        window.staged()
                .stageSlots(
                        SlotSet.of(new SlotRange(6_000, 7_499)), master(lab, 2).id());
    }

    /** The master at this index, when masters are sorted by their lowest slot. */
    private static ClusterNode master(VirtualLab lab, int number) {
        return lab.latest().topology().masters().stream()
                .sorted(ClusterNode.BY_LOWEST_SLOT)
                .toList()
                .get(number);
    }
}
