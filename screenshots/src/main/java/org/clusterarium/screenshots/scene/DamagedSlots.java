package org.clusterarium.screenshots.scene;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.lesson.FailoverScript.Moment;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;

/** A cluster with slots open between two nodes and with slots without an owner. */
final class DamagedSlots implements Scene {
    private static final SlotRange HOLE = new SlotRange(2_304, 2_815);
    private static final long SECOND = 1_000_000;

    private final SlotRange open;
    private final String page;
    private final Consumer<VirtualLab> extraDamage;

    /**
     * Creates the scene.
     *
     * @param open the slots that are left in migration; the middle one is selected
     * @param page the action that shows the page on the right
     * @param extraDamage further damage to do to the lab
     */
    DamagedSlots(SlotRange open, String page, Consumer<VirtualLab> extraDamage) {
        this.open = open;
        this.page = page;
        this.extraDamage = extraDamage;
    }

    @Override
    public Deployment play(long seed, Locale language) {
        VirtualLab lab = PlayedLab.at(Moment.HEALTHY, seed, language);
        ClusterNode source = owner(lab, open.first());
        ClusterNode target = owner(lab, HOLE.first());
        for (int slot = open.first(); slot <= open.last(); slot++) {
            send(lab, source, "SETSLOT", "" + slot, "MIGRATING", target.id().value());
            send(lab, target, "SETSLOT", "" + slot, "IMPORTING", source.id().value());
        }
        lab.latest()
                .topology()
                .nodes()
                .forEach(node -> send(lab, node, "DELSLOTSRANGE", "" + HOLE.first(), "" + HOLE.last()));
        extraDamage.accept(lab);
        lab.runFor(3 * SECOND);
        return PicturedLab.of(lab);
    }

    private static ClusterNode owner(VirtualLab lab, int slot) {
        return lab.latest().topology().masters().stream()
                .filter(master -> master.slots().contains(slot))
                .findFirst()
                .orElseThrow();
    }

    static void send(VirtualLab lab, ClusterNode node, String... arguments) {
        lab.gateway()
                .send(
                        node.address(),
                        NodeCommand.of("CLUSTER", List.of(arguments).toArray(String[]::new)));
    }

    @Override
    public void prepare(WindowViewModel window, Deployment shown) {
        // on the state page, the slot's details would replace the findings
        if (!page.equals("show.state")) {
            window.selection().slot().set((open.first() + open.last()) / 2);
        }
    }

    @Override
    public void act(WindowView view, Deployment shown) {
        view.run(page);
    }
}
