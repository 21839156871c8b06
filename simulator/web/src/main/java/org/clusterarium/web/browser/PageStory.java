package org.clusterarium.web.browser;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.views.chaos.MomentSentence;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.chaos.StorySentence;
import org.clusterarium.views.chaos.WriteLines;
import org.clusterarium.views.lesson.ExperimentWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** The story of a page: the window's lines about the cluster, and between them what became of the client's writes. The window has other places for those. */
final class PageStory {
    /** The kind of the lines that the window's story lacks. */
    private static final String CLIENT = "CLIENT";

    /** Polls show the end of an outage within this time. Its length is told after the lines that say why it ended. */
    private static final long POLLED_MICROS = 500_000;

    private final PageLab lab;
    private final Locale language;
    private final Narrator narrator;
    private List<Object> cacheKey = List.of();
    private List<Line> lines = List.of();

    /**
     * One line.
     *
     * @param timeMicros from when on the picture shows it, on the lab's clock
     * @param time since the fault, as text; empty for a line about the client
     * @param large the same as the large sentence, with its reason
     */
    record Line(
            long timeMicros, String time, String text, StorySentence.Mood mood, String kind, MomentSentence large) {}

    PageStory(PageLab lab, Locale language) {
        this.lab = lab;
        this.language = language;
        narrator = new Narrator(language);
    }

    /** All lines, in their order. They are cached and rebuilt only after a new event or snapshot. */
    List<Line> lines() {
        DeploymentSnapshot last = lab.timeline().snapshotAt(Long.MAX_VALUE);

        List<SlotTransfer> failed =
                lab.run().transfers().stream().filter(SlotTransfer::hasFailed).toList();
        List<Object> key = List.of(
                lab.timeline(),
                lab.timeline().eventCount(),
                narrator.changeCount(lab.timeline()),
                last.timeMicros(),
                failed);
        if (!key.equals(cacheKey)) {
            cacheKey = key;
            List<Line> all = new ArrayList<>();
            narrator.lines(lab.timeline(), lab.startMicros()).forEach(line -> all.add(ofCluster(line)));
            new WriteLines(language)
                    .of(lab.timeline())
                    .forEach(line -> all.add(ofClient(
                            line.timeMicros(),
                            line.sentence(),
                            line.isLoss() ? StorySentence.Mood.BAD : StorySentence.Mood.NEUTRAL)));
            overlapping(last.probe().outages())
                    .forEach(outages -> ofOutage(outages).ifPresent(all::add));
            failed.forEach(transfer -> all.add(ofFailed(transfer)));
            all.sort(Comparator.comparingLong(Line::timeMicros));
            lines = all;
        }
        return lines;
    }

    private Line ofCluster(Narrator.Line line) {
        StorySentence said = line.sentence();
        return new Line(
                line.timeMicros(),
                said.time(),
                said.text(),
                said.mood(),
                said.kind().name(),
                narrator.say(said));
    }

    private static Line ofClient(long micros, MomentSentence sentence, StorySentence.Mood mood) {
        return new Line(micros, "", sentence.now().replaceFirst("[.\u3002]$", ""), mood, CLIENT, sentence);
    }

    /** Groups the outages that overlap: a reader sees one outage, even if it spreads from some slots to all. */
    private static List<List<ProbeReport.Outage>> overlapping(List<ProbeReport.Outage> outages) {
        List<List<ProbeReport.Outage>> groups = new ArrayList<>();
        long endMicros = Long.MIN_VALUE;
        for (ProbeReport.Outage outage : outages.stream()
                .sorted(Comparator.comparingLong(ProbeReport.Outage::fromMicros))
                .toList()) {
            if (outage.fromMicros() > endMicros) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(outage);
            endMicros = Math.max(endMicros, outage.toMicros().orElse(Long.MAX_VALUE));
        }
        return groups;
    }

    /** Empty while the outage lasts, or if it lasted only an instant. */
    private Optional<Line> ofOutage(List<ProbeReport.Outage> outages) {
        ProbeReport probe = new ProbeReport(0, 0, OptionalLong.empty(), outages);
        if (probe.isDown()) {
            return Optional.empty();
        }
        long end = outages.stream()
                .mapToLong(outage -> outage.toMicros().orElseThrow())
                .reduce(0, Math::max);
        List<String> said = new ExperimentWords(language)
                .outage(new ExperimentRun.Result(
                        probe.longestOutage(0, end),
                        false,
                        0,
                        OptionalLong.empty(),
                        probe.longestOutageOfAllSlots(0, end),
                        false));
        return said.stream()
                .findFirst()
                .filter(any -> end + POLLED_MICROS <= lab.deployment().latest().timeMicros())
                .map(length -> ofClient(
                        end + POLLED_MICROS,
                        new MomentSentence(length, said.size() > 1 ? said.getLast() : ""),
                        StorySentence.Mood.NEUTRAL));
    }

    private Line ofFailed(SlotTransfer transfer) {
        Messages texts = Messages.of(PageStory.class, "Page", language);
        Quantities quantities = new Quantities(language);
        String what = texts.get(
                "drag.stopped", quantities.count(transfer.movedSlots()), quantities.count(transfer.allSlots()));
        return ofClient(
                transfer.endMicros(), new MomentSentence(what, texts.get("drag.stopped.next")), StorySentence.Mood.BAD);
    }
}
