package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.health.Notification;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.history.HistoryWords;
import org.junit.jupiter.api.Test;

class LossWordsTest {
    private static final long SECOND = 1_000_000;
    private static final long START = 40 * SECOND;
    private static final long END = 50 * SECOND;
    private static final NodeId OLD = new NodeId("a".repeat(NodeId.LENGTH));
    private static final NodeId NEW = new NodeId("b".repeat(NodeId.LENGTH));
    private static final IncidentFact LOST =
            new IncidentFact.WritesLost(END, OLD, 560, OptionalLong.of(33 * SECOND + 1), 39 * SECOND + 1);

    private final IncidentWords english = new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC);
    private final IncidentWords chinese = new IncidentWords(Locale.SIMPLIFIED_CHINESE, ZoneOffset.UTC);

    private static Incident failover(IncidentFact answer) {
        return new Incident(
                START,
                OptionalLong.of(END),
                HealthState.OUTAGE,
                List.of(
                        new IncidentFact.CutOff(START, OLD),
                        new IncidentFact.WritesRefused(START, 5461, OptionalLong.of(START + SECOND)),
                        new IncidentFact.TookOver(START + SECOND, NEW, OLD),
                        new IncidentFact.Returned(END, OLD),
                        answer),
                Map.of(OLD, NodeAddress.of("db1", 7000), NEW, NodeAddress.of("db2", 7000)));
    }

    @Test
    void aSummaryEndsWithTheAnswer() {
        Incident doubt =
                failover(new IncidentFact.WritesMayBeLost(END, Optional.of(OLD), OptionalLong.of(33 * SECOND)));
        Incident none = failover(new IncidentFact.NoWritesLost(END, Optional.empty()));

        assertThat(english.summary(failover(LOST)))
                .endsWith("took over. At least 560 writes to db1 were lost, from 00:00:33 to 00:00:40.");
        assertThat(english.summary(doubt)).endsWith("Writes to db1 after 00:00:33 may be lost.");
        assertThat(english.summary(none)).endsWith("No write was lost.");
        assertThat(chinese.summary(failover(LOST))).endsWith("从 00:00:33 到 00:00:40，发往 db1 的写入至少丢失了 560 次。");
        assertThat(chinese.summary(doubt)).endsWith("00:00:33 之后发往 db1 的写入可能丢失。");
        assertThat(chinese.summary(none)).endsWith("没有写入丢失。");
    }

    @Test
    void aCertainLossIsInTheHeadlineAndInTheAllClear() {
        HistoryWords history = new HistoryWords(Locale.ENGLISH, ZoneOffset.UTC);
        Incident incident = failover(LOST);

        assertThat(history.headline(incident, END)).startsWith("at least 560 writes were lost at ");
        assertThat(history.title(incident)).contains("at least 560 writes lost");
        assertThat(english.title(
                        new Notification(Notification.Kind.RECOVERED, "orders", HealthState.HEALTHY, incident)))
                .startsWith("An incident of orders is over, but writes were lost.");
    }
}
