package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.HostResolver;
import org.clusterarium.app.engine.monitor.survey.SlotRounds;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.observe.ChangeDetector;
import org.clusterarium.model.observe.HostGrouping;
import org.clusterarium.model.observe.Question;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.observe.Testimony;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.topology.BusLink;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.KeyFollower;
import org.clusterarium.model.watch.NodeGauge;
import org.clusterarium.model.watch.ServerConsole;
import org.clusterarium.model.watch.SharedSurveys;
import org.clusterarium.model.watch.SlotGauge;

/** A cluster that is being watched: a gateway to its nodes, a poller, and the timeline that grows from them. */
public final class ClusterSession implements Deployment, AutoCloseable {
    /** How many snapshots are kept of a deployment that no view shows: the last minute of a failover, and no more than five minutes. The history has the rest. */
    private static final int HIDDEN_SNAPSHOTS = 240;

    private static final long HIDDEN_MICROS = 300_000_000;
    private static final int HIDDEN_MESSAGES = 1_000;

    private final Identity identity;
    private final ClusterGateway gateway;
    private final Time time;
    private final RecordedTimeline timeline;
    private final TopologyPoller poller;
    private final SlotRounds slots;
    private final NodePolls polls;
    private final PauseWatch pauses;
    private final HostResolver resolver;
    private final Testimony testimony = new Testimony();
    private final AclWatch acl;
    private final CommandCounts counts;
    private final PollPlan plan;
    private volatile Supplier<List<Trouble>> troubles = List::of;
    private final SharedSurveys surveys = new SharedSurveys();
    private final SurveyedAcl surveyedAcl = new SurveyedAcl(surveys);
    private final NodeGauge vitals;
    private final CompletableFuture<DeploymentSnapshot> first = new CompletableFuture<>();
    private volatile DeploymentSnapshot latest = DeploymentSnapshot.EMPTY;
    private volatile Optional<Operations> operations = Optional.empty();
    private volatile Optional<KeyService> keys = Optional.empty();
    private volatile Optional<ServerConsole> console = Optional.empty();
    private volatile Optional<KeyFollower> follower = Optional.empty();
    private volatile Consumer<DeploymentSnapshot> listener = snapshot -> {};
    private volatile Consumer<Boolean> onTouch = isUntouched -> {};
    private volatile Supplier<SentinelReports> sentinels = () -> SentinelReports.EMPTY;
    private volatile BooleanSupplier isHidden = () -> false;
    private volatile Supplier<FailureDomains> domains = () -> FailureDomains.NONE;
    private volatile Supplier<String> name;

    /**
     * The properties of a deployment apart from its nodes.
     *
     * @param lab the interface for injecting faults, for labs only
     * @param timeline grows with every poll; the tap of a lab writes into it too
     * @param log the command log of the gateway
     */
    public record Identity(
            String name, DeploymentKind kind, Optional<Lab> lab, RecordedTimeline timeline, CommandLog log) {
        /** Creates the identity of a deployment that has no log of commands. */
        public Identity(String name, DeploymentKind kind, Optional<Lab> lab, RecordedTimeline timeline) {
            this(name, kind, lab, timeline, CommandLog.NONE);
        }
    }

    /**
     * @param gateway closed together with the session
     * @param plan which nodes to ask, and how often
     * @param surroundings supplies the facts that are known without asking the nodes; called once per poll
     */
    public ClusterSession(
            Identity identity, ClusterGateway gateway, PollPlan plan, Time time, Supplier<Surroundings> surroundings) {
        this.identity = identity;
        this.name = identity::name;
        this.timeline = identity.timeline();
        this.gateway = gateway;
        this.plan = plan;
        this.time = time;
        this.resolver = new HostResolver(time);
        this.poller = new TopologyPoller(gateway, plan, time, surroundings, this::publish);
        if (identity.kind() == DeploymentKind.REMOTE) {
            // not needed in a lab, which knows which of its nodes are paused
            poller.noticeHangs();
        }
        poller.onHeartbeat(testimony::noteHeartbeat);
        this.polls = new NodePolls(gateway, plan);
        this.acl = new AclWatch(gateway, time, surveyedAcl, poller::refresh);
        this.pauses = new PauseWatch(gateway, time, plan, poller::refresh);
        this.counts = new CommandCounts(gateway, plan, List.of(pauses, acl, new LoginWatch(gateway, poller::refresh)));
        this.vitals = () -> polls.vitals(latest);
        this.slots = new SlotRounds(gateway, () -> latest().topology(), plan.reachable(), time);
    }

    /** The listener gets each further snapshot on the poller's thread, and must not block. */
    public void onSnapshot(Consumer<DeploymentSnapshot> newListener) {
        listener = newListener;
    }

    /** The listener gets each call of {@link #setUserIdle}, and must not block. */
    public void onTouch(Consumer<Boolean> newListener) {
        onTouch = newListener;
    }

    /** Switches to the slow polling rate, or back to the usual rate with an immediate poll. Never blocks. */
    public void rest(boolean isResting) {
        poller.rest(isResting);
    }

    /** While the condition is true, the deployment counts as hidden: its timeline keeps fewer snapshots, and it is polled less often while all is calm. */
    public void hideWhile(BooleanSupplier condition) {
        isHidden = condition;
        poller.hideWhile(() -> condition.getAsBoolean()
                // heartbeats cannot see the end of what only a probe shows
                && latest.stretches().stream()
                        .allMatch(stretch -> stretch.service().equals(Service.SERVED))
                && sentinels.get().all().stream().allMatch(SentinelReports.SentinelReport::answers));
    }

    /** Adds the reports of the Sentinels to each further snapshot. */
    public void watchedBy(Supplier<SentinelReports> reports) {
        sentinels = reports;
    }

    /** Sets the source of the machines and zones that the servers do not report themselves. It is asked at each poll and survey, and must not block. */
    public void placedBy(Supplier<FailureDomains> source) {
        domains = source;
    }

    public FailureDomains givenDomains() {
        return domains.get();
    }

    /** The {@code availability-zone} that each server has reported last. */
    public Map<NodeId, String> reportedZones() {
        return poller.zones();
    }

    /** Sets the source of the errors with which servers refuse the polls. */
    public void setTroubleSupplier(Supplier<List<Trouble>> current) {
        troubles = current;
    }

    /** Sets a supplier for the name, so that the name can change, for example with the language of the window. */
    public void setNameSupplier(Supplier<String> changing) {
        name = changing;
    }

    /** Runs the callback once the first snapshot exists: immediately, or later on the poller's thread, where it must not block. */
    public void onFirstSnapshot(Runnable shown) {
        first.thenRun(shown);
    }

    /** Sets the service that runs operations on this deployment. */
    public void offer(Operations work) {
        operations = Optional.of(work);
    }

    /** Sets the service for single keys. */
    public void offer(KeyService keyService) {
        keys = Optional.of(keyService);
    }

    @Override
    public Optional<KeyService> keys() {
        return keys;
    }

    /** Lets a person follow a key through its nodes from now on. */
    public void offer(KeyFollower newFollower) {
        follower = Optional.of(newFollower);
    }

    @Override
    public Optional<KeyFollower> follower() {
        return follower;
    }

    /** Lets a person type commands for its servers from now on. */
    public void offer(ServerConsole newConsole) {
        console = Optional.of(newConsole);
    }

    @Override
    public Optional<ServerConsole> console() {
        return console;
    }

    @Override
    public Optional<Operations> operations() {
        return operations;
    }

    @Override
    public Optional<SharedSurveys> surveys() {
        return Optional.of(surveys);
    }

    /** Begins to poll. */
    public void start() {
        poller.start();
    }

    @Override
    public String name() {
        return name.get();
    }

    @Override
    public DeploymentKind kind() {
        return identity.kind();
    }

    @Override
    public ConnectionMode mode() {
        return gateway.mode();
    }

    @Override
    public long nowMicros() {
        return time.nowMicros();
    }

    @Override
    public void setUserIdle(boolean isUntouched) {
        onTouch.accept(isUntouched);
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    @Override
    public Optional<Lab> lab() {
        return identity.lab();
    }

    @Override
    public Optional<SlotGauge> slotGauge() {
        return Optional.of(slots);
    }

    @Override
    public Optional<NodeGauge> nodeGauge() {
        return Optional.of(vitals);
    }

    @Override
    public CommandLog commandLog() {
        return identity.log();
    }

    /** The newest snapshot, EMPTY before the first poll is over. */
    public DeploymentSnapshot latest() {
        return latest;
    }

    @Override
    public void refresh() {
        poller.refresh();
    }

    /** Ends the polling and every connection. The timeline stays readable. */
    @Override
    public void close() {
        slots.close();
        poller.close();
        gateway.close();
    }

    /** Returns the cluster bus links that a node reported last. */
    public List<BusLink> linksOf(NodeId node) {
        return polls.links().getOrDefault(node, List.of());
    }

    /** Reads the metrics for the history from each server. Never fails: servers that do not answer are missing. */
    public CompletableFuture<Map<NodeId, Map<Metric, Double>>> metrics() {
        return polls.metrics(latest);
    }

    /** Counts the keys of all slots; see {@link SlotRounds#census}. */
    public SlotSample countSlots() {
        return slots.census(latest);
    }

    /** Adds the reasons for refused writes that INFO does not show. */
    private DeploymentSnapshot withObstacles(DeploymentSnapshot polled) {
        DeploymentSnapshot probed = acl.addTo(pauses.addTo(polled));
        counts.read(polled);
        surveyedAcl.readNewSurvey();
        return RefusedPolls.addTo(probed, troubles.get(), plan.reachable());
    }

    private DeploymentSnapshot judge(DeploymentSnapshot poll) {
        Map<NodeId, Question> questions = new HashMap<>(poller.questions());
        questions.replaceAll(
                (id, question) -> pauses.awaitsProbe(id) || acl.awaitsProbe(id) ? question.awaitingProbe() : question);
        return testimony.judge(poll, questions);
    }

    private void publish(DeploymentSnapshot polled) {
        if (isHidden.getAsBoolean()) {
            // forget the bus links: they are not polled while hidden, and would look current later
            polls.links().clear();
            int recent = timeline.snapshots(polled.timeMicros() - HIDDEN_MICROS, Long.MAX_VALUE)
                    .size();
            timeline.shrink(Math.clamp(recent, 1, HIDDEN_SNAPSHOTS), HIDDEN_MESSAGES);
        } else {
            polls.pollLinks(polled);
        }
        DeploymentSnapshot linked = withObstacles(polled).withLinks(polls.links());
        DeploymentSnapshot snapshot =
                judge(onMachines(SentinelViews.withSentinels(linked, sentinels.get(), latest.topology())));
        List<TraceEvent> changes = identity.kind() == DeploymentKind.REMOTE
                ? ChangeDetector.between(latest, snapshot, poller.sinceMicros())
                : ChangeDetector.inLab(latest, snapshot);
        changes.stream()
                .filter(change -> !ChangeDetector.isOwnRoleAgain(change, timeline))
                .forEach(timeline::append);
        timeline.append(snapshot);
        latest = snapshot;
        listener.accept(snapshot);
        first.complete(snapshot);
    }

    private DeploymentSnapshot onMachines(DeploymentSnapshot polled) {
        FailureDomains given = domains.get();
        ClusterTopology named = given.named(polled.topology());
        return HostGrouping.apply(
                given.pods().isEmpty()
                        ? polled
                        : polled.with(named.equals(latest.topology()) ? latest.topology() : named),
                resolver.complete(given, polled.topology(), polled.sentinels(), poller.zones()),
                latest);
    }
}
