package org.clusterarium.app.window;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.app.engine.storage.AtomicFile;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.app.report.Report;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.history.HistoryViewModel;
import org.clusterarium.views.report.ReportFormat;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;

/** Saves the report about the period that the page History shows. */
final class ReportFiles extends WindowFiles {
    private final WebPageFiles.NamesQuestion question;
    private boolean isGathering;

    ReportFiles(WindowViewModel window, FileDialogs dialogs, WebPageFiles.NamesQuestion question) {
        super(window, dialogs);
        this.question = question;
    }

    @Override
    void install() {
        window.files(FileAction.SAVE_REPORT).set(Optional.of(() -> gather(FileKind.REPORT)));
        window.files(FileAction.SAVE_MARKDOWN).set(Optional.of(() -> gather(FileKind.MARKDOWN)));
    }

    private void gather(FileKind kind) {
        window.moment()
                .deployment()
                .get()
                .map(Deployment::present)
                .filter(any -> !isGathering)
                .ifPresent(live -> live.history().ifPresent(history -> {
                    Report.Subject about = new Report.Subject(
                            history,
                            live.name(),
                            Optional.of(live),
                            window.history().period(),
                            window.history().chosenIncident().get());
                    isGathering = true;
                    window.showNotice(new Notice(Notice.Severity.INFO, text(FileKind.REPORT, "gathering")));
                    HistoryViewModel.BACKGROUND.execute(() -> {
                        try {
                            Report report = Report.gather(about, live.nowMicros());
                            List<String> names = report.realNames();
                            window.onWindowThread(() -> save(kind, about, report, names));
                        } catch (IOException | RuntimeException e) {
                            tell(Notice.Severity.WARNING, text(FileKind.REPORT, "notGathered", Failures.message(e)));
                        } finally {
                            window.onWindowThread(() -> isGathering = false);
                        }
                    });
                }));
    }

    private void save(FileKind kind, Report.Subject about, Report report, List<String> names) {
        window.dismissNotice();
        Locale language = window.appearance().language().get();
        Optional<Boolean> replaces = names.isEmpty() ? Optional.of(false) : question.replaces(names);
        replaces.ifPresent(replace -> {
            String name = replace ? "report" : fileName(about.name());
            LocalDate day = LocalDate.ofInstant(
                    Instant.EPOCH.plus(about.period().toMicros() - 1, ChronoUnit.MICROS), ZoneId.systemDefault());
            ReportFormat format = kind == FileKind.REPORT ? ReportFormat.HTML : ReportFormat.MARKDOWN;
            save(
                    kind,
                    name + "-" + day,
                    file -> AtomicFile.publish(
                            file,
                            (replace ? report.withInventedNames() : report)
                                    .write(format, language, ZoneId.systemDefault())));
        });
    }
}
