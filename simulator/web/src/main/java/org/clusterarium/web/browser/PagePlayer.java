package org.clusterarium.web.browser;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.clusterarium.views.chaos.ExplainedSteps;
import org.clusterarium.views.scene.SlowMotion;
import org.clusterarium.views.scene.StepPace;
import org.clusterarium.views.timeline.TimelineViewModel;

/** Controls playback, that is, which moment a page shows. It waits for elections and explains steps as the window does. Times are microseconds of the lab's clock. */
final class PagePlayer {
    private static final long SEARCH_STEP_MICROS = 100_000;

    private final PageLab lab;
    private final ExplainedSteps explained = new ExplainedSteps();
    private final PageStory story;
    private StepPace pace;
    private long momentMicros;
    private long messageMicros;
    private boolean isLive = true;
    private int chosenLine = -1;

    PagePlayer(PageLab lab) {
        this.lab = lab;
        story = new PageStory(lab, Locale.ENGLISH);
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

    /** All that says which moment is shown, for the address of the page. */
    String place() {
        return LongStream.of(
                        momentMicros - lab.startMicros(),
                        messageMicros - momentMicros,
                        isLive ? 1 : 0,
                        chosenLine + 1,
                        pace.pausedStep().map(step -> step.index() + 1).orElse(0))
                .mapToObj(Long::toString)
                .collect(Collectors.joining("."));
    }

    /**
     * Shows a {@link #place} of the run again.
     *
     * @throws IllegalArgumentException if the text is no place
     */
    void show(String place) {
        if (!place.matches("[0-9]{1,12}\\.-?[0-9]{1,8}\\.[01]\\.[0-9]{1,6}\\.[0-9]{1,2}")) {
            throw new IllegalArgumentException("This is no moment of a run: " + place);
        }
        String[] numbers = place.split("\\.", -1);
        seek(lab.startMicros() + Long.parseLong(numbers[0]));
        messageMicros = momentMicros + Long.parseLong(numbers[1]);
        isLive = numbers[2].equals("1");
        chosenLine = Integer.parseInt(numbers[3]) - 1;
        int steps = Integer.parseInt(numbers[4]);
        if (steps > 0) {
            pace = new StepPace(momentMicros);
        }
        for (int i = 0; i < steps; i++) {
            pace.endPause();
            pace.advance(() -> explained.since(lab.timeline(), pace.lastStepMicros()), momentMicros, 0);
        }
    }

    /** Makes a move of the reader. If a past moment is shown, the run forks there. */
    void act(PageMove.Kind kind, String details) {
        boolean isPausedAtStep = isLive && pace.pausedStep().isPresent();
        lab.forkAt(isLive ? lab.nowMicros() : momentMicros);
        if (!isLive || (!isPausedAtStep && momentMicros == messageMicros)) {
            seek(lab.nowMicros());
            pace = new StepPace(momentMicros);
        }
        lab.act(kind, details);
    }

    /** The line that the moment has reached last, from 0; -1 before the first. */
    int currentLine(List<PageStory.Line> lines) {
        return chosenLine >= 0
                ? chosenLine
                : (int) lines.stream()
                                .filter(line -> line.timeMicros() <= momentMicros)
                                .count()
                        - 1;
    }

    /** Goes to the line before (-1) or after (1) the current one. */
    void step(int lines) {
        goTo(currentLine(story.lines()) + lines);
    }

    /** Goes to a line of the story, from 0. If the story is still shorter, the simulation runs on until the line appears or nothing more can happen. */
    void goTo(int line) {
        for (long end = lab.timeoutMicros(); line >= story.lines().size() && lab.nowMicros() < end; ) {
            lab.runTo(lab.nowMicros() + SEARCH_STEP_MICROS);
        }
        List<PageStory.Line> lines = story.lines();
        boolean isThere = line >= 0 && line < lines.size();
        long startOrEnd = line < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
        seek(isThere ? lines.get(line).timeMicros() : startOrEnd);
        chosenLine = isThere ? line : -1;
    }
}
