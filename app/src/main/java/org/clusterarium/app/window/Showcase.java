package org.clusterarium.app.window;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.jspecify.annotations.Nullable;

/** The simulation that the start page replays: a host dies, a replica takes over, and the host returns. It runs once, when it is first asked for. */
final class Showcase implements Supplier<CompletionStage<Deployment>> {
    private static final long SECOND = 1_000_000;
    private static final LabOptions SHAPE = new LabOptions(3, 3, 1, 7000, 3_000);
    private static final String VICTIM = "host02";

    private @Nullable CompletableFuture<Deployment> played;

    @Override
    public synchronized CompletionStage<Deployment> get() {
        if (played == null) {
            played = CompletableFuture.supplyAsync(
                    Showcase::play,
                    task -> Thread.ofPlatform().daemon().name("showcase").start(task));
        }
        return played;
    }

    private static Deployment play() {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("showcase", SHAPE, 42));
        lab.runFor(4 * SECOND);
        lab.inject(new Fault.KillHost(VICTIM));
        lab.runFor(10 * SECOND);
        lab.inject(new Fault.BootHost(VICTIM));
        lab.runFor(8 * SECOND);
        return lab;
    }
}
