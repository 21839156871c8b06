package org.clusterarium.app.console;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.app.report.Report;
import org.clusterarium.app.storage.AtomicFile;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Period;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.views.report.ReportFormat;

/**
 * The report about an incident that shall be saved: Markdown if the name of the file says so, otherwise HTML.
 *
 * @param names what to do with names and addresses of real hosts
 */
public record ReportRequest(Path file, PageRequest.Names names) {
    /** The charts show so much before and after the incident. */
    private static final long AROUND_MICROS = 30 * Period.MINUTE;

    /** @throws IOException with a message for people; also if the user has not decided about real names */
    void save(History history, String deployment, Incident incident, long nowMicros) throws IOException {
        long end = Math.min(nowMicros, incident.endMicros().orElse(nowMicros) + AROUND_MICROS);
        Period period = new Period(incident.startMicros() - AROUND_MICROS, Math.max(end, incident.startMicros() + 1));
        Report report = Report.gather(
                new Report.Subject(history, deployment, Optional.empty(), period, Optional.of(incident.startMicros())),
                nowMicros);
        List<String> real = report.realNames();
        if (names == PageRequest.Names.ASK && !real.isEmpty()) {
            throw new IOException(PageJob.undecided("report", real));
        }
        byte[] content = (names == PageRequest.Names.REPLACE ? report.withInventedNames() : report)
                .write(
                        FileKind.MARKDOWN.isNameOf(file) ? ReportFormat.MARKDOWN : ReportFormat.HTML,
                        Locale.ENGLISH,
                        ZoneId.systemDefault());
        try {
            AtomicFile.publish(file, content);
        } catch (IOException e) {
            throw new IOException(ClusterJob.words(e), e);
        }
    }
}
