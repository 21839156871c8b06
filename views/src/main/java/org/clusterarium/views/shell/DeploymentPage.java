package org.clusterarium.views.shell;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.LongConsumer;
import javafx.scene.layout.Region;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.futures.FuturesViewModel;
import org.clusterarium.views.words.Messages;

/**
 * A page about the deployment that is shown.
 *
 * @param id its texts are {@code tab.<id>} and {@code action.show.<id>}
 * @param scope the kind of deployment that the page applies to
 */
record DeploymentPage(String id, Place place, Scope scope, Function<Context, Content> factory) {
    enum Scope {
        ALL,
        /** Deployments that accept faults: labs on real sockets, and simulations. */
        LABS,
        SIMULATIONS,
        /** Deployments with a cluster bus. */
        CLUSTERS,
        /** Deployments that Sentinels monitor. */
        SENTINELS,
        /** Real servers that can be queried; not simulations. */
        SERVERS,
        /** Deployments that are reached through Kubernetes. */
        PODS,
        /** Deployments with a recorded history. */
        RECORDED
    }

    /** Where in the window a page is shown. */
    enum Place {
        /** The page stands in the column at the right of the picture. */
        LIVE,
        PERFORMANCE,
        DATA,
        HISTORY,
        CONFIGURATION,
        /** The page takes the place of the picture. */
        TABLES,
        /** Over every tab. */
        DRAWER;

        /** The places that are tabs of the top bar, in their order. */
        static final List<Place> TABS = List.of(LIVE, PERFORMANCE, DATA, HISTORY, CONFIGURATION);

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The dependencies from which pages are built. */
    record Context(WindowViewModel window, LabControl lab, FuturesViewModel futures, Locale language) {
        Messages texts(Class<?> owner, String name) {
            return Messages.of(owner, name, language);
        }
    }

    /**
     * The view of a page.
     *
     * @param pulse called with every frame in which the page is shown, with the microseconds since the last one
     */
    record Content(Region view, LongConsumer pulse, Runnable dispose) {}
}
