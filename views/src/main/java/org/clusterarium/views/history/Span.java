package org.clusterarium.views.history;

import org.clusterarium.model.history.Period;

/** The preset periods. They end now, and move on with the clock. */
public enum Span {
    MINUTES(10 * Period.MINUTE),
    HOUR(Period.HOUR),
    DAY(Period.DAY),
    WEEK(7 * Period.DAY),
    MONTH(30 * Period.DAY),
    YEAR(365 * Period.DAY);

    private final long micros;

    Span(long micros) {
        this.micros = micros;
    }

    Period before(long nowMicros) {
        return Period.before(nowMicros, micros);
    }
}
