package org.clusterarium.views.scene;

import java.util.Optional;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.views.control.LabelPlacer.Box;

/**
 * A button in the picture, with its position.
 *
 * @param host the button's host; for a link, the host at its left; empty for the button that adds a host
 * @param fault the fault that a click injects; empty for the kinds that open something
 */
public record Switch(Kind kind, String host, Box box, Optional<Fault> fault) {
    /** What the button does. */
    public enum Kind {
        KILL,
        BOOT,
        RESUME,
        /** Opens the menu of the host. */
        MENU,
        ADD_NODE,
        ADD_HOST,
        CUT,
        CONNECT;

        /** Whether it is the button that stops the processes of a host, or lets them run again. */
        public boolean isPower() {
            return this == KILL || this == BOOT || this == RESUME;
        }
    }
}
