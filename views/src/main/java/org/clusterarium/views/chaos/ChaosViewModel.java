package org.clusterarium.views.chaos;

import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.news.ChangeStory;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.NodeNames;

/** The chaos panel: what can be broken and healed now, and what the latest fault or change led to. */
public final class ChaosViewModel {
    /** Granularity of the stopwatches. */
    private static final long TICK_MICROS = 100_000;

    /** The granularity with many nodes. */
    static final long COARSE_TICK_MICROS = 500_000;

    /** A single refused write, for example when the client changes its master, is no outage. */
    private static final long MIN_OUTAGE_MICROS = 10_000;

    /** Forces the next update of the report. */
    private static final long NO_TICK = -1;

    private final MomentViewModel moment;
    private final LabControl lab;
    private final StoryFormatter formatter;
    private final Narrator narrator;
    private final ReadOnlyObjectWrapper<List<HostControl>> hosts = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<LabControl.Obstacle>> obstacle =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Fault.NetworkLatency> weather =
            new ReadOnlyObjectWrapper<>(Fault.NetworkLatency.QUIET);

    private final ReadOnlyObjectWrapper<ChaosReport> report = new ReadOnlyObjectWrapper<>(ChaosReport.NONE);
    private final ReadOnlyBooleanWrapper isDisplaced = new ReadOnlyBooleanWrapper();
    private final Subscription updates;
    private long reportedTick = NO_TICK;
    private long reportedMicros;

    public ChaosViewModel(MomentViewModel moment, LabControl lab, Locale language) {
        this.moment = moment;
        this.lab = lab;
        formatter = new StoryFormatter(language);
        narrator = new Narrator(language);
        updates = Subscription.combine(
                moment.snapshot().subscribe(this::updateHosts),
                moment.live().subscribe(value -> updateObstacle()),
                moment.deployment().subscribe(value -> updateObstacle()),
                moment.playing().subscribe(value -> updateReport()),
                moment.timeMicros().subscribe(value -> updateReport()));
    }

    /** Every host with what can be done to it. */
    public ReadOnlyObjectProperty<List<HostControl>> hosts() {
        return hosts.getReadOnlyProperty();
    }

    /** Why nothing can be done now; empty when it can. */
    public ReadOnlyObjectProperty<Optional<LabControl.Obstacle>> obstacle() {
        return obstacle.getReadOnlyProperty();
    }

    /** The latency and packet loss between the hosts. */
    public ReadOnlyObjectProperty<Fault.NetworkLatency> weather() {
        return weather.getReadOnlyProperty();
    }

    /** Whether a fail back would restore a first master, or return a replica to its shard. */
    public ReadOnlyBooleanProperty displaced() {
        return isDisplaced.getReadOnlyProperty();
    }

    /** Changes ten times per second at most while time runs at normal speed. */
    public ReadOnlyObjectProperty<ChaosReport> report() {
        return report.getReadOnlyProperty();
    }

    public LabControl lab() {
        return lab;
    }

    /** Whether there is anything to heal: a killed or paused process, or a network, disk or clock fault. */
    public boolean canHeal() {
        return !weather.get().equals(Fault.NetworkLatency.QUIET)
                || hosts.get().stream()
                        .anyMatch(host ->
                                !host.activeFaults().isEmpty() || host.canBoot() || host.state() == ProcessState.PAUSED)
                || hosts.get().stream()
                        .flatMap(host -> host.nodes().stream())
                        .anyMatch(HostControl.NodeControl::canResume);
    }

    /** Whether a fail back has work to do, and no fault is in its way. */
    public boolean canFailBack() {
        return isDisplaced.get() && !canHeal();
    }

    /** The key of the hint shown while there is no story. Servers without slots have no failover to show. */
    public static String hintKey(DeploymentSnapshot now) {
        ClusterTopology servers = now.topology();
        return servers.has(Capability.SLOTS)
                        && !servers.nodes().isEmpty()
                        && servers.owners().isEmpty()
                ? "story.none.uncreated"
                : "story.none";
    }

    /** Whether the moment shown is the past of a simulation, which can take another course from there. */
    boolean canFork() {
        return obstacle.get().equals(Optional.of(LabControl.Obstacle.NOT_LIVE))
                && moment.clock().isPresent();
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void updateHosts(DeploymentSnapshot snapshot) {
        updateObstacle();
        LastingFaults faults = HostControl.faults(moment);
        weather.set(faults.weather());
        // real servers have no controls, and may be a thousand
        boolean isRemote = moment.deployment().get().flatMap(Deployment::remote).isPresent();
        isDisplaced.set(!isRemote && PlacementRepair.isNeeded(snapshot, moment.timeline()));
        hosts.set(isRemote ? List.of() : HostControl.of(snapshot, faults));
        if (!isCoarse()) {
            reportedTick = NO_TICK;
            updateReport();
        }
    }

    private boolean isCoarse() {
        return moment.playing().get() && moment.hasManyNodes();
    }

    private void updateObstacle() {
        obstacle.set(lab.obstacle());
    }

    private void updateReport() {
        long now = moment.timeMicros().get();
        // shift coarse ticks by half, so that the report and the picture are not updated in the same frame
        long running = isCoarse() ? (now + COARSE_TICK_MICROS / 2) / COARSE_TICK_MICROS : now / TICK_MICROS;
        long tick = moment.isExact() ? now : running;
        if (tick != reportedTick && (reportedTick < 0 || now < reportedMicros || mayHaveChanged(now))) {
            reportedTick = tick;
            reportedMicros = now;

            report.set(isOfRealServers() ? currentReport().withTimesOfDay(ZoneId.systemDefault()) : currentReport());
        }
    }

    /** Whether the time elapsed since the last report may have changed it. */
    private boolean mayHaveChanged(long now) {
        return !report.get().story().isEmpty()
                || moment.snapshot().get().timeMicros() > reportedMicros
                || moment.snapshot().get().probe().outages().stream()
                        .anyMatch(outage -> outage.toMicros().isEmpty())
                || moment.timeline()
                        .filter(timeline ->
                                !timeline.events(reportedMicros + 1, now + 1).isEmpty())
                        .isPresent();
    }

    private ChaosReport currentReport() {
        DeploymentSnapshot snapshot = moment.snapshot().get();
        long now = moment.timeMicros().get();
        Optional<FailoverStory> story =
                moment.timeline().flatMap(timeline -> FailoverStory.wholeOrMigrations(timeline, now));
        Optional<ChangeStory> change = change(story, now);
        if (change.isPresent()) {
            return report(change.get(), snapshot, now);
        }
        List<StorySentence> sentences = sentences(story);
        boolean isUntouched = sentences.isEmpty() && isHealthyLab(snapshot);
        return new ChaosReport(
                story.map(FailoverStory::startMicros).orElse(0L),
                sentences,
                story.map(known -> later(known, now)).orElse(List.of()),
                sentences.isEmpty() ? "" : next(now),
                outages(story.map(FailoverStory::startMicros).orElse(Long.MIN_VALUE), snapshot, now),
                isUntouched && snapshot.probe().refused() > 0 ? formatter.noNodeFailed() : "",
                story.filter(FailoverStory::hasPromotion).isPresent());
    }

    private Optional<ChangeStory> change(Optional<FailoverStory> incident, long now) {
        return moment.timeline()
                .flatMap(past ->
                        ChangeStory.latest(narrator.changes().history(past).until(now), incident));
    }

    private ChaosReport report(ChangeStory change, DeploymentSnapshot snapshot, long now) {
        List<StorySentence> later = change(Optional.empty(), Long.MAX_VALUE)
                .filter(whole -> !moment.live().get() && whole.startMicros() == change.startMicros())
                .stream()
                .flatMap(whole -> narrator.changes().sentences(whole, snapshot).stream()
                        .skip(change.steps().size()))
                .toList();
        return new ChaosReport(
                change.startMicros(),
                narrator.changes().sentences(change, snapshot),
                later,
                "",
                outages(change.startMicros(), snapshot, now),
                "",
                false);
    }

    private List<ChaosReport.Stopwatch> outages(long sinceMicros, DeploymentSnapshot snapshot, long now) {
        ProbeReport probe = snapshot.probe();
        boolean hasSlots = snapshot.topology().has(Capability.SLOTS);
        Optional<ProbeReport.Interruption> total = probe.combinedOutage().filter(any -> hasSlots);
        List<ProbeReport.Interruption> shown = probe.joinedInterruptions().stream()
                .filter(outage -> outage.toMicros().isEmpty() || outage.micros(now) >= MIN_OUTAGE_MICROS)
                .filter(outage -> stillMatters(outage, sinceMicros))
                .sorted(Comparator.comparingLong((ProbeReport.Interruption outage) -> outage.micros(now))
                        .reversed())
                .toList();
        // the longest running outage stays in sight when the others scroll away, so it also tells of a total outage
        Optional<ProbeReport.Interruption> longest =
                shown.stream().filter(outage -> outage.toMicros().isEmpty()).findFirst();
        return shown.stream()
                .map(outage -> new ChaosReport.Stopwatch(
                        total.filter(all -> longest.equals(Optional.of(outage))
                                        && !all.slots().equals(outage.slots()))
                                .map(all -> formatter.outage(outage, all, now))
                                .orElseGet(() -> formatter.outage(outage, now, hasSlots)),
                        outage.toMicros().isEmpty()))
                .toList();
    }

    /** What the story waits for. Empty for the past, which shows the rest of its story, and for large clusters, where only the headline computes it. */
    private String next(long now) {
        return moment.timeline()
                .filter(any -> moment.live().get() && !moment.hasManyNodes())
                .map(timeline -> narrator.state(timeline, now).next())
                .orElse("");
    }

    private List<StorySentence> sentences(Optional<FailoverStory> story) {
        DeploymentSnapshot snapshot = moment.snapshot().get();
        return moment.timeline()
                .map(past -> formatter.sentences(story, snapshot, past))
                .orElse(List.of());
    }

    /** How the story goes on after a moment of the past, unless another story has begun since. */
    private List<StorySentence> later(FailoverStory story, long now) {
        Optional<FailoverStory> whole = moment.timeline()
                .filter(any -> !moment.live().get())
                .flatMap(timeline -> FailoverStory.wholeOrMigrations(timeline, timeline.endMicros()))
                .filter(latest -> latest.startMicros() == story.startMicros());
        return sentences(whole).stream()
                .filter(sentence -> story.startMicros() + sentence.sinceFaultMicros() > now)
                .toList();
    }

    /** Whether this is an embedded lab with all nodes running. Simulations are excluded: a busy computer cannot cause outages in virtual time. */
    private boolean isHealthyLab(DeploymentSnapshot snapshot) {
        return moment.deployment()
                        .get()
                        .filter(deployment -> deployment.kind() == DeploymentKind.EMBEDDED_LAB)
                        .isPresent()
                && snapshot.nodes().values().stream().allMatch(node -> node.process() == ProcessState.RUNNING);
    }

    private static boolean stillMatters(ProbeReport.Interruption outage, long faultMicros) {
        return outage.toMicros().isEmpty() || outage.toMicros().getAsLong() >= faultMicros;
    }

    /** On real servers, users compare the story with their logs. In a lab, they count the seconds since the fault. */
    private boolean isOfRealServers() {
        return moment.deployment()
                        .get()
                        .filter(shown ->
                                shown.kind() == DeploymentKind.REMOTE || shown.kind() == DeploymentKind.RECORDING)
                        .isPresent()
                && !NodeNames.of(moment.snapshot().get()).isOfLab();
    }
}
