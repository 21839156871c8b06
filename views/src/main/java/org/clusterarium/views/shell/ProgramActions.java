package org.clusterarium.views.shell;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.clusterarium.model.watch.Deployment;

/**
 * What concerns the program rather than a deployment. Nothing here may block.
 *
 * @param version lines for a report about a problem
 * @param startLab starts the usual lab, or shows it if it runs
 * @param showcase gives a simulation that has ended, for the start page; the same one each time
 * @param quit closes the window and ends the program
 */
public record ProgramActions(
        List<String> version, Runnable startLab, Supplier<CompletionStage<Deployment>> showcase, Runnable quit) {}
