package org.clusterarium.views.chaos;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javafx.scene.layout.FlowPane;
import org.clusterarium.model.check.Light;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** Whether all is well, in a few words that can be read from afar. */
public final class LightsView extends FlowPane {
    private static final List<Light.Answer> WORST_FIRST =
            List.of(Light.Answer.NO, Light.Answer.UNKNOWN, Light.Answer.YES);
    /** What clients notice comes first. */
    private static final List<Light.Question> BY_WEIGHT = List.of(
            Light.Question.TAKES_WRITES,
            Light.Question.WRITES_KEPT,
            Light.Question.SERVED,
            Light.Question.ONE_MASTER,
            Light.Question.SOLE_MASTER,
            Light.Question.AGREED);

    private final Messages messages;
    private final Quantities quantities;
    private List<Light> shown = List.of();
    private boolean isBrief;

    /** @param messages of the bundle {@code Chaos} */
    public LightsView(Messages messages) {
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        setId("lights");
        getStyleClass().add("lights");
        getStylesheets()
                .add(Objects.requireNonNull(LightsView.class.getResource("Chaos.css"))
                        .toExternalForm());
    }

    /** Whether there is one line only: what is wrong comes first then, and what finds no room is left out. */
    void setBrief(boolean brief) {
        if (isBrief != brief) {
            isBrief = brief;
            show(shown);
        }
    }

    @Override
    protected double computePrefHeight(double width) {
        return isBrief && !getChildren().isEmpty()
                ? snappedTopInset() + getChildren().getFirst().prefHeight(-1) + snappedBottomInset()
                : super.computePrefHeight(width);
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        getChildren().forEach(pill -> pill.setVisible(!isBrief || pill.getLayoutY() < getHeight()));
    }

    public void show(List<Light> all) {
        shown = all;
        List<Light> lights = isBrief
                ? all.stream()
                        .sorted(Comparator.comparing((Light light) -> WORST_FIRST.indexOf(light.answer()))
                                .thenComparing(light -> BY_WEIGHT.indexOf(light.question())))
                        .toList()
                : all;
        while (getChildren().size() < lights.size()) {
            getChildren().add(new Pill("", Tone.MUTED));
        }
        getChildren().remove(lights.size(), getChildren().size());
        for (int i = 0; i < lights.size(); i++) {
            Light light = lights.get(i);
            Pill pill = (Pill) getChildren().get(i);
            pill.setText(text(light));
            pill.setTone(
                    switch (light.answer()) {
                        case YES -> Tone.OK;
                        case NO -> Tone.DANGER;
                        case UNKNOWN -> Tone.MUTED;
                    });
        }
        Parts.show(this, !lights.isEmpty());
    }

    private String text(Light light) {
        String figure = light.question() == Light.Question.TAKES_WRITES
                ? quantities.roughSeconds(light.figure())
                : quantities.count(light.figure());
        String answer =
                light.question() == Light.Question.TAKES_WRITES && light.answer() == Light.Answer.NO && isPartlyServed()
                        ? "partly"
                        : light.answer().name();
        return messages.get(("light." + light.question() + "." + answer).toLowerCase(Locale.ROOT), figure);
    }

    /** Whether some slots still take writes, or may do so. */
    private boolean isPartlyServed() {
        return shown.stream()
                .anyMatch(light -> light.question() == Light.Question.SERVED && light.figure() < HashSlot.COUNT);
    }
}
