package org.clusterarium.model.check;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Set;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.topology.Capability;

/** Declares the area, health state and remedy of a kind of finding. Every kind has this annotation. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Judgement {
    Area area();

    /** The health state of the deployment if this is its worst finding. A kind whose state depends on its evidence overrides {@link Finding#state}. */
    HealthState state();

    Finding.Remedy remedy();

    /** What a check looks at, in the order of a report. */
    enum Area {
        SLOTS(Capability.SLOTS),
        VIEWS(Capability.BUS),
        MEMBERS(Capability.BUS),
        EPOCHS(Capability.EPOCHS),
        /** Whether the servers accept reads and writes of clients. */
        SERVICE,
        PLACEMENT,
        REPLICATION,
        SENTINELS,
        CONFIGURATION;

        private final Set<Capability> needs;

        Area(Capability... needs) {
            this.needs = Set.of(needs);
        }

        /** The capabilities that a deployment needs for this area to apply. */
        public Set<Capability> needs() {
            return needs;
        }
    }
}
