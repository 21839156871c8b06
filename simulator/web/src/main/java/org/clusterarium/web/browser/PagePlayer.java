package org.clusterarium.web.browser;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.views.chaos.ExplainedSteps;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.scene.SlowMotion;
import org.clusterarium.views.scene.StepPace;
import org.clusterarium.views.timeline.TimelineViewModel;

/** Controls playback, that is, which moment a page shows. It waits for elections and explains steps as the window does. Times are microseconds of the lab's clock. */
final class PagePlayer {
    private static final long SEARCH_STEP_MICROS = 100_000;

    private final PageLab lab;
    private final ExplainedSteps explained = new ExplainedSteps();
    private final Narrator narrator = new Narrator(Locale.ENGLISH);
    private StepPace pace;
    private long momentMicros;
    private long messageMicros;
    private boolean isLive = true;
    private int chosenLine = -1;

    PagePlayer(PageLab lab) {
        this.lab = lab;
        momentMicros = lab.nowMicros();
        messageMicros = momentMicros;
        pace = new StepPace(momentMicros);
    }

    long momentMicros() {
        return momentMicros;
    }

    /** The time at which labelled messages are drawn; see {@link SlowMotion}. */
    long messageMicros() {
        return messageMicros;
    }

    /** False while the reader looks at the past. */
    boolean isLive() {
        return isLive;
    }

    Optional<StepPace.Step> explainedStep() {
        return pace.pausedStep();
    }

    /** The story line that the reader has jumped to, from 0; -1 during playback. */
    int chosenLine() {
        return chosenLine;
    }

    /** @param speed lab time per unit of wall time, or {@link TimelineViewModel#EXPLAIN} */
    void play(long wallMicros, double speed) {
        chosenLine = -1;
        if (speed == TimelineViewModel.EXPLAIN) {
            explain(wallMicros);
        } else {
            messageMicros += Math.round(wallMicros * speed);
            lab.runTo(messageMicros);
            isLive = messageMicros >= lab.nowMicros() - 1_000;
            momentMicros =
                    speed <= 1 && allowsSlowMotion() ? SlowMotion.moment(lab.timeline(), messageMicros) : messageMicros;
            pace = new StepPace(momentMicros + 1);
        }
    }

    private void explain(long wallMicros) {
        long targetMicros = momentMicros + wallMicros;
        if (pace.pausedStep().isEmpty()) {
            lab.runTo(targetMicros);
            isLive |= targetMicros >= lab.nowMicros();
        }
        momentMicros = pace.advance(
                () -> explained.since(lab.timeline(), pace.lastStepMicros()),
                Math.min(targetMicros, lab.nowMicros()),
                wallMicros);
        messageMicros = pace.pausedStep().isPresent() ? messageTime() : momentMicros;
    }

    private boolean allowsSlowMotion() {
        return lab.timeline().snapshotAt(momentMicros).nodes().size() <= SlowMotion.MAX_NODES;
    }

    private long messageTime() {
        return allowsSlowMotion() ? SlowMotion.messageTime(lab.timeline(), momentMicros) : momentMicros;
    }

    /** Shows a moment, clamped to the start and end of the run. */
    void seek(long micros) {
        momentMicros = Math.max(lab.startMicros(), Math.min(micros, lab.nowMicros()));
        messageMicros = messageTime();
        isLive = momentMicros == lab.nowMicros();
        pace = new StepPace(momentMicros + 1);
        chosenLine = -1;
    }

    /** Prepares for an action of the reader. If a past moment is shown, the run forks there. */
    void prepareMove() {
        boolean isPausedAtStep = isLive && pace.pausedStep().isPresent();
        lab.forkAt(isLive ? lab.nowMicros() : momentMicros);
        if (!isLive || (!isPausedAtStep && momentMicros == messageMicros)) {
            seek(lab.nowMicros());
            pace = new StepPace(momentMicros);
        }
    }

    /** The line that the moment has reached last, from 0; -1 before the first. */
    int currentLine(List<Narrator.Line> lines) {
        return chosenLine >= 0
                ? chosenLine
                : (int) lines.stream()
                                .filter(line -> line.timeMicros() <= momentMicros)
                                .count()
                        - 1;
    }

    /** Goes to the line before (-1) or after (1) the current one. */
    void step(int lines) {
        goTo(currentLine(lines()) + lines);
    }

    /** Goes to a line of the story, from 0. If the story is still shorter, the simulation runs on until the line appears or nothing more can happen. */
    void goTo(int line) {
        for (long end = lab.timeoutMicros(); line >= lines().size() && lab.nowMicros() < end; ) {
            lab.runTo(lab.nowMicros() + SEARCH_STEP_MICROS);
        }
        List<Narrator.Line> lines = lines();
        boolean isThere = line >= 0 && line < lines.size();
        long startOrEnd = line < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
        seek(isThere ? lines.get(line).timeMicros() : startOrEnd);
        chosenLine = isThere ? line : -1;
    }

    private List<Narrator.Line> lines() {
        return narrator.lines(lab.timeline(), lab.startMicros());
    }
}
