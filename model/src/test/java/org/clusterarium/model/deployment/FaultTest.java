package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.EachKind;
import org.clusterarium.model.text.WireNames;
import org.junit.jupiter.api.Test;

class FaultTest {
    private static final List<Fault> EACH = EachKind.of(Fault.class);

    @Test
    void everyFaultKnowsItsRepair() {
        assertThat(EACH)
                .filteredOn(fault -> fault instanceof Fault.OfProcesses process
                        && (process.change() == Fault.Change.KILL || process.change() == Fault.Change.PAUSE))
                .hasSizeGreaterThan(2)
                .allMatch(fault -> fault.healedBy().isPresent());
        assertThat(EACH)
                .filteredOn(fault -> fault.healedBy().isPresent())
                .allMatch(fault -> fault.healedBy().orElseThrow().healedBy().isEmpty());
        assertThat(Fault.NetworkLatency.QUIET.healedBy()).isEmpty();
    }

    /** Recordings and scenarios that were saved have these names. New ones are welcome. */
    @Test
    void namesInSavedFilesStay() {
        assertThat(WireNames.kinds(Fault.class))
                .containsKeys(
                        "KillHost",
                        "BootHost",
                        "PauseHost",
                        "ResumeHost",
                        "EmptyHost",
                        "MoveHost",
                        "KillNode",
                        "BootNode")
                .containsKeys("PauseNode", "ResumeNode", "HealAll", "Partition", "Mute", "HealPartition", "SlowLine")
                .containsKeys("NarrowLine", "HealLine", "FullDisk", "SlowDisk", "HealDisk", "WrongClock", "Weather");
    }

    @Test
    void onlyOurOwnHostsAreBroken() {
        assertThat(EACH)
                .allMatch(fault -> fault.isPossibleIn(DeploymentKind.SIMULATED_LAB))
                .allMatch(fault -> fault.isPossibleIn(DeploymentKind.EMBEDDED_LAB) != fault instanceof Fault.OfClock)
                .noneMatch(fault -> fault.isPossibleIn(DeploymentKind.REMOTE))
                .noneMatch(fault -> fault.isPossibleIn(DeploymentKind.RECORDING));
    }
}
