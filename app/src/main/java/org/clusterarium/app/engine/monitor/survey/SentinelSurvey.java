package org.clusterarium.app.engine.monitor.survey;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.WorkGateway;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.AddressMap;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.observe.SentinelReader;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.topology.InstanceReport;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Discovers the Sentinels of a deployment: asks some, then those that they know, until no new one is named. Blocks. */
public final class SentinelSurvey {
    private static final int MAX_SENTINELS = 100;
    private static final Duration PROMPT = Duration.ofMillis(500);
    private static final long HANG_MILLIS = 800;

    /** A login that was refused is not tried again for so long: servers log each attempt, and some lock the user out. */
    private static final long REFUSED_MICROS = TimeUnit.MINUTES.toMicros(5);

    private final WorkGateway gateway;
    private final Supplier<AddressMap> routes;
    private final Optional<NodeSecret> login;
    private final SentinelReader reader;
    /** Addresses that are asked without the login of the servers. */
    private final Set<String> withOwnLogin = Collections.synchronizedSet(new LinkedHashSet<>());
    /** Addresses that have answered as Sentinels. */
    private final Set<String> confirmedSentinels = Collections.synchronizedSet(new LinkedHashSet<>());
    /** The time at which each address last refused the login. */
    private final Map<String, Long> refused = new ConcurrentHashMap<>();

    /** The questions whose answers were not prompt, and have not been used yet. */
    private final Map<String, CompletableFuture<Optional<SentinelReport>>> pending = new ConcurrentHashMap<>();

    /** The dead Sentinels that the others have forgotten, and that the reports still contain. */
    private final Set<String> forgotten = ConcurrentHashMap.newKeySet();

    private final Time time;

    /**
     * @param routes maps the announced addresses of Sentinels to reachable ones
     * @param login of the Sentinels that require one; empty to use that of the servers
     */
    public SentinelSurvey(WorkGateway gateway, Supplier<AddressMap> routes, Optional<NodeSecret> login, Time time) {
        this.gateway = gateway;
        this.routes = routes;
        this.login = login;
        this.time = time;
        this.reader = new SentinelReader(gateway.forPolling(), time::nowMicros);
    }

    /**
     * Asks the known Sentinels again, and then those that they list.
     *
     * @param first further addresses to ask; servers that are not Sentinels are left out
     * @param before the previous reports, used for Sentinels that no longer answer
     */
    public SentinelReports of(Collection<NodeAddress> first, SentinelReports before) {
        return of(first, before, earlier -> earlier.answers() ? read(earlier.address()) : readIfPrompt(earlier));
    }

    /**
     * Like {@link #of}, but does not wait for a slow or hanging Sentinel, so that the reports of the others stay fresh. It keeps its previous report until its
     * answer has arrived, or the question has failed. Call this again soon while {@link #hasLateAnswers}.
     */
    public SentinelReports ofPrompt(Collection<NodeAddress> first, SentinelReports before) {
        return of(first, before, this::readIfPrompt);
    }

    /** Whether the last survey has ended without the answer of a Sentinel. */
    public boolean hasLateAnswers() {
        return !pending.isEmpty();
    }

    private SentinelReports of(
            Collection<NodeAddress> first,
            SentinelReports before,
            Function<SentinelReport, CompletionStage<Optional<SentinelReport>>> readAgain) {
        Map<String, SentinelReport> reports = new TreeMap<>();
        Map<String, SentinelReport> earlier = new LinkedHashMap<>();
        before.all().forEach(one -> earlier.put(one.address().hostAndPort(), one));
        Map<String, NodeAddress> next = new LinkedHashMap<>();
        before.all().forEach(one -> next.put(one.address().hostAndPort(), one.address()));
        first.forEach(address -> next.putIfAbsent(address.hostAndPort(), address));
        Map<String, Optional<NodeId>> listedIds = new LinkedHashMap<>();
        while (!next.isEmpty() && reports.size() < MAX_SENTINELS) {
            List<NodeAddress> asked =
                    next.values().stream().limit(MAX_SENTINELS - reports.size()).toList();
            next.clear();
            NodeQueries.each(
                            time,
                            asked,
                            address -> Optional.ofNullable(earlier.get(address.hostAndPort()))
                                    .map(readAgain)
                                    .orElseGet(() -> read(address)))
                    .forEach((address, answer) -> {
                        Optional<SentinelReport> report = answer.or(
                                        () -> Optional.ofNullable(earlier.get(address.hostAndPort()))
                                                .map(SentinelReport::asUnreachable))
                                .or(() -> Optional.ofNullable(listedIds.get(address.hostAndPort()))
                                        .map(id -> SentinelReport.silent(address, id)));
                        report.ifPresent(one -> reports.put(address.hostAndPort(), one));
                    });
            for (SentinelReport one : List.copyOf(reports.values())) {
                for (InstanceReport other : others(one)) {
                    String address = other.address().hostAndPort();
                    if (!reports.containsKey(address)) {
                        listedIds.put(address, id(other.id()));
                        next.put(address, other.address());
                    }
                }
            }
            next.keySet().removeAll(reports.keySet());
        }
        reports.replaceAll((address, one) -> hangs(one, reports.values()) ? one.asUnreachable() : one);
        removeForgotten(reports, before);
        pending.keySet().retainAll(reports.keySet());
        return new SentinelReports(withoutAliases(reports.values()));
    }

    /**
     * Finds the Sentinels that are connected to these servers, and asks them. They are returned even if none of them answers.
     *
     * @param servers the reachable addresses of the servers
     * @return {@code before} if no server knows a Sentinel
     */
    public SentinelReports around(Collection<NodeAddress> servers, SentinelReports before) {
        List<NodeAddress> found = new SentinelFinder(gateway, time).at(servers);
        SentinelReports reports = found.isEmpty() ? before : of(found, before);
        return reports.isEmpty() && !found.isEmpty()
                ? new SentinelReports(found.stream()
                        .map(address -> SentinelReport.silent(address, Optional.empty()))
                        .toList())
                : reports;
    }

    /**
     * Returns the addresses of the Sentinels of servers that have more of them connected than are known. Sentinels with the same id never list each other.
     *
     * @param servers the reachable addresses of the servers
     */
    public List<NodeAddress> unlisted(List<NodeAddress> servers, SentinelReports known) {
        Map<NodeAddress, Integer> connected = NodeQueries.each(
                time,
                servers,
                server -> gateway.forPolling()
                        .send(server, SentinelTrials.SUBSCRIBERS)
                        .thenApply(clients ->
                                SentinelFinder.subscriptions(clients.text().orElse("")))
                        .exceptionally(refused -> 0));
        return new SentinelFinder(gateway, time)
                .at(servers.stream()
                        .filter(server ->
                                connected.getOrDefault(server, 0) > known.all().size())
                        .toList());
    }

    /** Asks a Sentinel, unless the last question is still under way. Without a prompt answer, returns the newest report that is known. */
    private CompletionStage<Optional<SentinelReport>> readIfPrompt(SentinelReport earlier) {
        String key = earlier.address().hostAndPort();
        CompletableFuture<Optional<SentinelReport>> last = pending.get(key);
        boolean isUnderWay = last != null && !last.isDone();
        Optional<SentinelReport> known = last == null || isUnderWay ? Optional.of(earlier) : last.resultNow();
        CompletableFuture<Optional<SentinelReport>> question = isUnderWay
                ? Objects.requireNonNull(last)
                : read(earlier.address()).toCompletableFuture();
        pending.put(key, question);
        return time.within(PROMPT, question.thenApply(answer -> true), false)
                .thenApply(isPrompt -> isPrompt && pending.remove(key, question) ? question.resultNow() : known);
    }

    /** Whether the answer of a Sentinel is late, and the other Sentinels wait for it too. A slow link to this program does not keep them waiting. */
    private boolean hangs(SentinelReport sentinel, Collection<SentinelReport> all) {
        List<InstanceReport> asPeersSeeIt = all.stream()
                .filter(other ->
                        other.answers() && !pending.containsKey(other.address().hostAndPort()))
                .flatMap(other -> others(other).stream())
                .filter(peer -> peer.address().equals(sentinel.address()))
                .toList();
        return pending.containsKey(sentinel.address().hostAndPort())
                && !asPeersSeeIt.isEmpty()
                && asPeersSeeIt.stream().allMatch(peer -> peer.pendingMillis() >= HANG_MILLIS);
    }

    /** Removes the dead Sentinels that the living ones have listed before and list no longer, as after SENTINEL RESET. Keeps those whose return can lose writes. */
    private void removeForgotten(Map<String, SentinelReport> reports, SentinelReports before) {
        forgotten.addAll(listedByAnswering(before.all().stream()
                .filter(one -> Optional.ofNullable(reports.get(one.address().hostAndPort()))
                        .filter(SentinelReport::answers)
                        .isPresent())
                .toList()));
        forgotten.removeAll(listedByAnswering(reports.values()));
        forgotten.removeIf(address -> Optional.ofNullable(reports.get(address))
                .map(SentinelReport::answers)
                .orElse(true));
        SentinelReports now = new SentinelReports(List.copyOf(reports.values()));
        reports.values()
                .removeIf(one -> forgotten.contains(one.address().hostAndPort()) && !mayUndoPromotion(one, now));
    }

    /** Whether a dead Sentinel names a master that was replaced by hand, or may be soon. After a reset, the run id of a master stays empty until it answers. */
    private static boolean mayUndoPromotion(SentinelReport dead, SentinelReports now) {
        // as between SENTINEL REMOVE and MONITOR
        boolean areOthersIdle = now.all().stream()
                .filter(SentinelReport::answers)
                .allMatch(one -> one.masters().isEmpty());
        return dead.masters().stream()
                .anyMatch(stale -> areOthersIdle
                        || now.unableToCorrect(stale)
                                .filter(present -> !present.namesSameServer(stale)
                                        || present.instance().id().isEmpty())
                                .isPresent());
    }

    private static Set<String> listedByAnswering(Collection<SentinelReport> reports) {
        return reports.stream()
                .filter(SentinelReport::answers)
                .flatMap(one -> others(one).stream())
                .map(other -> other.address().hostAndPort())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static List<InstanceReport> others(SentinelReport one) {
        return one.masters().stream()
                .flatMap(master -> master.sentinels().stream())
                .toList();
    }

    /** Keeps one report for each process: that of the address by which the other Sentinels know it. */
    private static List<SentinelReport> withoutAliases(Collection<SentinelReport> reports) {
        Set<String> named = new LinkedHashSet<>();
        reports.forEach(
                one -> others(one).forEach(other -> named.add(other.address().hostAndPort())));
        Map<String, SentinelReport> byProcess = new LinkedHashMap<>();
        for (SentinelReport one : reports) {
            String process = one.runId().isEmpty() ? one.address().hostAndPort() : one.runId();
            byProcess.merge(
                    process,
                    one,
                    (first, second) -> named.contains(first.address().hostAndPort()) ? first : second);
        }
        return List.copyOf(byProcess.values());
    }

    private static Optional<NodeId> id(String text) {
        return NodeId.isValid(text) ? Optional.of(new NodeId(text)) : Optional.empty();
    }

    /** Reads the report of one Sentinel. The result is empty if there is no reply, or the server is not a Sentinel. */
    private CompletionStage<Optional<SentinelReport>> read(NodeAddress address) {
        NodeAddress target = routes.get().reachable(address).withoutBus();
        return ask(target)
                .thenCompose(replies -> reader.report(address, target, replies))
                .thenApply(found -> {
                    found.ifPresent(
                            report -> gateway.forPolling().reportListing(target, SentinelViews.listing(report)));
                    return found;
                })
                .exceptionally(nonsense -> Optional.empty());
    }

    /** Asks without a login first: most Sentinels have no password even if the servers have one, and then they must not receive it. */
    private CompletionStage<List<NodeReply>> ask(NodeAddress target) {
        Long since = refused.get(target.hostAndPort());
        if (since != null && time.nowMicros() - since < REFUSED_MICROS) {
            return CompletableFuture.completedStage(List.of(new NodeReply.Nil()));
        }
        if (withOwnLogin.add(target.hostAndPort())) {
            gateway.logIn(target, Optional.empty());
        }
        return gateway.forPolling()
                .sendAll(target, SentinelReader.QUESTIONS)
                .thenCompose(replies -> {
                    boolean wantsLogin = kind(replies) == TroubleKind.PASSWORD_NEEDED;
                    return wantsLogin ? askWithLogin(target) : CompletableFuture.completedFuture(replies);
                })
                .thenApply(replies -> {
                    if (replies.getFirst() instanceof NodeReply.Array) {
                        confirmedSentinels.add(target.hostAndPort());
                    } else if (!confirmedSentinels.contains(target.hostAndPort())) {
                        // use the servers' login again: this may be a data server that was silent, or refused us
                        withOwnLogin.remove(target.hostAndPort());
                        gateway.logInAsUsual(target);
                    }
                    return replies;
                });
    }

    private CompletionStage<List<NodeReply>> askWithLogin(NodeAddress target) {
        if (login.isPresent()) {
            gateway.logIn(target, login);
        } else {
            gateway.logInAsUsual(target);
        }
        return gateway.forPolling().sendAll(target, SentinelReader.QUESTIONS).thenApply(replies -> {
            if (kind(replies) == TroubleKind.WRONG_PASSWORD) {
                refused.put(target.hostAndPort(), time.nowMicros());
            }
            return replies;
        });
    }

    private static TroubleKind kind(List<NodeReply> replies) {
        return replies.getFirst() instanceof NodeReply.Error error
                ? TroubleKind.ofError(error.message())
                : TroubleKind.OTHER;
    }
}
