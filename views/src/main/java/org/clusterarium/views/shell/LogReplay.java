package org.clusterarium.views.shell;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.serverlog.LogIncident;
import org.clusterarium.model.serverlog.LogReport;
import org.clusterarium.model.serverlog.LoggedSentinels;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.views.words.LogGapWords;
import org.clusterarium.views.words.LogIncidentWords;
import org.clusterarium.views.words.Messages;

/** Replays the worst incident found in server logs, lists the gaps in those logs, and offers to simulate the failover with other settings. */
public final class LogReplay {
    private static final long LEAD_MICROS = 2_000_000;
    private static final long MIN_SHOWN_MICROS = 30_000_000;
    private static final int MAX_READ_ERRORS = 2;
    private static final int DEFAULT_DOWN_AFTER_MILLIS = 30_000;

    private final WindowViewModel window;
    private final LogReport report;
    private final RecordedDeployment recording;

    public LogReplay(WindowViewModel window, LogReport report) {
        this.window = window;
        this.report = report;
        recording = new RecordedDeployment(report.recording());
    }

    /**
     * Starts the replay and shows a notice about it. Call on the window's thread.
     *
     * @param readErrors error messages about files that could not be read
     */
    public void show(List<String> readErrors) {
        Locale language = window.appearance().language().get();
        Messages texts = Messages.of(WindowView.class, "Shell", language);
        Optional<Long> start = report.incidents().stream().findFirst().map(this::replayStart);
        window.watch(recording);
        window.navigation().show("state");
        start.ifPresent(micros -> {
            window.timeline().showAround(micros - LEAD_MICROS, MIN_SHOWN_MICROS);
            window.moment().play(1);
        });
        LogIncidentWords words = new LogIncidentWords(language);
        List<String> sentences = new ArrayList<>();
        sentences.add(
                report.incidents().stream().map(words::headline).findFirst().orElse(words.none()));
        sentences.add(texts.get(
                "logs.read", report.incidents().size(), report.servers().size()));
        report.gaps().stream()
                .map(new LogGapWords(language, ZoneId.systemDefault())::of)
                .forEach(sentences::add);
        readErrors.stream().limit(MAX_READ_ERRORS).forEach(sentences::add);
        window.showNotice(new Notice(
                readErrors.isEmpty() ? Notice.Severity.INFO : Notice.Severity.WARNING,
                String.join("\n", sentences),
                start.filter(micros -> window.simulations().get().isPresent()
                                && !failedNodes(micros).isEmpty())
                        .flatMap(micros -> simulationSource(micros)
                                .map(copy ->
                                        new Notice.Step(texts.get("logs.simulate"), () -> simulate(copy, micros))))));
        dismissNoticeOnLeaving();
    }

    /** Above another deployment, the notice would read as news about that one. */
    private void dismissNoticeOnLeaving() {
        Optional<Notice> own = window.notice().get();
        window.moment().deployment().addListener(new InvalidationListener() {
            @Override
            public void invalidated(Observable deployment) {
                deployment.removeListener(this);
                if (window.notice().get().equals(own)) {
                    window.dismissNotice();
                }
            }
        });
    }

    /** When the story of the recording begins for an incident. */
    private long replayStart(LogIncident incident) {
        return FailoverStory.latest(
                        recording.timeline(), incident.evidence().getLast().micros())
                .map(FailoverStory::startMicros)
                .filter(micros -> micros >= incident.startMicros() - LEAD_MICROS)
                // a planned failover at the end of an incident has a story of its own
                .filter(micros -> !failedNodes(micros).isEmpty()
                        || failedNodes(incident.startMicros()).isEmpty())
                .orElse(incident.startMicros());
    }

    /** The deployment that a simulation can copy. Empty for a cluster without known slots or a master without known Sentinels: neither would fail over. */
    private Optional<Deployment> simulationSource(long startMicros) {
        Timeline timeline = recording.timeline();
        ClusterTopology topology = timeline.snapshotAt(startMicros - 1).topology();
        if (topology.has(Capability.BUS)) {
            return Optional.<Deployment>of(recording).filter(any -> topology.has(Capability.SLOTS));
        }
        String name = Messages.of(
                        WindowView.class,
                        "Shell",
                        window.appearance().language().get())
                .get("logs.before", recording.name());
        return LoggedSentinels.before(
                        timeline,
                        startMicros,
                        estimatedTimeoutMillis(startMicros).orElse(DEFAULT_DOWN_AFTER_MILLIS))
                .map(before -> new RecordedDeployment(
                        new Recording(name, before.timeMicros(), startMicros, List.of(before), List.of(), List.of())));
    }

    private Set<NodeId> failedNodes(long startMicros) {
        Set<NodeId> failed = new TreeSet<>();
        for (TraceEvent event : recording.timeline().events(startMicros, Long.MAX_VALUE)) {
            if (event instanceof TraceEvent.Promoted) {
                // later failures belong to other incidents
                break;
            }
            switch (event) {
                case TraceEvent.Failed down when down.failed() -> failed.add(down.subject());
                case TraceEvent.Answering down when !down.answers() -> failed.add(down.node());
                default -> {}
            }
        }
        failed.retainAll(recording
                .timeline()
                .snapshotAt(startMicros - 1)
                .topology()
                .byId()
                .keySet());
        return failed;
    }

    /** Opens <i>What if</i> on the cluster as it was just before the failover, with the servers that failed selected. */
    private void simulate(Deployment simulationSource, long startMicros) {
        window.watch(simulationSource);
        window.moment().seek(startMicros - 1);
        window.navigation().show("whatif");
        SimulatingViewModel.WhatIf whatIf =
                window.simulating().whatIf(window.appearance().language().get());
        whatIf.losses().clear();
        failedNodes(startMicros).forEach(whatIf.losses()::toggleNode);
        Optional<Integer> estimate = estimatedTimeoutMillis(startMicros);
        estimate.ifPresent(whatIf.durations().timeoutMillis()::set);
        whatIf.durations().compare();
        window.showNotice(new Notice(
                Notice.Severity.INFO,
                Messages.of(
                                WindowView.class,
                                "Shell",
                                window.appearance().language().get())
                        .get(
                                estimate.isPresent() ? "logs.estimated" : "logs.assumed",
                                whatIf.durations().timeoutMillis().get())));
    }

    /**
     * Estimates the failure timeout: the whole seconds from the first sign of the failure to FAIL or +odown, which cannot come sooner than the timeout. Empty if the
     * logs have no earlier sign, for example because the server hung.
     */
    private Optional<Integer> estimatedTimeoutMillis(long startMicros) {
        return recording.timeline().events(startMicros, Long.MAX_VALUE).stream()
                .filter(LogReplay::isFailOrOdown)
                .findFirst()
                .map(verdict -> (int) TimeUnit.MICROSECONDS.toSeconds(verdict.timeMicros() - startMicros) * 1_000)
                .filter(millis -> millis > 0);
    }

    private static boolean isFailOrOdown(TraceEvent event) {
        return event instanceof TraceEvent.Failed down && down.failed()
                || event instanceof TraceEvent.SentinelPublished published
                        && published.event().equals("+odown");
    }
}
