package org.clusterarium.screenshots.scene;

import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.shell.WindowViewModel;

/** A master with two replicas, and the Sentinels on their hosts. */
public final class SentinelScenes {
    private static final long SECOND = 1_000_000;
    private static final long TIMEOUT = 60 * SECOND;
    private static final String MASTER_HOST = "host01";

    /** Replay: the Sentinels elect their leader. */
    public static final Scene ELECTION =
            scene(SentinelScenes::failOver, (window, lab) -> window.moment().seek(firstVote(lab)), hands -> {});

    private SentinelScenes() {}

    /** When a Sentinel first voted for another one. */
    private static long firstVote(VirtualLab lab) {
        return lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(event -> event instanceof TraceEvent.SentinelPublished published
                        && published.event().equals("+vote-for-leader")
                        && !published.text().startsWith(published.sentinel().value()))
                .mapToLong(TraceEvent::timeMicros)
                .findFirst()
                .orElseThrow();
    }

    private static Scene scene(
            Consumer<VirtualLab> story, BiConsumer<WindowViewModel, VirtualLab> prepare, Consumer<UserActions> act) {
        return Scenes.lab(
                (seed, language) -> {
                    VirtualLab lab =
                            VirtualLab.form(new VirtualLab.Options(name(language), LabOptions.SENTINELS, seed));
                    lab.runFor(10 * SECOND);
                    story.accept(lab);
                    return lab;
                },
                prepare,
                act);
    }

    private static String name(Locale language) {
        return language.equals(Locale.ENGLISH) ? "master and Sentinels" : "主节点与哨兵";
    }

    private static void failOver(VirtualLab lab) {
        lab.inject(new Fault.KillHost(MASTER_HOST)).toCompletableFuture().join();
        lab.runUntil(SentinelScenes::hasNewMaster, TIMEOUT);
        lab.runFor(3 * SECOND);
    }

    private static boolean hasNewMaster(VirtualLab lab) {
        return lab.latest().topology().nodes().stream()
                .anyMatch(node -> node.isMaster()
                        && !node.address().host().equals(firstAddress(lab))
                        && Optional.ofNullable(lab.latest().nodes().get(node.id()))
                                .filter(NodeStatus::reachable)
                                .isPresent());
    }

    private static String firstAddress(VirtualLab lab) {
        return lab.latest().hosts().getFirst().host().address();
    }
}
