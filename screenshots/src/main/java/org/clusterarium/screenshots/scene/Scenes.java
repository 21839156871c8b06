package org.clusterarium.screenshots.scene;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.clusterarium.model.lesson.FailoverScript.Moment;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;

/** The scenes of the catalogue. */
public final class Scenes {
    public static final Scene PROMOTION =
            lab(Moment.PROMOTED, (window, lab) -> window.selection().node().set(PlayedLab.promoted(lab)));

    public static final Scene SLOT_MAP = new DamagedSlots(new SlotRange(8_704, 8_959), "show.slotmap", lab -> {});
    /** Replay: the candidate has its first vote. */
    public static final Scene ELECTION =
            lab(Moment.PROMOTED, (window, lab) -> window.moment().seek(PlayedLab.firstVote(lab)), hands -> {});

    public static final Scene CHARTS = lab(Moment.PROMOTED, (window, lab) -> {}, hands -> hands.run("show.charts"));
    /** Shows the connect dialog after a connection test, which has matched the container addresses by node id. */
    public static final Scene CONNECT = lab(
            Moment.HEALTHY,
            (window, lab) -> window.connections().set(Optional.of(new OfferedConnections(lab.latest(), List.of()))),
            hands -> hands.run("connect")
                    .type("#connect-seeds", "localhost:6380 localhost:6381")
                    .type("#connect-name", "shop")
                    .type("#connect-user", "ann")
                    .type("#connect-password", "not a password")
                    .press("#connect-test")
                    .focus("#connect-cancel"));

    private Scenes() {}

    /** Makes a lab and lets its time go by until the moment of the picture. */
    @FunctionalInterface
    interface Player {
        VirtualLab play(long seed, Locale language);
    }

    static Scene lab(Moment moment, BiConsumer<WindowViewModel, VirtualLab> prepare) {
        return lab(moment, prepare, hands -> {});
    }

    static Scene lab(Moment moment, BiConsumer<WindowViewModel, VirtualLab> prepare, Consumer<UserActions> act) {
        return lab((seed, language) -> PlayedLab.at(moment, seed, language), prepare, act);
    }

    static Scene lab(Player player, BiConsumer<WindowViewModel, VirtualLab> prepare, Consumer<UserActions> act) {
        return new Scene() {

            @Override
            public Deployment play(long seed, Locale language) {
                return PicturedLab.of(player.play(seed, language));
            }

            @Override
            public void prepare(WindowViewModel window, Deployment shown) {
                prepare.accept(window, ((PicturedLab) shown).played());
            }

            @Override
            public void act(WindowView view, Deployment shown) {
                act.accept(new UserActions(view));
            }
        };
    }
}
