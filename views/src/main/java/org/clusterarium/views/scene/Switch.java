package org.clusterarium.views.scene;

import java.util.Optional;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.views.control.WordPlaces.Box;

/**
 * The place of a button in the picture.
 *
 * @param host whose button it is; for a link the host at its left, and empty for a new host
 * @param fault that a click injects; empty for the kinds that open something
 */
public record Switch(Kind kind, String host, Box box, Optional<Fault> fault) {
    /** What the button does. */
    public enum Kind {
        KILL,
        BOOT,
        /** Opens the menu of the host. */
        MENU,
        ADD_NODE,
        ADD_HOST,
        CUT,
        CONNECT
    }
}
