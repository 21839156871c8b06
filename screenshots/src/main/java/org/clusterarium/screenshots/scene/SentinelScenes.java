package org.clusterarium.screenshots.scene;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.lesson.FailoverScript.Moment;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Labs;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.shell.WindowViewModel;

/** A master with two replicas, and the Sentinels on their hosts. */
public final class SentinelScenes {
    private static final long SECOND = 1_000_000;
    private static final long TIMEOUT = 60 * SECOND;
    private static final String MASTER_HOST = "host01";

    /** The master's host died a while ago, and another server took over. */
    public static final Scene FAILED_OVER = scene(SentinelScenes::failOver, hands -> {});

    /** The master's host is cut off: its Sentinel still names the old master while the others have replaced it. */
    public static final Scene DISAGREEING =
            scene(SentinelScenes::disagree, hands -> hands.run("show.state").run("show.sentinels"));

    /** Replay: the Sentinels elect their leader. */
    public static final Scene ELECTION =
            scene(SentinelScenes::failOver, (window, lab) -> window.moment().seek(firstVote(lab)), hands -> {});

    /** Shows the dialog for a new lab. */
    public static final Scene NEW_LAB = Scenes.lab(
            Moment.HEALTHY,
            (window, lab) -> window.labs().set(Optional.of(new OfferedLabs())),
            hands -> hands.run("newLab"));

    /** Labs that can be chosen, and are never started in a picture. */
    private static final class OfferedLabs implements Labs {
        @Override
        public void start(NewLab wanted) {
            throw new UnsupportedOperationException("In a picture nothing goes on");
        }

        @Override
        public boolean canEnd(Deployment deployment) {
            return false;
        }

        @Override
        public void end(Deployment deployment) {
            throw new UnsupportedOperationException("In a picture nothing goes on");
        }
    }

    private SentinelScenes() {}

    /** When a Sentinel first voted for another one. */
    private static long firstVote(VirtualLab lab) {
        return lab.timeline().events(0, Long.MAX_VALUE).stream()
                .filter(event -> event instanceof TraceEvent.SentinelPublished said
                        && said.event().equals("+vote-for-leader")
                        && !said.text().startsWith(said.sentinel().value()))
                .mapToLong(TraceEvent::timeMicros)
                .findFirst()
                .orElseThrow();
    }

    private static Scene scene(Consumer<VirtualLab> story, Consumer<UserActions> act) {
        return scene(story, (window, lab) -> {}, act);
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
        return language.equals(Locale.ENGLISH) ? "master and Sentinels" : "主节点与 Sentinel";
    }

    private static void failOver(VirtualLab lab) {
        lab.inject(new Fault.KillHost(MASTER_HOST)).toCompletableFuture().join();
        lab.runUntil(SentinelScenes::hasNewMaster, TIMEOUT);
        lab.runFor(3 * SECOND);
    }

    private static void disagree(VirtualLab lab) {
        lab.inject(new Fault.Partition(List.of(MASTER_HOST)))
                .toCompletableFuture()
                .join();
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
