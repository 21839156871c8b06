package org.clusterarium.views.key;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyProblem;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;

/** One key of the deployment that is shown: what is known of it, its first elements if they may be seen, and its changes. */
public final class KeyDetailsViewModel {
    private final MomentViewModel moment;
    private final Executor windowThread;
    private final ReadOnlyObjectWrapper<Optional<Shown>> shown = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper canChange = new ReadOnlyBooleanWrapper();
    private final Subscription updates;
    private boolean isRevealed;
    private int question;

    /**
     * What the view shows.
     *
     * @param details empty while the server is asked
     * @param content empty unless the user wants to see values
     * @param made the last change
     * @param failure why the latest wish was not fulfilled
     */
    public record Shown(
            KeyId key,
            Optional<KeyDetails> details,
            Optional<KeyContent> content,
            Optional<Made> made,
            Optional<Throwable> failure) {
        private static Shown of(KeyId key, Optional<Made> made) {
            return new Shown(key, Optional.empty(), Optional.empty(), made, Optional.empty());
        }

        private Shown with(KeyDetails told, Optional<KeyContent> read) {
            return new Shown(key, Optional.of(told), read, made, Optional.empty());
        }

        private Shown without(Throwable why) {
            return new Shown(key, details, content, Optional.empty(), Optional.of(why));
        }
    }

    /** A change of the user. */
    public record Made(KeyChange change, KeyChange.Done done) {}

    /** @param windowThread carries out what changes properties */
    public KeyDetailsViewModel(MomentViewModel moment, Executor windowThread) {
        this.moment = moment;
        this.windowThread = windowThread;
        updates = Subscription.combine(
                moment.deployment().subscribe((before, after) -> {
                    isRevealed = false;
                    close();
                }),
                moment.snapshot().subscribe(now -> canChange.set(moment.mode() != ConnectionMode.OBSERVE)));
    }

    public void dispose() {
        updates.unsubscribe();
    }

    /** Empty while no key is shown. */
    public ReadOnlyObjectProperty<Optional<Shown>> shown() {
        return shown.getReadOnlyProperty();
    }

    /** Whether the deployment has keys that can be looked at. */
    public boolean isAvailable() {
        return desk().isPresent();
    }

    /** Whether the connection may change keys now. */
    public ReadOnlyBooleanProperty canChange() {
        return canChange.getReadOnlyProperty();
    }

    /**
     * Shows a key.
     *
     * @param name as servers and people write it, see {@link KeyId}
     */
    public void open(String name, int database) {
        if (moment.isProduction()) {
            isRevealed = false;
        }
        open(Shown.of(new KeyId(name, database), Optional.empty()));
    }

    private void open(Shown next) {
        shown.set(Optional.of(next));
        ask(desk -> desk.describe(next.key()), details -> {
            show(details, Optional.empty());
            if (isRevealed) {
                reveal();
            }
        });
    }

    private void show(KeyDetails details, Optional<KeyContent> content) {
        shown.set(shown.get().map(now -> now.with(details, content)));
    }

    public void close() {
        question++;
        shown.set(Optional.empty());
    }

    /** Reads the first elements. Keys that are opened later show theirs at once, except in production. */
    public void reveal() {
        isRevealed = true;
        existing()
                .ifPresent(details -> ask(desk -> desk.read(details), content -> show(details, Optional.of(content))));
    }

    public void hide() {
        isRevealed = false;
        existing().ifPresent(details -> show(details, Optional.empty()));
    }

    /** Shows a single element of a key that has more than are shown. */
    public void find(String element) {
        existing()
                .ifPresent(details -> ask(desk -> desk.element(details, element), found -> {
                    if (found.isPresent()) {
                        show(details, Optional.of(new KeyContent(List.of(found.get()))));
                    } else {
                        refused(new KeyRefusedException(KeyProblem.NO_SUCH_ELEMENT));
                    }
                }));
    }

    private Optional<KeyDetails> existing() {
        return shown.get()
                .flatMap(Shown::details)
                .filter(details -> details.facts().isPresent());
    }

    /** @param seconds from now on; empty for never */
    public void expire(Optional<Long> seconds) {
        change(new KeyChange.Expire(seconds.map(TimeUnit.SECONDS::toMillis).orElse(KeyChange.NEVER)));
    }

    /** Replaces the value of an element that is shown; empty removes it. */
    public void put(KeyContent.Element element, Optional<String> value) {
        existing()
                .flatMap(KeyDetails::facts)
                .ifPresent(facts -> change(new KeyChange.Put(
                        facts.type(),
                        element.name(),
                        Optional.of(element.value().stored()),
                        value.map(NodeReply.Text::of),
                        KeyChange.NEVER)));
    }

    public void undo() {
        shown.get().flatMap(Shown::made).flatMap(made -> made.done().undo()).ifPresent(this::change);
    }

    /** Carries a change out, and then shows the key as it is. */
    public void change(KeyChange change) {
        shown.get()
                .ifPresent(before -> ask(
                        desk -> desk.change(before.key(), change),
                        done -> open(Shown.of(done.key(), Optional.of(new Made(change, done)))),
                        // its undo must not get lost because the user has looked at more of the key meanwhile
                        () -> shown.get()
                                .filter(now -> now.key().equals(before.key()))
                                .isPresent()));
    }

    private Optional<KeyService> desk() {
        return moment.deployment().get().flatMap(Deployment::keys);
    }

    /** Only the answer to the latest question counts. */
    private <T> void ask(Function<KeyService, CompletionStage<T>> asking, Consumer<T> then) {
        ask(asking, then, () -> false);
    }

    /** @param isWanted whether an answer counts although there was a later question */
    private <T> void ask(Function<KeyService, CompletionStage<T>> asking, Consumer<T> then, BooleanSupplier isWanted) {
        int asked = ++question;
        desk().ifPresent(desk -> asking.apply(desk)
                .whenComplete((answer, failure) -> windowThread.execute(() -> {
                    if (asked != question && !isWanted.getAsBoolean()) {
                        return;
                    }
                    if (failure == null) {
                        then.accept(answer);
                    } else {
                        refused(failure);
                    }
                })));
    }

    private void refused(Throwable why) {
        shown.set(shown.get().map(now -> now.without(why)));
    }
}
