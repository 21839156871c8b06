package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.app.page.InventedNames;
import org.clusterarium.app.page.WebPage;
import org.clusterarium.app.storage.AtomicFile;
import org.clusterarium.simulator.twin.Scenario;

/** Saves a simulation as a web page. */
public final class PageJob {
    private final Jobs.Console console;

    public PageJob(Jobs.Console console) {
        this.console = console;
    }

    public int save(Scenario scenario, PageRequest request) {
        List<String> real = InventedNames.of(scenario).realNames();
        if (!real.isEmpty() && request.names() == PageRequest.Names.ASK) {
            return console.failed("The page would contain the names of real hosts: " + String.join(", ", real)
                    + ". Add --replace-names to replace them, or --keep-names to save them.");
        }
        Scenario shown = request.names() == PageRequest.Names.REPLACE
                ? InventedNames.of(scenario).in(scenario)
                : scenario;
        Path file = request.file();
        try {
            AtomicFile.publish(
                    file, WebPage.of(shown, request.isJavaScript() ? WebPage.Kind.JAVASCRIPT : WebPage.Kind.WASM));
        } catch (IOException e) {
            return console.failed(ClusterJob.words(e));
        }
        console.tell(
                () -> new ObjectMapper().createObjectNode().put("file", file.toString()),
                () -> console.out().println("Saved as " + file + ". Open it in a browser."));
        return 0;
    }
}
