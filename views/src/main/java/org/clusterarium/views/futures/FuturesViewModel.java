package org.clusterarium.views.futures;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.timeline.Mark;
import org.clusterarium.views.timeline.MarkWords;
import org.clusterarium.views.timeline.TimelineView;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** The window's simulations as a tree of forks ("futures"), with the results of each and the points where two of them diverge. Needs no toolkit. */
public final class FuturesViewModel {
    private static final long REFRESH_MICROS = 500_000;

    private final MomentViewModel moment;
    private final List<Deployment> deployments;
    private final ObjectProperty<Optional<Deployment>> compared;
    private final Messages texts;
    private final Quantities quantities;
    private final MarkWords words;
    private final ReadOnlyObjectWrapper<List<FutureSummary>> futures = new ReadOnlyObjectWrapper<>(List.of());
    private Map<Long, String> divergences = Map.of();
    private long untilRefreshMicros;

    /**
     * @param deployments the window's deployments; read twice per second
     * @param compared the simulation shown beside the current deployment
     * @param texts of the bundle {@code Futures}
     */
    public FuturesViewModel(
            MomentViewModel moment,
            List<Deployment> deployments,
            ObjectProperty<Optional<Deployment>> compared,
            Messages texts) {
        this.moment = moment;
        this.deployments = deployments;
        this.compared = compared;
        this.texts = texts;
        quantities = new Quantities(texts.locale());
        words = new MarkWords(Messages.of(TimelineView.class, "Timeline", texts.locale()));
    }

    /** All simulations, each followed by its forks. */
    public ReadOnlyObjectProperty<List<FutureSummary>> futures() {
        return futures.getReadOnlyProperty();
    }

    /** The times at which the shown and the compared simulation diverge, each with a label. */
    public Map<Long, String> divergences() {
        return divergences;
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilRefreshMicros -= elapsedWallMicros;
        if (untilRefreshMicros <= 0) {
            untilRefreshMicros = REFRESH_MICROS;
            refresh();
        }
    }

    /** Rebuilds the list now. */
    public void refresh() {
        List<FutureSummary> all = new ArrayList<>();
        simulations().stream()
                .filter(one -> one.origin()
                        .filter(origin -> simulations().contains(origin.from()))
                        .isEmpty())
                .forEach(root -> add(root, 0, all));
        futures.set(List.copyOf(all));
        divergences = moment.deployment()
                .get()
                .flatMap(shown -> compared.get().flatMap(other -> divergenceOf(shown, other)))
                .map(this::labels)
                .orElse(Map.of());
    }

    private List<Deployment> simulations() {
        return deployments.stream()
                .filter(deployment -> deployment.clock().isPresent())
                .toList();
    }

    private void add(Deployment simulation, int depth, List<FutureSummary> all) {
        long since = sharedUntil(simulation);
        DeploymentSnapshot now = simulation.timeline().snapshotAt(simulation.nowMicros());
        ProbeReport before = simulation.timeline().snapshotAt(since).probe();
        all.add(new FutureSummary(
                simulation,
                depth,
                moment.deployment().get().filter(simulation::equals).isPresent(),
                compared.get().filter(simulation::equals).isPresent(),
                now.probe().longestOutage(since, simulation.nowMicros()),
                now.probe().refused() - before.refused(),
                now.probe().lost(),
                simulation
                        .origin()
                        .flatMap(origin -> difference(simulation, origin))
                        .map(words::full)
                        .orElse("")));
        simulations().stream()
                .filter(other -> other.origin()
                        .filter(origin -> origin.from().equals(simulation))
                        .isPresent())
                .forEach(other -> add(other, depth + 1, all));
    }

    /** The time of the earliest fork among the simulations with the same root. */
    private long sharedUntil(Deployment simulation) {
        List<Deployment> family = simulations().stream()
                .filter(other -> rootOf(other).equals(rootOf(simulation)))
                .toList();
        return family.stream()
                .flatMap(one -> one.origin().stream())
                .mapToLong(Origin::atMicros)
                .filter(divergence -> family.size() > 1)
                .min()
                .orElse(simulation.timeline().startMicros());
    }

    private static Deployment rootOf(Deployment simulation) {
        return simulation.origin().map(origin -> rootOf(origin.from())).orElse(simulation);
    }

    private Optional<Mark> difference(Deployment simulation, Origin origin) {
        words.nameNodesAsIn(simulation.timeline().snapshotAt(simulation.nowMicros()));
        long end = Math.min(simulation.nowMicros(), origin.from().nowMicros());
        return Mark.firstDifference(simulation.timeline(), origin.from().timeline(), origin.atMicros(), end);
    }

    private record Divergence(Deployment later, Origin origin) {}

    /** Where two simulations diverge; empty unless one is a fork of the other, or both have the same parent. */
    private static Optional<Divergence> divergenceOf(Deployment one, Deployment other) {
        Optional<Origin> ours = one.origin();
        Optional<Origin> theirs = other.origin();
        if (theirs.filter(origin -> origin.from().equals(one)).isPresent()) {
            return theirs.map(origin -> new Divergence(other, origin));
        }
        if (ours.filter(origin -> origin.from().equals(other)).isPresent()) {
            return ours.map(origin -> new Divergence(one, origin));
        }
        return ours.flatMap(left -> theirs.filter(right -> right.from().equals(left.from()))
                .map(right -> new Divergence(one, new Origin(other, Math.min(left.atMicros(), right.atMicros())))));
    }

    private Map<Long, String> labels(Divergence divergence) {
        Map<Long, String> notes = new LinkedHashMap<>();
        notes.put(divergence.origin().atMicros(), texts.get("parting"));
        difference(divergence.later(), divergence.origin())
                .ifPresent(mark -> notes.put(mark.timeMicros(), texts.get("difference", words.full(mark))));
        return notes;
    }

    /** Shows a simulation beside the one of the window, or takes it away again. */
    public void compareWith(Deployment simulation) {
        boolean isCompared = compared.get().filter(simulation::equals).isPresent();
        compared.set(isCompared ? Optional.empty() : Optional.of(simulation));
        refresh();
    }

    /** The figures of a simulation as texts: its longest outage, the writes that were refused, and those that were lost. */
    List<String> figures(FutureSummary future) {
        return List.of(
                quantities.roughSeconds(future.outageMicros()),
                quantities.count(future.refused()),
                future.lost().isPresent() ? quantities.count(future.lost().getAsLong()) : texts.get("lost.unknown"));
    }
}
