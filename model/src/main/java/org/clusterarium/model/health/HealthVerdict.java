package org.clusterarium.model.health;

import java.util.OptionalLong;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;

/**
 * The health of a deployment at the moment shown, with its reasons.
 *
 * @param suppression the risks that the user has accepted, and planned maintenance
 * @param isOperating whether an operation of this program is under way
 * @param silentSince when the last answer came, by the clock of the deployment; empty while servers answer
 */
public record HealthVerdict(
        Health health, AlarmSuppression suppression, boolean isOperating, OptionalLong silentSince) {
    /** Returns the verdict for a present that no answer has confirmed since this time: unknown, unless an outage was seen last. */
    public HealthVerdict unconfirmedSince(long micros) {
        return health.state() == Health.HealthState.OUTAGE
                ? this
                : new HealthVerdict(
                        new Health(Health.HealthState.UNKNOWN, health.findings(), health.accepted()),
                        suppression,
                        isOperating,
                        OptionalLong.of(micros));
    }
}
