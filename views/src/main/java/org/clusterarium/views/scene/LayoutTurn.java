package org.clusterarium.views.scene;

import java.util.Optional;
import java.util.OptionalLong;

/** The progress of the nodes on their way to the other layout. It runs on the wall clock, because the user can turn a picture whose time stands. */
public final class LayoutTurn {
    private static final double MICROS = 600_000;

    private Optional<Boolean> wasRing = Optional.empty();
    private OptionalLong sinceMicros = OptionalLong.empty();

    /** From 0 when the layout has just changed, to 1 when the nodes have arrived. Call it with each frame. */
    public double progress(boolean isRing, long wallMicros) {
        if (wasRing.filter(before -> before != isRing).isPresent()) {
            sinceMicros = OptionalLong.of(wallMicros);
        }
        wasRing = Optional.of(isRing);
        return sinceMicros.isEmpty() ? 1 : Math.clamp((wallMicros - sinceMicros.getAsLong()) / MICROS, 0.0, 1.0);
    }
}
