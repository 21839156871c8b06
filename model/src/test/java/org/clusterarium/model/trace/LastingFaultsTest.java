package org.clusterarium.model.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.deployment.Fault;
import org.junit.jupiter.api.Test;

class LastingFaultsTest {
    private static final Fault.NetworkLatency SLOW = new Fault.NetworkLatency(20_000, 30_000, 0);

    private final RecordedTimeline timeline = new RecordedTimeline();

    private void inject(long at, Fault fault) {
        timeline.append(new TraceEvent.FaultInjected(at, fault));
    }

    @Test
    void theLatestOfEachSubjectCountsUntilItIsHealed() {
        Fault.Partition two = new Fault.Partition(List.of("host01", "host02"));
        inject(10, new Fault.Mute(List.of("host01")));
        inject(20, SLOW);
        inject(30, new Fault.KillHost("host03"));
        inject(40, two);
        inject(50, new Fault.HealPartition());
        inject(60, new Fault.HealAll());

        assertThat(LastingFaults.at(timeline, 9)).isEqualTo(LastingFaults.NONE);
        assertThat(LastingFaults.at(timeline, 35).all()).containsExactly(SLOW, new Fault.Mute(List.of("host01")));
        assertThat(LastingFaults.at(timeline, 40).all()).containsExactly(two, SLOW);
        assertThat(LastingFaults.at(timeline, 50).all()).containsExactly(SLOW);
        assertThat(LastingFaults.at(timeline, 60)).isEqualTo(LastingFaults.NONE);
    }

    @Test
    void disksLinesAndClocksAreOfOneHostEach() {
        Fault.SlowLine slow = new Fault.SlowLine("host01", 1_000, 2_000, 0);
        inject(10, slow);
        inject(20, new Fault.FullDisk("host01"));
        inject(30, new Fault.SlowDisk("host02", 5_000));
        inject(40, new Fault.SlowDisk("host01", 5_000));
        inject(50, new Fault.WrongClock("host02", 9));
        inject(60, new Fault.WrongClock("host02", 0));

        LastingFaults now = LastingFaults.at(timeline, 70);

        assertThat(now.of("host01")).containsExactly(new Fault.SlowDisk("host01", 5_000), slow);
        assertThat(now.of("host02")).containsExactly(new Fault.SlowDisk("host02", 5_000));
        assertThat(now.of("host03")).isEmpty();
    }

    @Test
    void hostsAreCutOffAndConnectedOneByOne() {
        assertThat(LastingFaults.NONE.toggleCutOff("host02")).isEqualTo(new Fault.Partition(List.of("host02")));
        LastingFaults one = new LastingFaults(List.of(SLOW, new Fault.Partition(List.of("host02"))));
        assertThat(one.weather()).isEqualTo(SLOW);
        assertThat(one.toggleCutOff("host01")).isEqualTo(new Fault.Partition(List.of("host01", "host02")));
        assertThat(one.toggleCutOff("host02")).isEqualTo(new Fault.HealPartition());
    }
}
