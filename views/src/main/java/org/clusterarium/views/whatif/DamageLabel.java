package org.clusterarium.views.whatif;

import java.util.OptionalLong;
import javafx.scene.control.Label;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.whatif.Outlook.Damage;
import org.clusterarium.views.words.Messages;
import org.kordamp.ikonli.javafx.FontIcon;

/** What the loss of a host alone would do: shape, colour and a few words. */
final class DamageLabel extends Label {
    private final Messages texts;

    DamageLabel(Messages texts) {
        this.texts = texts;
        getStyleClass().add("small");
        Parts.wrapped(this);
    }

    /** @param hasSlots whether it is a cluster */
    void show(Damage damage, boolean hasSlots, OptionalLong pauseSeconds) {
        boolean hitsAllKeys = !hasSlots && (damage == Damage.GONE || damage == Damage.PAUSE);
        String key = (hitsAllKeys ? "damage.group." : "damage.") + damage;
        String word = damage == Damage.PAUSE && pauseSeconds.isPresent()
                ? texts.get(key + ".timed", pauseSeconds.getAsLong())
                : texts.get(key);
        if (!getText().equals(word)) {
            setText(word);
            setGraphic(icon(damage));
            Pill.setTone(this, tone(damage));
        }
    }

    static FontIcon icon(Damage damage) {
        return new FontIcon(
                switch (damage) {
                    case NONE -> "mdi2c-check-circle-outline";
                    case PAUSE -> "mdi2t-timer-sand";
                    case UNKNOWN -> "mdi2h-help-circle-outline";
                    case GONE -> "mdi2a-alert-outline";
                    case STOP, LOST -> "mdi2a-alert-octagon-outline";
                });
    }

    static Tone tone(Damage damage) {
        return switch (damage) {
            case NONE -> Tone.OK;
            case PAUSE -> Tone.INFO;
            case UNKNOWN, GONE -> Tone.WARN;
            case STOP, LOST -> Tone.DANGER;
        };
    }
}
