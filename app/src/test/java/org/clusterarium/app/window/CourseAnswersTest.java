package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.clusterarium.embeddednode.protocol.bus.BusLayout;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.news.News;
import org.clusterarium.model.news.NewsHistory;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.BusContent;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.TraceEvent.BusTraffic;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualExperiment;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonCatalog;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;

/** Plays lessons of the course in their seeded simulations. The right answer of each question must be what happens. */
class CourseAnswersTest {
    private static final long READING_MICROS = 1_000_000;
    private static final long LIMIT_MICROS = 60_000_000;
    private static final int FEW_WRITES = 10;

    /** What happened while a page was open. */
    private record Played(
            Lesson.Page page,
            List<String> printed,
            List<TraceEvent> events,
            List<BusTraffic> messages,
            List<News> news,
            DeploymentSnapshot end) {
        String answer() {
            return page.choices().stream()
                    .filter(Lesson.Choice::isRight)
                    .findFirst()
                    .orElseThrow()
                    .text();
        }

        <T extends TraceEvent> List<T> all(Class<T> kind) {
            return events.stream().filter(kind::isInstance).map(kind::cast).toList();
        }

        List<BusTraffic> sent(BusMessageType... types) {
            return messages.stream()
                    .filter(message -> List.of(types).contains(message.type()))
                    .toList();
        }

        String name(NodeId node) {
            return NodeNames.of(end).of(node);
        }
    }

    /** Plays a lesson, and returns its pages that ask a question. */
    private static List<Played> questions(String id, int writesPerSecond) {
        Lesson lesson = LessonCatalog.lesson(id, Locale.ENGLISH);
        Scenario scenario =
                Scenario.of(LabOptions.of(lesson.lab()), lesson.lab().seed()).withWrites(writesPerSecond);
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options(id, scenario));
        List<Played> pages = new ArrayList<>();
        for (Lesson.Page page : lesson.pages()) {
            long start = lab.nowMicros();
            List<String> printed =
                    page.experiment().map(experiment -> play(experiment, lab)).orElse(List.of());
            lab.runFor(READING_MICROS);
            pages.add(new Played(
                    page,
                    printed,
                    lab.timeline().events(start, lab.nowMicros()),
                    lab.timeline().traffic(start, lab.nowMicros()),
                    new NewsHistory(lab.timeline()).until(lab.nowMicros()),
                    lab.latest()));
        }
        return pages.stream()
                .filter(played -> !played.page().choices().isEmpty())
                .toList();
    }

    private static List<String> play(Experiment experiment, VirtualLab lab) {
        VirtualExperiment played = VirtualExperiment.play(experiment, lab, LIMIT_MICROS);
        assertThat(played.result())
                .as("%s at %s", played.problem(), played.run().waitsFor())
                .isPresent();
        return played.run().typed().stream().map(ExperimentRun.Typed::output).toList();
    }

    @Test
    void onlyAHashTagKeepsKeysTogether() {
        assertThat(questions("key-to-slot", FEW_WRITES))
                .satisfiesExactly(
                        similar -> {
                            assertThat(similar.answer()).startsWith("No");
                            assertThat(similar.printed()).containsExactly("(integer) 2212", "(integer) 8319");
                        },
                        two -> {
                            assertThat(two.answer()).contains("refuses");
                            assertThat(two.printed().getFirst()).startsWith("(error) CROSSSLOT");
                        },
                        tagged -> {
                            assertThat(tagged.answer()).startsWith("Yes");
                            assertThat(tagged.printed()).containsExactly("OK", "(integer) 2326", "(integer) 2326");
                        });
    }

    @Test
    void aJoinSpreadsByGossipAndAFailureNeedsAMajority() {
        List<Played> pages = questions("how-news-spreads", FEW_WRITES);
        Played join = pages.getFirst();
        Played freeze = pages.getLast();

        assertThat(join.answer()).contains("pings and pongs");
        assertThat(join.end().topology().nodes()).hasSize(7);
        assertThat(join.end().knowEachOther()).isTrue();
        assertThat(join.messages())
                .filteredOn(message -> message.type() != BusMessageType.PING && message.type() != BusMessageType.PONG)
                .hasSizeLessThanOrEqualTo(1)
                .allMatch(message -> message.type() == BusMessageType.MEET);

        assertThat(freeze.answer()).contains("most masters");
        TraceEvent.Failed first = freeze.all(TraceEvent.Failed.class).getFirst();
        assertThat(freeze.name(first.subject())).isEqualTo("B");
        assertThat(first.reports()).isEqualTo(2);
        assertThat(freeze.sent(BusMessageType.FAIL)).isNotEmpty();
        assertThat(freeze.all(TraceEvent.Promoted.class))
                .map(promoted -> freeze.name(promoted.node()))
                .containsExactly("B2");
    }

    @Test
    void aMessageHasTheSlotsOfItsSenderAndThreeGossipEntries() {
        List<Played> pages = questions("inside-a-message", FEW_WRITES);
        Played failover = pages.getFirst();
        Played join = pages.getLast();

        assertThat(failover.answer()).isEqualTo("A2 itself");
        TraceEvent.Promoted promoted = failover.all(TraceEvent.Promoted.class).getFirst();
        assertThat(failover.name(promoted.node())).isEqualTo("A2");
        assertThat(failover.sent(BusMessageType.PONG))
                .filteredOn(pong -> pong.timeMicros() == promoted.timeMicros()
                        && pong.from().equals(promoted.node()))
                .map(pong -> pong.content().orElseThrow())
                .hasSize(5)
                .allMatch(header -> header.slots() == 5_461 && header.configEpoch() == promoted.epoch());

        assertThat(join.answer()).isEqualTo("Up to three");
        assertThat(join.messages().stream()
                        .flatMap(message -> message.content().stream())
                        .mapToInt(BusContent::gossip)
                        .max())
                .hasValue(3);
    }

    @Test
    void theSlotsAreFixedAndFillMostOfAPing() {
        List<Played> pages = questions("why-16384-slots", FEW_WRITES);

        assertThat(pages.getFirst().answer()).startsWith("No");
        assertThat(pages.getFirst().printed()).containsExactly("(error) ERR Invalid or out of range slot");
        assertThat(pages.getLast().answer()).isEqualTo("Always " + BusLayout.SLOTS_LENGTH / 1024 + " KB");
        assertThat(pages.getLast().sent(BusMessageType.PING))
                .isNotEmpty()
                .allSatisfy(ping -> assertThat(ping.sizeBytes()).isBetween(2_400, 2_700));
    }

    @Test
    void theBacklogDecidesBetweenPartialAndFullSync() {
        List<Played> pages = questions("partial-and-full-sync", Scenario.DEFAULT_WRITES);

        assertThat(pages).map(Played::answer).containsExactly("The missed writes", "All keys");
        assertThat(pages)
                .map(page -> page.all(TraceEvent.Synchronised.class).stream()
                        .map(sync -> page.name(sync.replica()) + (sync.full() ? " full" : " partial"))
                        .toList())
                .containsExactly(List.of("A2 partial"), List.of("A2 full"));
    }

    @Test
    void aSentinelFindsTheReplicasAndTheOtherSentinelsAgain() {
        List<Played> pages = questions("sentinels-meet", FEW_WRITES);

        assertThat(pages).map(Played::answer).containsExactly("S2 and S3 announce themselves", "The master");
        assertThat(pages.getFirst().all(TraceEvent.SentinelPublished.class))
                .map(TraceEvent.SentinelPublished::event)
                .containsExactlyInAnyOrder("+reset-master", "+slave", "+slave", "+sentinel", "+sentinel");
        assertThat(pages.getFirst().news())
                .map(News::kind)
                .as("what the picture follows")
                .containsExactlyInAnyOrder(NewsKind.SENTINEL, NewsKind.SENTINEL, NewsKind.REPLICA, NewsKind.REPLICA);
        assertThat(pages.getFirst().printed().getLast()).startsWith("OK 3 usable Sentinels");
    }
}
