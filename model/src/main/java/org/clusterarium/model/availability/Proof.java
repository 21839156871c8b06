package org.clusterarium.model.availability;

import java.util.Optional;

/**
 * What a rule has found.
 *
 * @param at contains a moment at which the service was so
 * @param began contains the start of this service, if the evidence dates it
 */
record Proof(Service service, Span at, Optional<Span> began) {
    Proof(Service service, Span at) {
        this(service, at, Optional.empty());
    }

    Proof with(Span more) {
        return new Proof(service, at.with(more), began);
    }
}
