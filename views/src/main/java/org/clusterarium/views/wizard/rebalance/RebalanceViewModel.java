package org.clusterarium.views.wizard.rebalance;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.RebalancePlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.NodeOption;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The rebalance wizard: the measure by which masters are balanced, and each master's weight. */
public final class RebalanceViewModel extends WizardRequest {
    /**
     * A master and its weight.
     *
     * @param weight the text as typed; 0 drains the master
     */
    public record Share(NodeOption node, StringProperty weight) {}

    private final ObjectProperty<Measure> measure;
    private final StringProperty threshold = new SimpleStringProperty("2");
    private final BooleanProperty useEmpty = new SimpleBooleanProperty(true);
    private final Map<NodeId, StringProperty> weights = new TreeMap<>();
    private final ReadOnlyObjectWrapper<List<Share>> shares = new ReadOnlyObjectWrapper<>(List.of());

    public RebalanceViewModel(Locale language) {
        this(Optional.empty(), language);
    }

    /** @param wanted the initial measure; empty to reuse the one from last time */
    public RebalanceViewModel(Optional<Measure> wanted, Locale language) {
        super("rebalance", 1, Messages.of(RebalanceViewModel.class, "Rebalance", language));
        measure = new SimpleObjectProperty<>(wanted.orElse(Measure.SLOTS));
        watch(measure, threshold, useEmpty);
        remember(measure, last -> wanted.orElse(Measure.valueOf(last)));
    }

    @Override
    public Set<Measure> measures() {
        return Set.of(measure.get());
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        shares.set(surveyed.masters().stream()
                .map(node -> new Share(node, weights.computeIfAbsent(node.id(), id -> weight())))
                .toList());
    }

    private StringProperty weight() {
        StringProperty weight = new SimpleStringProperty("1");
        watch(weight);
        return weight;
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        OptionalDouble percent = number(threshold.get());
        if (percent.isEmpty()) {
            return problem("threshold", "problem.threshold");
        }
        Map<NodeId, Double> wanted = new TreeMap<>();
        List<String> unreadable = new ArrayList<>();
        for (Share share : shares.get()) {
            number(share.weight().get())
                    .ifPresentOrElse(
                            weight -> wanted.put(share.node().id(), weight),
                            () -> unreadable.add(share.node().name()));
        }
        if (!unreadable.isEmpty()) {
            return problem("weights", "problem.weight", String.join(", ", unreadable));
        }
        Measure by = measure.get();
        boolean empty = useEmpty.get();
        return () -> draft(surveyed, new RebalanceRequest(by, wanted, percent.getAsDouble(), empty));
    }

    private WizardDraft draft(WizardSubject surveyed, RebalanceRequest request) {
        Plan plan = RebalancePlanner.plan(surveyed.picture(), request);
        return plan.isEmpty()
                ? new WizardDraft.NoChange(texts().get("balanced", threshold(request)))
                : new WizardDraft.Planned(plan);
    }

    private static String threshold(RebalanceRequest request) {
        double percent = request.thresholdPercent();
        return percent == Math.rint(percent) ? Long.toString((long) percent) : Double.toString(percent);
    }

    /** Parses a non-negative number with at most one decimal point or comma, ignoring "%". Empty if the text is not such a number. */
    private static OptionalDouble number(String text) {
        String typed = text.strip().replace(',', '.').replace("%", "");
        return typed.matches("[0-9]{1,9}(\\.[0-9]{1,9})?")
                ? OptionalDouble.of(Double.parseDouble(typed))
                : OptionalDouble.empty();
    }

    @Override
    protected String errorField() {
        return "weights";
    }

    public ObjectProperty<Measure> measure() {
        return measure;
    }

    /** The tolerated imbalance in percent, as typed. */
    public StringProperty threshold() {
        return threshold;
    }

    /** Whether masters without slots take part. */
    public BooleanProperty useEmpty() {
        return useEmpty;
    }

    /** The weights, one for each master. */
    public ReadOnlyObjectProperty<List<Share>> shares() {
        return shares.getReadOnlyProperty();
    }
}
