package org.clusterarium.views.wizard;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.Property;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.views.words.Messages;

/**
 * The base class of the wizards' view models: holds the user's choices and makes a plan from them. The frame ({@link WizardViewModel}) surveys the cluster, replans
 * after every choice and stages the result. Use on the window's thread; needs no UI toolkit.
 */
public abstract class WizardRequest {
    private final ReadOnlyIntegerWrapper revision = new ReadOnlyIntegerWrapper();
    private final String name;
    private final int pages;
    private final Messages texts;
    private Optional<WizardSubject> subject = Optional.empty();
    private Consumer<Map<String, String>> recall = memory -> {};
    private Consumer<Map<String, String>> save = memory -> {};

    /**
     * @param name stable, in small letters with hyphens, e.g. {@code remove-node}: the ids of all its controls begin with it
     * @param pages of its form, 1 or 2
     * @param texts of the wizard's package; {@code title} and {@code intro} are shown by the frame
     */
    protected WizardRequest(String name, int pages, Messages texts) {
        this.name = name;
        this.pages = pages;
        this.texts = texts;
    }

    public final String name() {
        return name;
    }

    public final int pages() {
        return pages;
    }

    /** What must be measured for the choices as they are. */
    public Set<Measure> measures() {
        return Set.of();
    }

    /** Updates the options after each survey of the cluster. Choices that are still possible are kept. */
    protected void fill(WizardSubject surveyed) {}

    /**
     * Reads the choices on the window's thread. The returned supplier plans from them on any thread, and may throw a
     * {@link org.clusterarium.model.plan.RefusedException}.
     */
    protected abstract Supplier<WizardDraft> drafting(WizardSubject surveyed);

    /** The field beside which the planner's objections are shown. */
    protected abstract String errorField();

    /**
     * Runs the checks that must pass before the user leaves the first of two pages. The stage fails with a message for the user.
     *
     * @throws IllegalArgumentException with such a message if the input cannot be parsed
     */
    protected CompletionStage<Void> checkFirstPage() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Called when the wizard closes. It must stop anything it has started and no longer needs.
     *
     * @param isStaged true if its plan was staged, false if it was cancelled
     */
    protected void closed(boolean isStaged) {}

    /**
     * Lets the wizard begin with this choice as it was when its last plan was staged.
     *
     * @param parser reads the text of that value
     */
    protected final <T> void remember(Property<T> choice, Function<String, T> parser) {
        recall = memory -> Optional.ofNullable(memory.get(name)).map(parser).ifPresent(choice::setValue);
        save = memory -> memory.put(name, choice.getValue().toString());
    }

    final void recallFrom(Map<String, String> memory) {
        recall.accept(memory);
    }

    final void saveTo(Map<String, String> memory) {
        save.accept(memory);
    }

    /** The draft of a plan that is made on another thread. */
    protected static Supplier<WizardDraft> planned(Supplier<Plan> planner) {
        return () -> new WizardDraft.Planned(planner.get());
    }

    /** The draft while a choice is missing, with the text {@code missing}. */
    protected final Supplier<WizardDraft> missing() {
        return () -> new WizardDraft.Missing(texts.get("missing"));
    }

    /** The draft while a field is wrong. */
    protected final Supplier<WizardDraft> problem(String field, String key, Object... arguments) {
        return () -> new WizardDraft.Problem(field, texts.get(key, arguments));
    }

    /** Every change of one of these leads to a new plan. */
    protected final void watch(ObservableValue<?>... choices) {
        watch(() -> {}, choices);
    }

    /** Makes a new plan at every change of these choices, after an action that updates the choices which depend on them. */
    protected final void watch(Runnable action, ObservableValue<?>... choices) {
        for (ObservableValue<?> choice : choices) {
            choice.addListener((observable, before, after) -> {
                action.run();
                changed();
            });
        }
    }

    /** Reports the change of a choice that is not an observable value, so that a new plan is made. */
    protected final void changed() {
        revision.set(revision.get() + 1);
    }

    final void surveyed(WizardSubject now) {
        subject = Optional.of(now);
        fill(now);
        changed();
    }

    /** The surveyed cluster; empty before the first survey. */
    public final Optional<WizardSubject> subject() {
        return subject;
    }

    /** Goes up whenever a choice changes. */
    final ReadOnlyIntegerProperty revision() {
        return revision.getReadOnlyProperty();
    }

    public final Messages texts() {
        return texts;
    }
}
