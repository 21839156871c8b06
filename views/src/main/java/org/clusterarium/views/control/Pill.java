package org.clusterarium.views.control;

import javafx.css.PseudoClass;
import javafx.scene.control.Label;

/** A word about a state in a rounded box; the colour only repeats what the word says. */
public final class Pill extends Label {
    /** Tones: names of the pseudo-classes {@code :ok :warn :danger :info :muted}. */
    public enum Tone {
        OK("ok"),
        WARN("warn"),
        DANGER("danger"),
        INFO("info"),
        MUTED("muted");

        /** A string rather than a JavaFX {@code PseudoClass}: web pages also use texts that have tones. */
        private final String name;

        Tone(String name) {
            this.name = name;
        }

        /** The pseudo-class of this tone, to use on any node. */
        public PseudoClass pseudoClass() {
            return PseudoClass.getPseudoClass(name);
        }
    }

    public Pill(String text, Tone tone) {
        super(text);
        getStyleClass().add("pill");
        setMinWidth(USE_PREF_SIZE);
        setTone(tone);
    }

    public void setTone(Tone tone) {
        setTone(this, tone);
    }

    /** Gives any node exactly one of the tones. */
    public static void setTone(javafx.scene.Node node, Tone tone) {
        for (Tone each : Tone.values()) {
            node.pseudoClassStateChanged(each.pseudoClass(), each == tone);
        }
    }
}
