package org.clusterarium.views.whatif;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import org.clusterarium.model.check.LossForecast;
import org.clusterarium.model.check.ProviderCheck;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.whatif.Outlook.HostChoice;
import org.clusterarium.views.whatif.Outlook.NodeChoice;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/**
 * Predicts what would happen if the selected hosts or nodes failed at the displayed moment, without touching them. It reads {@code cluster-require-full-coverage}
 * once if a node can be queried. Otherwise it assumes Redis' default. The user can override the value.
 */
public final class WhatIfViewModel {
    /** The minimum time between two forecasts while the user changes nothing, in microseconds of wall time. */
    static final long MIN_INTERVAL_MICROS = 500_000;

    private static final String FULL_COVERAGE = "cluster-require-full-coverage";
    private static final String TIMEOUT = "cluster-node-timeout";
    private static final int DEFAULT_TIMEOUT_MILLIS = 15_000;
    /** What the agreement of Sentinels and their election usually add to {@code down-after-milliseconds}. */
    private static final int ELECTION_MILLIS = 1_500;

    /** How we know whether the cluster requires full coverage. */
    public enum CoverageSource {
        ASSUMED,
        CONFIGURED,
        CHOSEN
    }

    private final MomentViewModel moment;
    private Messages texts;
    private final LatestRequest configurationRequest;
    private final Set<String> chosenHosts = new TreeSet<>();
    private final Set<NodeId> chosenNodes = new TreeSet<>();
    private final BooleanProperty showsHostDamage = new SimpleBooleanProperty(true);
    private boolean fullCoverage = true;
    private final ReadOnlyObjectWrapper<CoverageSource> coverageSource =
            new ReadOnlyObjectWrapper<>(CoverageSource.ASSUMED);
    private final ReadOnlyObjectWrapper<List<HostChoice>> choices = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<Outlook>> outlook = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<ZoneChoice>> zones = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyIntegerWrapper timeoutMillis = new ReadOnlyIntegerWrapper(DEFAULT_TIMEOUT_MILLIS);
    private final ReadOnlyBooleanWrapper hasSlots = new ReadOnlyBooleanWrapper(true);
    private final ReadOnlyBooleanWrapper isExternal = new ReadOnlyBooleanWrapper();
    private boolean isManaged;
    private Map<NodeId, ServerState> surveyed = Map.of();
    private final ReadOnlyObjectWrapper<OptionalLong> pauseSeconds = new ReadOnlyObjectWrapper<>(OptionalLong.empty());
    private DeploymentSnapshot snapshot = DeploymentSnapshot.EMPTY;
    private long untilNextForecastMicros;
    private boolean hasRequestedConfiguration;

    /** @param windowThread runs a task later on the thread of the window */
    public WhatIfViewModel(MomentViewModel moment, Messages texts, Executor windowThread) {
        this.moment = moment;
        configurationRequest = new LatestRequest(windowThread);
        this.texts = texts;
        moment.deployment().subscribe(deployment -> {
            reset();
            showsHostDamage.set(deployment.flatMap(Deployment::lab).isEmpty());
        });
    }

    /** Switches to the texts of another language; the selection is kept. */
    public void setTexts(Messages texts) {
        this.texts = texts;
        compute();
    }

    /** Every host with its nodes, in order of name. */
    public ReadOnlyObjectProperty<List<HostChoice>> choices() {
        return choices.getReadOnlyProperty();
    }

    /** Whether each host shows the effect of its loss alone. In a lab this starts off, so that a class can guess. */
    public BooleanProperty showsHostDamage() {
        return showsHostDamage;
    }

    /** What would happen; empty while nothing is chosen. */
    public ReadOnlyObjectProperty<Optional<Outlook>> outlook() {
        return outlook.getReadOnlyProperty();
    }

    /** {@code cluster-require-full-coverage}, as far as known. */
    public boolean requiresFullCoverage() {
        return fullCoverage;
    }

    public ReadOnlyObjectProperty<CoverageSource> coverageSource() {
        return coverageSource.getReadOnlyProperty();
    }

    /** Whether it is a cluster: only there slots can be lost, and coverage be required. */
    public ReadOnlyBooleanProperty hasSlots() {
        return hasSlots.getReadOnlyProperty();
    }

    /** Whether a provider, an outside controller or Raft does the failovers, so that no simulation can tell their length. */
    public ReadOnlyBooleanProperty isExternal() {
        return isExternal.getReadOnlyProperty();
    }

    /** The node timeout of the cluster in milliseconds, or the longest {@code down-after-milliseconds} of Sentinels, as far as known; else Redis' default. */
    public ReadOnlyIntegerProperty timeoutMillis() {
        return timeoutMillis.getReadOnlyProperty();
    }

    /** Within how long a failover usually ends; empty until the servers have told their timeout. */
    ReadOnlyObjectProperty<OptionalLong> pauseSeconds() {
        return pauseSeconds.getReadOnlyProperty();
    }

    private void setKnownTimeout(int millis) {
        timeoutMillis.set(millis);
        pauseSeconds.set(OptionalLong.of(
                moment.snapshot().get().sentinels().isEmpty()
                        ? LossForecast.usualFailoverSeconds(millis)
                        : Math.round(((double) millis + ELECTION_MILLIS) / 1_000)));
    }

    /** The names of the hosts that die in the forecast. */
    public Set<String> chosenHosts() {
        return Set.copyOf(chosenHosts);
    }

    /** What dies in the forecast: hosts by name, nodes by {@code host:port}. */
    public List<String> lost() {
        List<String> lost = new ArrayList<>(chosenHosts);
        snapshot.topology().nodes().stream()
                .filter(node -> chosenNodes.contains(node.id()))
                .forEach(node -> lost.add(node.address().hostAndPort()));
        return lost;
    }

    /** Overrides whether full coverage is required with the user's choice. */
    public void chooseFullCoverage(boolean required) {
        fullCoverage = required;
        coverageSource.set(CoverageSource.CHOSEN);
        compute();
    }

    /** Lets a host die in the forecast, or live again. */
    public void toggleHost(String name) {
        if (!chosenHosts.remove(name)) {
            chosenHosts.add(name);
        }
        compute();
    }

    /** Every zone, in order of name. */
    public ReadOnlyObjectProperty<List<ZoneChoice>> zones() {
        return zones.getReadOnlyProperty();
    }

    /** Whether the loss of any one zone would cost no more than the pause of a failover. */
    public boolean survivesAnyZone() {
        return FailureDomains.of(snapshot).spansZones(snapshot.topology())
                && zones.get().stream().allMatch(zone -> zone.alone().compareTo(Outlook.Damage.PAUSE) <= 0);
    }

    /** Whether the whole zone dies in the forecast. */
    public boolean isChosen(ZoneChoice zone) {
        return chosenHosts.containsAll(zone.hosts()) && chosenNodes.containsAll(zone.nodes());
    }

    /** Lets a zone die in the forecast, or live again. */
    public void toggleZone(ZoneChoice zone) {
        if (isChosen(zone)) {
            chosenHosts.removeAll(zone.hosts());
            chosenNodes.removeAll(zone.nodes());
        } else {
            chosenHosts.addAll(zone.hosts());
            chosenNodes.addAll(zone.nodes());
        }
        compute();
    }

    /** Lets a node die in the forecast, or live again. */
    public void toggleNode(NodeId id) {
        if (!chosenNodes.remove(id)) {
            chosenNodes.add(id);
        }
        compute();
    }

    /** Deselects all hosts and nodes. */
    public void clear() {
        chosenHosts.clear();
        chosenNodes.clear();
        compute();
    }

    /** Called once per frame while the page is shown, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilNextForecastMicros = Math.max(0, untilNextForecastMicros - elapsedWallMicros);
        if (!hasRequestedConfiguration) {
            hasRequestedConfiguration = true;
            moment.inspection()
                    .ifPresent(port -> configurationRequest.await(port.survey(Set.of()), this::readConfiguration));
        }
        if (untilNextForecastMicros == 0 && moment.snapshot().get() != snapshot) {
            compute();
        }
    }

    private void reset() {
        configurationRequest.cancel();
        hasRequestedConfiguration = false;
        isManaged = false;
        surveyed = Map.of();
        pauseSeconds.set(OptionalLong.empty());
        chosenHosts.clear();
        chosenNodes.clear();
        fullCoverage = true;
        timeoutMillis.set((int) moment.deployment()
                .get()
                .flatMap(Deployment::lab)
                .map(Lab::timeoutMillis)
                .orElse(OptionalLong.empty())
                .orElse(DEFAULT_TIMEOUT_MILLIS));
        coverageSource.set(CoverageSource.ASSUMED);
        untilNextForecastMicros = 0;
        compute();
    }

    private void readConfiguration(ClusterSurvey survey) {
        surveyed = survey.observation().facts();
        isManaged = survey.picture().watching().reports().isEmpty() && ProviderCheck.isManaged(survey.observation());
        survey.observation().configuration().values().stream()
                .map(values -> values.getOrDefault(TIMEOUT, ""))
                .filter(value -> value.matches("[0-9]{1,9}"))
                .findFirst()
                .ifPresent(value -> setKnownTimeout(Integer.parseInt(value)));
        compute();
        if (coverageSource.get() == CoverageSource.CHOSEN) {
            return;
        }
        survey.observation().configuration().values().stream()
                .flatMap(values -> Optional.ofNullable(values.get(FULL_COVERAGE)).stream())
                .findFirst()
                .ifPresent(value -> {
                    fullCoverage = !value.equalsIgnoreCase("no");
                    coverageSource.set(CoverageSource.CONFIGURED);
                    compute();
                });
    }

    private void compute() {
        untilNextForecastMicros = MIN_INTERVAL_MICROS;
        snapshot = moment.snapshot().get();
        hasSlots.set(snapshot.topology().has(Capability.SLOTS));
        snapshot.sentinels().masterNames().stream()
                .flatMap(name -> snapshot.sentinels().leading(name).stream())
                .mapToLong(opinion -> opinion.master().settings().downAfterMillis())
                .max()
                .ifPresent(millis -> setKnownTimeout((int) Math.min(Integer.MAX_VALUE, millis)));
        Map<NodeId, ClusterNode> members = snapshot.topology().byId();
        Set<NodeId> dead = dead();
        Set<NodeId> dying = new TreeSet<>(dead);
        dying.addAll(chosenNodes);
        isExternal.set(isManaged || hasSlots.get() && !snapshot.topology().has(Capability.ELECTION));
        OutageForecaster forecaster = forecaster();
        NodeNames names = NodeNames.of(snapshot);
        List<HostChoice> made = new ArrayList<>();
        for (HostStatus host : snapshot.hosts()) {
            String name = host.host().name();
            if (chosenHosts.contains(name)) {
                dying.addAll(host.nodes());
            }
            Set<NodeId> alone = new TreeSet<>(dead);
            alone.addAll(host.nodes());
            List<NodeChoice> on = host.nodes().stream()
                    .filter(members::containsKey)
                    .map(id -> choice(id, members, dead, names))
                    .toList();
            made.add(new HostChoice(
                    name, names.ofHost(host), forecaster.damage(alone, Set.of(name)), chosenHosts.contains(name), on));
        }
        made.sort(Comparator.comparing(HostChoice::label, NodeNames.BY_NAME));
        zones.set(ZoneChoice.of(snapshot, dead, forecaster));
        choices.set(made);
        boolean isAnyChosen = !chosenHosts.isEmpty() || !chosenNodes.isEmpty();
        outlook.set(
                isAnyChosen && !members.isEmpty()
                        ? Optional.of(forecaster.predict(dying, chosenHosts))
                        : Optional.empty());
    }

    private OutageForecaster forecaster() {
        if (isExternal.get()) {
            return new ExternalOutlook(snapshot, texts);
        }
        return hasSlots.get()
                ? new ClusterOutlook(snapshot, surveyed, fullCoverage, texts)
                : new ReplicationOutlook(snapshot, texts);
    }

    private NodeChoice choice(NodeId id, Map<NodeId, ClusterNode> members, Set<NodeId> dead, NodeNames names) {
        ClusterNode node = java.util.Objects.requireNonNull(members.get(id));
        return new NodeChoice(id, names.of(id), node.isMaster(), chosenNodes.contains(id), dead.contains(id));
    }

    /** The nodes that are already dead, including killed processes that the other nodes have not noticed yet. */
    private Set<NodeId> dead() {
        Set<NodeId> dead = new TreeSet<>();
        for (ClusterNode node : snapshot.topology().nodes()) {
            if (!node.isUsable() || snapshot.process(node.id()) == ProcessState.KILLED) {
                dead.add(node.id());
            }
        }
        return dead;
    }
}
