package org.clusterarium.model.availability;

import org.clusterarium.model.topology.SlotSet;

/**
 * The service that some keys have now. Each slot of each shard is in exactly one stretch, and the {@code began} of the next stretch contains its end.
 *
 * @param slots all slots outside a cluster
 * @param began contains the start of this service, and begins at 0 if that may be older than all evidence. For an unknown service, it is when the last one was last proven
 */
public record Stretch(Shard shard, SlotSet slots, Service service, Span began) {
    Stretch only(SlotSet some) {
        return new Stretch(shard, some, service, began);
    }
}
