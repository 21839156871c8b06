package org.clusterarium.test.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.lab.LabStartException;
import org.clusterarium.test.window.LabWindow;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.junit.jupiter.api.Test;

/** The living objects of a window while the hosts of its lab die and return in turns. {@code -Dbench.minutes} says for how long. */
class LabGrowthBenchmark {
    private static final int MINUTES = Integer.getInteger("bench.minutes", 15);
    private static final int WAIT_SECONDS = 120;

    @Test
    void memoryThroughManyKills() throws IOException, LabStartException {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        List<Long> megabytes = new ArrayList<>();
        int kills = 0;
        try (LabWindow lab = LabWindow.open(new LabOptions(3, 3, 1, FreePorts.next(2), 1_000))) {
            long began = System.nanoTime();
            while (megabytes.size() < MINUTES) {
                killAndHeal(lab, "host0" + (kills++ % 3 + 1));
                if (Duration.ofNanos(System.nanoTime() - began).toMinutes() > megabytes.size()) {
                    memory.gc();
                    megabytes.add(memory.getHeapMemoryUsage().getUsed() / 1_000_000);
                    System.out.println(kills + " kills: " + megabytes.getLast() + " MB");
                }
            }
        }
        BenchReport report = new BenchReport("lab-growth");
        report.put("kills", kills);
        report.put("living objects after each minute, MB", megabytes);
        report.write();
    }

    private static void killAndHeal(LabWindow lab, String host) {
        Await.until(
                "all serve",
                WAIT_SECONDS,
                () -> failed(lab) == 0 && lab.latest().health().ok());
        lab.session().inject(new Fault.KillHost(host));
        Await.until("the others have noticed", WAIT_SECONDS, () -> failed(lab) > 0);
        long noticed = lab.latest().timeMicros();
        // a host with two masters takes the majority along, so that no failover follows
        Await.until("an election had its time", WAIT_SECONDS, () -> lab.latest().timeMicros() - noticed > 3_000_000);
        lab.session().inject(new Fault.HealAll());
    }

    private static long failed(LabWindow lab) {
        return lab.latest().topology().nodes().stream()
                .filter(node -> !node.isUsable())
                .count();
    }
}
