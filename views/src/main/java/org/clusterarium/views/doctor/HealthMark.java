package org.clusterarium.views.doctor;

import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.views.control.Pill.Tone;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shape and colour of each state, the same everywhere. Warm colours mean trouble and nothing else. */
public enum HealthMark {
    OUTAGE("mdi2a-alert-octagon", Tone.DANGER),
    UNKNOWN("mdi2p-progress-question", Tone.MUTED),
    AT_RISK("mdi2a-alert", Tone.WARN),
    MAINTENANCE("mdi2p-pause-box", Tone.INFO),
    HEALTHY("mdi2c-check-bold", Tone.OK);

    private final String literal;
    private final Tone tone;

    HealthMark(String literal, Tone tone) {
        this.literal = literal;
        this.tone = tone;
    }

    public static HealthMark of(HealthState state) {
        return valueOf(state.name());
    }

    public FontIcon icon() {
        return new FontIcon(literal);
    }

    public Tone tone() {
        return tone;
    }
}
