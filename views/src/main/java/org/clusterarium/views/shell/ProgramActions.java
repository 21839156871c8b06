package org.clusterarium.views.shell;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.clusterarium.model.watch.Deployment;

/**
 * Actions that concern the program rather than a deployment. None of them may block.
 *
 * @param version the version lines for a bug report
 * @param startLab starts the default lab, or shows it if it is running
 * @param showcase supplies a finished simulation for the start page; the same one each time
 * @param quit closes the window and ends the program
 */
public record ProgramActions(
        List<String> version, Runnable startLab, Supplier<CompletionStage<Deployment>> showcase, Runnable quit) {}
