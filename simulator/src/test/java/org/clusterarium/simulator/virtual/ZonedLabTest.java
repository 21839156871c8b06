package org.clusterarium.simulator.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.check.PlacementCheck;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.simulator.lab.LabOptions;
import org.junit.jupiter.api.Test;

class ZonedLabTest {
    @Test
    void aLabInThreeZonesServesAllSlotsAgainAfterTheLossOfOne() {
        VirtualLab lab =
                VirtualLab.form(new VirtualLab.Options("zones", new LabOptions(6, 6, 1, 7000, 1_000).inZones(3), 1));
        lab.runFor(2_000_000);
        List<HostStatus> hosts = lab.latest().hosts();
        assertThat(hosts)
                .map(host -> host.zone().orElseThrow())
                .containsExactly("zone-a", "zone-b", "zone-c", "zone-a", "zone-b", "zone-c");
        assertThat(PlacementCheck.check(lab.latest().topology(), FailureDomains.of(lab.latest())))
                .isEmpty();

        hosts.stream()
                .filter(host -> host.zone().orElseThrow().equals("zone-b"))
                .forEach(host -> lab.inject(new Fault.KillHost(host.host().name())));
        lab.runUntil(now -> now.latest().health().coveredSlots().size() < HashSlot.COUNT, 5_000_000);

        assertThat(lab.tryRunUntil(now -> now.latest().health().coveredSlots().size() == HashSlot.COUNT, 30_000_000))
                .isTrue();
    }
}
