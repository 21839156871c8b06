package org.clusterarium.views.futures;

import java.util.OptionalLong;
import org.clusterarium.model.watch.Deployment;

/**
 * A simulation in the tree of forks, with its results. They are counted from the tree's first fork, so that they can be compared.
 *
 * @param depth 0 for a root, otherwise one more than the simulation it was forked from
 * @param isShown whether it is the window's current deployment
 * @param isCompared whether it is shown beside the current one
 * @param outageMicros the longest time for which some slot refused writes
 * @param lost acknowledged writes that were lost; empty until they were counted
 * @param difference the first event that differs from its parent, in words; empty if there is none yet
 */
public record FutureSummary(
        Deployment simulation,
        int depth,
        boolean isShown,
        boolean isCompared,
        long outageMicros,
        long refused,
        OptionalLong lost,
        String difference) {}
