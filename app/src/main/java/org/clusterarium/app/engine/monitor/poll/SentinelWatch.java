package org.clusterarium.app.engine.monitor.poll;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.Subscription;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.monitor.survey.SentinelSurvey;
import org.clusterarium.app.engine.monitor.survey.SentinelTrials;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.SentinelChannels;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.PromotionCheck;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.trace.VoteOrder;
import org.slf4j.LoggerFactory;

/** Polls the Sentinels of a deployment and subscribes to their events. Searches for Sentinels while none is known. */
public final class SentinelWatch implements AutoCloseable {
    private static final long PAUSE_MILLIS = 1_000;
    /** Poll interval while no view shows the deployment. Published events still arrive at once. */
    private static final long HIDDEN_PAUSE_MILLIS = 10_000;
    /** After an event the Sentinels are polled at the usual rate for this long. A slow one reports its consequences late. */
    private static final long UNREST_NANOS = TimeUnit.SECONDS.toNanos(15);
    /** Delay between a published event and the poll that it triggers, so that one poll covers several events. */
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);
    /** Interval between two searches for Sentinels. Each search makes every server list its clients. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Interval between two checks whether the servers accept the Sentinels' commands. Permissions change rarely. */
    private static final long TRIAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final Duration FIRST_SEARCH = Duration.ofSeconds(10);

    private final Sources sources;
    private final WorkGateway gateway;
    private final SentinelSurvey survey;
    private final Supplier<AddressMap> routes;
    private final Time time;
    private final Consumer<TraceEvent> events;
    private final Runnable changed;
    private final Map<NodeId, Subscription> subscriptions = new LinkedHashMap<>();
    private final BlockingQueue<Boolean> wakeUps = new LinkedBlockingQueue<>(1);
    private final Queue<NodeAddress> added = new ConcurrentLinkedQueue<>();
    private final VoteOrder votes = new VoteOrder();

    private final CompletableFuture<Boolean> firstSearch = new CompletableFuture<>();
    private volatile SentinelReports latest = SentinelReports.EMPTY;
    private volatile Time.Task task = Time.Task.NONE;
    private volatile boolean closed;
    private volatile BooleanSupplier isHidden = () -> false;
    private volatile Map<NodeId, PromotionCheck> trials = Map.of();
    /** Addresses found by {@link SentinelSurvey#unlisted}. The polls ask them too. */
    private volatile List<NodeAddress> unlisted = List.of();

    private boolean hasAskedSeeds;
    private long eventNanos;
    private long triedNanos;
    private long searchedNanos;

    /**
     * Where Sentinels may be found.
     *
     * @param seeds may be Sentinels themselves
     * @param servers the reachable addresses of servers that Sentinels may monitor: empty while unknown, and an empty list if no server can have Sentinels
     */
    public record Sources(List<NodeAddress> seeds, Supplier<Optional<List<NodeAddress>>> servers) {}

    /**
     * @param events gets what Sentinels publish
     * @param changed called when the Sentinels were asked because one of them had published something, and when one stops or begins to answer
     */
    public SentinelWatch(
            Sources sources,
            WorkGateway gateway,
            SentinelSurvey survey,
            Supplier<AddressMap> routes,
            Time time,
            Consumer<TraceEvent> events,
            Runnable changed) {
        this.sources = sources;
        this.gateway = gateway;
        this.survey = survey;
        this.routes = routes;
        this.time = time;
        this.events = events;
        this.changed = changed;
        this.eventNanos = time.nanoTime() - UNREST_NANOS;
        this.triedNanos = time.nanoTime() - TRIAL_NANOS;
        this.searchedNanos = time.nanoTime() - SEARCH_NANOS;
    }

    /** Starts polling on a separate thread. */
    public void start() {
        task = time.start("sentinel-watch", this::run);
    }

    /** While the condition is true, Sentinels are polled less often, provided that all of them have a working subscription. */
    public void hideWhile(BooleanSupplier condition) {
        isHidden = condition;
    }

    /** Returns the latest reports of the Sentinels; empty while none was found. */
    public SentinelReports latest() {
        return latest;
    }

    /** Like {@link #latest}, but blocks for up to ten seconds until the first search has ended. Before that, empty reports would pass for a lack of Sentinels. */
    public SentinelReports afterFirstSearch() {
        time.await(time.within(FIRST_SEARCH, firstSearch, false));
        return latest;
    }

    /** Also polls a new Sentinel, which no other one would list. */
    public void add(NodeAddress sentinel) {
        added.add(sentinel);
        wakeUps.offer(true);
    }

    private void run() {
        boolean hasEvent = false;
        while (!closed) {
            try {
                tryPoll(hasEvent);
                firstSearch.complete(true);
                hasEvent = awaitEvent();
                if (hasEvent) {
                    eventNanos = time.nanoTime();
                    time.pause(SHORTEST_PAUSE);
                    synchronized (votes) {
                        votes.release(time.nowMicros()).forEach(events);
                    }
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Waits until the next poll is due. Returns true if a Sentinel published an event before that. */
    private boolean awaitEvent() throws InterruptedException {
        for (long waited = PAUSE_MILLIS;
                time.poll(wakeUps, Duration.ofMillis(PAUSE_MILLIS)).isEmpty();
                waited += PAUSE_MILLIS) {
            boolean isSubscribedToAll = !subscriptions.isEmpty()
                    && subscriptions.size() == latest.all().size()
                    && subscriptions.values().stream().noneMatch(Subscription::isOver);
            if (waited >= HIDDEN_PAUSE_MILLIS
                    || !isSubscribedToAll
                    || survey.hasLateAnswers()
                    || isInUnrest()
                    || !isHidden.getAsBoolean()) {
                return false;
            }
        }
        return true;
    }

    private boolean isInUnrest() {
        return time.nanoTime() - eventNanos < UNREST_NANOS;
    }

    /** Polls once and logs any failure, so that the usual pause also follows a failure. */
    private void tryPoll(boolean hasEvent) {
        try {
            int answered = latest.answering().size();
            pollSentinels();
            if (hasEvent
                    || isInUnrest() && isHidden.getAsBoolean()
                    || answered != latest.answering().size()) {
                changed.run();
            }
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(SentinelWatch.class).warn("The Sentinels could not be asked", e);
        }
    }

    private void pollSentinels() {
        while (!added.isEmpty()) {
            latest = survey.ofPrompt(List.of(added.remove()), latest);
        }
        if (!latest.isEmpty()) {
            latest = survey.ofPrompt(unlisted, latest).with(trials);
            checkSentinelRightsIfDue();
        }
        if (latest.all().stream().noneMatch(SentinelReport::answers)) {
            searchIfDue();
        }
        subscribeToAll();
    }

    /** Checks once a minute whether the servers would accept the Sentinels' commands. Runs in the background, so that a hanging server does not delay the polls. */
    private void checkSentinelRightsIfDue() {
        if (time.nanoTime() - triedNanos < TRIAL_NANOS) {
            return;
        }
        triedNanos = time.nanoTime();
        Map<NodeAddress, NodeId> idsByAddress = new LinkedHashMap<>();
        latest.servers()
                .forEach(server ->
                        idsByAddress.put(routes.get().reachable(server).withoutBus(), AddressId.of(server)));
        time.start("sentinel-trials", () -> {
            // a silent server keeps its last result
            Map<NodeId, PromotionCheck> found = new LinkedHashMap<>(trials);
            found.keySet().retainAll(idsByAddress.values());
            SentinelTrials.ask(gateway.forPolling(), time, List.copyOf(idsByAddress.keySet()))
                    .forEach((reachableAddress, trial) -> found.put(
                            idsByAddress.getOrDefault(reachableAddress, AddressId.of(reachableAddress)), trial));
            trials = Map.copyOf(found);
            unlisted = survey.unlisted(List.copyOf(idsByAddress.keySet()), latest);
        });
    }

    private void searchIfDue() {
        if (time.nanoTime() - searchedNanos < SEARCH_NANOS) {
            return;
        }
        searchedNanos = time.nanoTime();
        Optional<List<NodeAddress>> servers = sources.servers().get();
        if (servers.isEmpty()) {
            latest = survey.of(sources.seeds(), latest);
        } else if (servers.get().isEmpty()) {
            // stop watching: no server of this deployment can have Sentinels
            closed = true;
        } else {
            latest = survey.around(servers.get(), latest);
            askOtherSeedsOnce(servers.get());
        }
    }

    /** No server leads to a Sentinel that watches no master yet, so only the user can name it. */
    private void askOtherSeedsOnce(List<NodeAddress> servers) {
        List<NodeAddress> others = sources.seeds().stream()
                .filter(seed -> servers.stream()
                        .noneMatch(server -> server.hostAndPort().equals(seed.hostAndPort())))
                .toList();
        if (!hasAskedSeeds && latest.isEmpty()) {
            latest = survey.of(others, latest);
        }
        hasAskedSeeds = true;
    }

    private void subscribeToAll() {
        subscriptions.values().removeIf(Subscription::isOver);
        // a Sentinel gets another key when its id becomes known. A second subscription would double its events
        Set<NodeId> outdated = new HashSet<>(subscriptions.keySet());
        latest.all().forEach(one -> outdated.remove(one.key()));
        outdated.stream().map(subscriptions::remove).forEach(Subscription::close);
        for (SentinelReport one : latest.all()) {
            if (one.answers() && !closed && !subscriptions.containsKey(one.key())) {
                NodeAddress reachableAddress =
                        routes.get().reachable(one.address()).withoutBus();
                gateway.subscribe(
                                reachableAddress,
                                NodeCommand.of("PSUBSCRIBE", SentinelChannels.EVENTS.toArray(String[]::new)),
                                (event, text) -> onEvent(one.key(), event, text))
                        .ifPresent(subscription -> subscriptions.put(one.key(), subscription));
            }
        }
    }

    private void onEvent(NodeId sentinel, String event, String text) {
        synchronized (votes) {
            votes.next(new TraceEvent.SentinelPublished(time.nowMicros(), sentinel, event, text))
                    .forEach(events);
        }
        wakeUps.offer(true);
    }

    @Override
    public void close() {
        closed = true;
        firstSearch.complete(true);
        task.interrupt();
        task.awaitEnd(Duration.ofSeconds(2));
        subscriptions.values().forEach(Subscription::close);
    }
}
