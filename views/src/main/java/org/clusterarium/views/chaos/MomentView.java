package org.clusterarium.views.chaos;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.scene.StepPace;
import org.clusterarium.views.words.WrappedAddresses;

/** A label that says what happens now and what comes next. Its size is fixed, so that the layout does not shift when the text changes. */
public final class MomentView extends Label {
    /** Granularity of the times that it displays. */
    private static final long TICK_MICROS = 100_000;

    private static final long HEADLINE_MICROS = 12_000_000;

    private final MomentViewModel moment;
    private final UnaryOperator<MomentSentence> lesson;
    private final Narrator narrator;
    private Optional<StepPace.Step> explained = Optional.empty();
    private DeploymentSnapshot snapshot = DeploymentSnapshot.EMPTY;
    private long writtenAt = Long.MIN_VALUE;
    private MomentSentence sentence = MomentSentence.NONE;
    private Optional<StringProperty> headlineText = Optional.empty();
    private String above = "";
    private boolean isNews;
    private String shownText = "";
    private long shownSinceMicros;

    /** @param lesson may shorten the sentence, or put the result of an experiment in its place */
    public MomentView(MomentViewModel moment, UnaryOperator<MomentSentence> lesson, Locale language) {
        this.moment = moment;
        this.lesson = lesson;
        narrator = new Narrator(language);
        setId("moment");
        getStyleClass().add("moment");
        getStylesheets()
                .add(Objects.requireNonNull(MomentView.class.getResource("Chaos.css"))
                        .toExternalForm());
        setWrapText(true);
        setMaxWidth(Double.MAX_VALUE);
    }

    /** The text for a headline above this label: the first part of a sentence that must be large, and empty otherwise. This label then has the second part only. */
    public ObservableValue<String> lead() {
        StringProperty made = new SimpleStringProperty("");
        headlineText = Optional.of(made);
        return made;
    }

    /** Sets the headline above this label. The label does not repeat that sentence. */
    public void setAbove(String headline) {
        above = headline;
    }

    /** Called once per frame. */
    public void refresh() {
        long now = moment.timeMicros().get();
        Optional<Timeline> timeline = moment.timeline();
        long usualTick = moment.hasManyNodes() ? ChaosViewModel.COARSE_TICK_MICROS : TICK_MICROS;
        long tick = moment.isExact() ? 1 : usualTick;
        boolean mustRewrite = snapshot != moment.snapshot().get()
                || !explained.equals(moment.explainedStep())
                || Math.floorDiv(now, tick) != Math.floorDiv(writtenAt, tick) && mayHaveChanged(timeline, now);
        if (mustRewrite) {
            snapshot = moment.snapshot().get();
            writtenAt = now;
            explained = moment.explainedStep();
            Optional<MomentSentence> news = timeline.flatMap(past -> narrator.news(past, now, explained));
            isNews = news.isPresent();
            sentence = news.or(() -> timeline.map(past -> narrator.say(past, now, Optional.empty())))
                    .orElse(MomentSentence.NONE);
        }
        MomentSentence displayed = explained.isPresent() ? sentence : lesson.apply(sentence);
        boolean isInHeadline = takesHeadline(displayed, now);
        headlineText.ifPresent(headline -> headline.set(isInHeadline ? displayed.now() : ""));
        MomentSentence rest = withoutHeadline(displayed);
        String whole = WrappedAddresses.unbroken(isInHeadline ? displayed.next() : rest.whole());
        String text = isInHeadline || fits(whole) ? whole : WrappedAddresses.unbroken(rest.now());
        if (!text.equals(getText())) {
            setText(text);
        }
    }

    private MomentSentence withoutHeadline(MomentSentence full) {
        String now = full.now();
        // the reason of a verdict has no full stop
        String repeated = above + narrator.fullStop();
        if (!now.startsWith(repeated)) {
            return full;
        }
        String rest = now.substring(repeated.length()).strip();
        if (!rest.isEmpty()) {
            return new MomentSentence(rest, full.next());
        }
        return full.next().isEmpty() ? full : new MomentSentence(full.next(), "");
    }

    /** Whether the sentence takes over the headline. A step, key event or lesson result does so for a while; then the deployment's health returns. */
    private boolean takesHeadline(MomentSentence displayed, long nowMicros) {
        boolean isSpecial = isNews || !displayed.now().equals(sentence.now());
        // a look at the past must not make an old answer new again
        if (!displayed.now().equals(shownText) && (isSpecial || nowMicros >= shownSinceMicros)) {
            shownText = displayed.now();
            shownSinceMicros = nowMicros;
        }
        return headlineText.isPresent() && isSpecial && Math.abs(nowMicros - shownSinceMicros) < HEADLINE_MICROS;
    }

    /** Whether the passage of time may have changed the sentence. During a failover it counts down. */
    private boolean mayHaveChanged(Optional<Timeline> timeline, long now) {
        return now < writtenAt
                || !sentence.next().isEmpty()
                || timeline.filter(past -> !past.events(writtenAt + 1, now + 1).isEmpty())
                        .isPresent();
    }

    private boolean fits(String text) {
        double width = getWidth() - snappedLeftInset() - snappedRightInset();
        if (width <= 0) {
            return true;
        }
        Text measured = new Text(text);
        measured.setFont(getFont());
        // as in a label, whose lines are higher than those of a plain text
        measured.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER);
        measured.setWrappingWidth(width);
        return measured.getLayoutBounds().getHeight() <= getHeight() - snappedTopInset() - snappedBottomInset() + 1;
    }
}
