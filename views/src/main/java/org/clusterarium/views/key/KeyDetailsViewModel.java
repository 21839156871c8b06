package org.clusterarium.views.key;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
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
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.NodeNames;

/** One key of the deployment that is shown: what is known of it, its first elements if they may be seen, and its changes. */
public final class KeyDetailsViewModel {
    private final MomentViewModel moment;
    private final Executor windowThread;
    private final ReadOnlyObjectWrapper<Optional<Shown>> shown = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<Pending>> pending = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final KeyEdits edits;
    private final ReadOnlyBooleanWrapper canChange = new ReadOnlyBooleanWrapper();
    private final Subscription updates;
    private boolean isRevealed;
    private int queryNumber;

    /**
     * What the view shows.
     *
     * @param details empty while the server is asked
     * @param content empty unless the user wants to see values
     * @param made the last change
     * @param failure why the latest request failed
     */
    public record Shown(
            KeyId key,
            Optional<KeyDetails> details,
            Optional<KeyContent> content,
            Optional<AppliedChange> made,
            Optional<Throwable> failure) {
        private static Shown of(KeyId key, Optional<AppliedChange> made) {
            return new Shown(key, Optional.empty(), Optional.empty(), made, Optional.empty());
        }

        private Shown with(KeyDetails newDetails, Optional<KeyContent> read) {
            return new Shown(key, Optional.of(newDetails), read, made, Optional.empty());
        }

        private Shown withFailure(Throwable why) {
            return new Shown(key, details, content, made, Optional.of(why));
        }
    }

    /**
     * A change that the user has applied.
     *
     * @param key the key's name before the change
     */
    public record AppliedChange(KeyId key, KeyChange change, KeyChange.Done done) {}

    /**
     * A change that waits for the user's consent.
     *
     * @param deployment its name as shown in confirmation prompts
     * @param undone the earlier change that it would undo
     */
    record Pending(KeyId key, KeyChange change, String deployment, Optional<AppliedChange> undone) {}

    /** @param windowThread runs the property updates */
    KeyDetailsViewModel(MomentViewModel moment, Executor windowThread, KeyEdits edits) {
        this.edits = edits;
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

    /** The key that is shown; empty while there is none. */
    public ReadOnlyObjectProperty<Optional<Shown>> shown() {
        return shown.getReadOnlyProperty();
    }

    /** Whether the deployment supports browsing keys. */
    public boolean isAvailable() {
        return keyService().isPresent();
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
        KeyId key = new KeyId(name, database);
        visit(Shown.of(
                key,
                edits().stream().filter(made -> made.done().key().equals(key)).findFirst()));
    }

    /** Shows the key of an earlier change, with the undo of that change. */
    void open(AppliedChange made) {
        visit(Shown.of(made.done().key(), Optional.of(made)));
    }

    /** The changes of this deployment's keys that were not undone, from all pages; the newest first. */
    List<AppliedChange> edits() {
        return moment.deployment().get().map(edits::of).map(List::copyOf).orElse(List.of());
    }

    private void visit(Shown next) {
        if (moment.isProduction()) {
            isRevealed = false;
        }
        open(next);
    }

    private void open(Shown next) {
        decline();
        shown.set(Optional.of(next));
        ask(keyService -> keyService.describe(next.key()), details -> {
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
        queryNumber++;
        decline();
        shown.set(Optional.empty());
    }

    /** Reads the first elements. Keys that are opened later show theirs at once, except in production. */
    public void reveal() {
        isRevealed = true;
        detailsIfKeyExists()
                .ifPresent(details ->
                        ask(keyService -> keyService.read(details), content -> show(details, Optional.of(content))));
    }

    public void hide() {
        isRevealed = false;
        detailsIfKeyExists().ifPresent(details -> show(details, Optional.empty()));
    }

    /** Shows a single element of a key that has more than are shown. */
    public void find(String element) {
        detailsIfKeyExists()
                .ifPresent(details -> ask(keyService -> keyService.element(details, element), found -> {
                    if (found.isPresent()) {
                        show(details, Optional.of(new KeyContent(List.of(found.get()))));
                    } else {
                        showFailure(new KeyRefusedException(KeyProblem.NO_SUCH_ELEMENT));
                    }
                }));
    }

    private Optional<KeyDetails> detailsIfKeyExists() {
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
        detailsIfKeyExists()
                .flatMap(KeyDetails::facts)
                .ifPresent(facts -> change(new KeyChange.Put(
                        facts.type(),
                        element.name(),
                        Optional.of(element.value().stored()),
                        value.map(NodeReply.Text::of),
                        KeyChange.NEVER)));
    }

    public void undo() {
        Optional<AppliedChange> made = shown.get().flatMap(Shown::made);
        made.flatMap(last -> last.done().undo()).ifPresent(back -> change(back, made));
    }

    /** Carries a change out, and then shows the key as it is. A deletion, and any change in production, waits for {@link #confirm()}. */
    public void change(KeyChange change) {
        change(change, Optional.empty());
    }

    private void change(KeyChange change, Optional<AppliedChange> undone) {
        shown.get()
                .map(now -> new Pending(now.key(), change, moment.labelledName(), undone))
                .ifPresent(wanted -> {
                    if (moment.isProduction() || change instanceof KeyChange.Delete) {
                        pending.set(Optional.of(wanted));
                    } else {
                        carryOut(wanted);
                    }
                });
    }

    /** The change that awaits confirmation; empty if there is none. */
    ReadOnlyObjectProperty<Optional<Pending>> pending() {
        return pending.getReadOnlyProperty();
    }

    void confirm() {
        Optional<Pending> agreed = pending.get();
        decline();
        agreed.ifPresent(this::carryOut);
    }

    void decline() {
        pending.set(Optional.empty());
    }

    private void carryOut(Pending wanted) {
        Optional<Deployment> asked = moment.deployment().get();
        List<AppliedChange> log = edits.of(asked.orElseThrow());
        keyService()
                .ifPresent(keyService -> keyService
                        .change(wanted.key(), wanted.change())
                        .whenComplete((done, failure) -> windowThread.execute(() -> {
                            boolean isShown = asked.equals(moment.deployment().get())
                                    && shown.get().map(Shown::key).equals(Optional.of(wanted.key()));
                            if (failure == null) {
                                // log the change even if the user has chosen another key or deployment meanwhile
                                AppliedChange made = new AppliedChange(wanted.key(), wanted.change(), done);
                                wanted.undone().ifPresent(log::remove);
                                log.addFirst(made);
                                if (isShown) {
                                    open(Shown.of(done.key(), Optional.of(made)));
                                }
                            } else if (isShown) {
                                onChangeFailed(failure);
                            }
                        })));
    }

    private void onChangeFailed(Throwable why) {
        showFailure(why);
        if (Failures.cause(why) instanceof KeyRefusedException refused
                && refused.problem() == KeyProblem.TOO_LARGE_TO_UNDO) {
            // ask the user to confirm a deletion that cannot be undone
            change(new KeyChange.Delete(true));
        }
    }

    private Optional<KeyService> keyService() {
        return moment.deployment().get().flatMap(Deployment::keys);
    }

    /** Runs a query; its result is dropped if a newer query has started. */
    private <T> void ask(Function<KeyService, CompletionStage<T>> asking, Consumer<T> then) {
        int asked = ++queryNumber;
        keyService()
                .ifPresent(keyService -> asking.apply(keyService)
                        .whenComplete((answer, failure) -> windowThread.execute(() -> {
                            if (asked != queryNumber) {
                                return;
                            }
                            if (failure == null) {
                                then.accept(answer);
                            } else {
                                showFailure(failure);
                            }
                        })));
    }

    private void showFailure(Throwable why) {
        shown.set(shown.get().map(now -> now.withFailure(why)));
    }

    /** The name of the server at {@code host:port}. */
    public String nameOf(String address) {
        return NodeNames.of(moment.snapshot().get()).ofHostAndPort(address);
    }
}
