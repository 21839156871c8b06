package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class IncidentWordsTest {
    @Test
    void aSummaryBeginsWithWhatKubernetesHasReported() {
        NodeId master = new NodeId("a".repeat(40));
        long start = 100_000_000;
        List<IncidentFact> facts = List.of(
                new IncidentFact.PodEvicted(start - 20_000_000, "shop-0", "PreemptionByScheduler"),
                new IncidentFact.MasterFailed(start, master),
                new IncidentFact.WritesRefused(start, 5_461, OptionalLong.of(start + 8_000_000)),
                new IncidentFact.OomKilled(start + 1_000_000, "shop-1"),
                new IncidentFact.NodeNotReady(start + 48_000_000, "node1"));
        Incident incident = new Incident(start, OptionalLong.empty(), Health.HealthState.OUTAGE, facts, Map.of());

        assertThat(new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC).summary(incident))
                .startsWith("Pod shop-0 was evicted to make room")
                .containsOnlyOnce("OOMKilled")
                .contains("node node1 as NotReady. Master", "5,461 slots refused writes");
    }
}
