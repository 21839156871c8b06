package org.clusterarium.app.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.fleet.IncidentDocument;
import org.clusterarium.app.history.CollectorHistory;
import org.clusterarium.app.history.HistoryStore;
import org.clusterarium.app.servers.GatewayOptions.Tunnel;
import org.clusterarium.app.servers.survey.WallClock;
import org.clusterarium.model.deployment.ConnectionSettings.HistorySource;
import org.clusterarium.model.history.History;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.views.words.IncidentWords;

/** Lists and tells the incidents that the window or the collector has recorded. */
public final class IncidentJob {
    private final RemoteAccess access;
    private final Jobs.Console console;
    private final IncidentWords words = new IncidentWords(Locale.ENGLISH, ZoneId.systemDefault());

    /**
     * Which incidents are wanted.
     *
     * @param source where the history is, as {@link HistorySource} reads it
     * @param deployment empty for all
     * @param period before now
     * @param id of the one to tell, or {@link #LAST}; empty to list all
     * @param report about that incident; empty if none shall be saved
     */
    public record Request(
            HistorySource source,
            Optional<String> deployment,
            Duration period,
            Optional<String> id,
            Optional<ReportRequest> report) {
        static final String LAST = "last";
    }

    public IncidentJob(RemoteAccess access, Jobs.Console console) {
        this.access = access;
        this.console = console;
    }

    /** Returns 1 if the history cannot be read, or does not have what was named. */
    public int run(Request request) {
        try (HistoryStore local = new HistoryStore(access.history(), Clock.systemUTC());
                Tunnel tunnel = request.source().ssh().enabled()
                        ? access.ssh(request.source().ssh(), "")
                        : Tunnel.NONE) {
            History history =
                    request.source().isLocal() ? local : new CollectorHistory(request.source(), tunnel, List::of);
            List<Map.Entry<String, Incident>> found = read(history, request);
            return request.id().isPresent()
                    ? show(found, request.id().get(), request.report(), history)
                    : list(found, request.period());
        } catch (IOException e) {
            return console.failed(String.valueOf(e.getMessage()));
        }
    }

    /** The newest first. */
    private static List<Map.Entry<String, Incident>> read(History history, Request request) throws IOException {
        List<String> names = history.deployments();
        if (names.isEmpty()) {
            throw new IOException(
                    "Nothing is recorded here. The window and clusterarium watch record what they watch. For the history of a service, add --from http://127.0.0.1:"
                            + CollectorHistory.PORT + ".");
        } else if (request.deployment().filter(name -> !names.contains(name)).isPresent()) {
            throw new IOException("Nothing is recorded of "
                    + request.deployment().get() + ". There are: " + String.join(", ", names) + ".");
        }
        long from = WallClock.micros() - TimeUnit.MICROSECONDS.convert(request.period());
        List<Map.Entry<String, Incident>> found = new ArrayList<>();
        for (String name : request.deployment().map(List::of).orElse(names)) {
            history.incidents(name, from, Long.MAX_VALUE).forEach(incident -> found.add(Map.entry(name, incident)));
        }
        found.sort(Comparator.comparingLong(one -> -one.getValue().startMicros()));
        return found;
    }

    private int list(List<Map.Entry<String, Incident>> found, Duration period) {
        console.tell(() -> IncidentDocument.of(found, words), () -> {
            PrintWriter out = console.out();
            String days = period.toDays() == 1 ? "24 hours" : period.toDays() + " days";
            out.println((found.isEmpty()
                            ? "No incident was"
                            : Counted.of(found.size(), "incident") + (found.size() == 1 ? " was" : " were"))
                    + " recorded in the last " + days + ".");
            for (Map.Entry<String, Incident> one : found) {
                out.println();
                out.println(heading(one));
                out.println("  " + words.summary(one.getValue()));
            }
        });
        return 0;
    }

    private int show(
            List<Map.Entry<String, Incident>> found, String id, Optional<ReportRequest> report, History history)
            throws IOException {
        List<Map.Entry<String, Incident>> named = id.equals(Request.LAST)
                ? found.stream().limit(1).toList()
                : found.stream()
                        .filter(one -> IncidentDocument.id(one.getValue()).equals(id))
                        .toList();
        if (named.isEmpty()) {
            return console.failed(
                    (found.isEmpty()
                            ? "No incident was recorded."
                            : "There is no incident " + id + ". clusterarium incident list shows the ids."));
        }
        if (report.isPresent() && named.size() > 1) {
            return console.failed("Several deployments have this incident. Choose one with --deployment.");
        } else if (report.isPresent()) {
            report.get()
                    .save(history, named.getFirst().getKey(), named.getFirst().getValue(), WallClock.micros());
        }
        // one host may fail for several deployments in the same second
        console.tell(() -> IncidentDocument.of(named, words), () -> {
            named.forEach(this::print);
            report.ifPresent(saved -> console.out().println("Saved as " + saved.file() + "."));
        });
        return 0;
    }

    private void print(Map.Entry<String, Incident> one) {
        console.out().println(heading(one));
        words.lines(one.getValue())
                .forEach(line -> console.out().println("  " + words.time(line.timeMicros()) + "  " + line.text()));
    }

    private String heading(Map.Entry<String, Incident> one) {
        Incident incident = one.getValue();
        String end = incident.isResolved()
                ? "resolved after " + words.duration(incident.endMicros().orElseThrow() - incident.startMicros())
                : incident.endMicros().isEmpty() ? "not resolved" : "not watched to its end";
        return "%s  %s  %s, %s  (id %s)"
                .formatted(
                        words.dateAndTime(incident.startMicros()),
                        one.getKey(),
                        words.state(incident.worst()),
                        end,
                        IncidentDocument.id(incident));
    }
}
