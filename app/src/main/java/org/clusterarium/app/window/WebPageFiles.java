package org.clusterarium.app.window;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.app.page.InventedNames;
import org.clusterarium.app.page.WebPage;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Simulations;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;

/** Saves what is shown as a web page: a simulation as it is, anything else as a copy. */
final class WebPageFiles extends WindowFiles {
    private final NamesQuestion question;

    /** Asks whether a file may contain the names of real hosts, on the window's thread. */
    interface NamesQuestion {
        /** Whether to replace them; empty if nothing shall be saved. */
        Optional<Boolean> replaces(List<String> names);
    }

    WebPageFiles(WindowViewModel window, FileDialogs dialogs, NamesQuestion question) {
        super(window, dialogs);
        this.question = question;
    }

    @Override
    void install() {
        window.files(FileAction.SAVE_PAGE).set(Optional.of(this::save));
    }

    private void save() {
        Optional<Deployment> shown = window.moment().deployment().get();
        Optional<Simulations> port = window.simulations().get();
        if (shown.isPresent() && port.isPresent()) {
            port.get().describe(shown.get()).whenComplete((text, failure) -> {
                if (failure == null) {
                    window.onWindowThread(() -> save(shown.get(), ScenarioText.read(text)));
                } else {
                    tell(Notice.Severity.WARNING, text(FileKind.PAGE, "notCopied", Failures.message(failure)));
                }
            });
        }
    }

    private void save(Deployment shown, Scenario scenario) {
        List<String> names = InventedNames.of(scenario).realNames();
        Optional<Boolean> replaces = names.isEmpty() ? Optional.of(false) : question.replaces(names);
        replaces.ifPresent(replace -> {
            Scenario saved = replace ? InventedNames.of(scenario).in(scenario) : scenario;
            String name = replace ? "cluster" : fileName(shown.name());
            save(FileKind.PAGE, name, file -> AtomicFile.publish(file, WebPage.of(saved, WebPage.Kind.WASM)));
        });
    }
}
