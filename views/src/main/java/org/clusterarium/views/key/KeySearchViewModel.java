package org.clusterarium.views.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.NodeNames;

/** Searches keys by name pattern, and publishes the matches until the search ends or the user stops it. */
public final class KeySearchViewModel {
    /** The most keys that a search lists; with more a person looks for a better pattern. */
    static final int MAX = 1_000;

    private static final KeySearch FIRST_KEYS =
            new KeySearch("*", OptionalInt.empty(), 0, MAX, KeySearch.GENTLE_RATE, true);

    /** A page that was not drawn for this long was hidden. */
    private static final long AWAY_MICROS = 3_000_000;

    private final MomentViewModel moment;
    private final Executor windowThread;
    private final ReadOnlyObjectWrapper<Optional<State>> state = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final KeyEdits edits = new KeyEdits();
    private final KeyDetailsViewModel chosen;
    private volatile Optional<Progress> current = Optional.empty();
    private long shownMicros;

    /**
     * The state of a search.
     *
     * @param startMicros when it began, on the deployment's clock
     * @param seen roughly how many of all keys were scanned
     * @param failure why a server was not searched
     */
    public record State(
            KeySearch search,
            long startMicros,
            List<KeySearch.Match> found,
            long seen,
            long all,
            boolean isRunning,
            boolean isStopped,
            Optional<Throwable> failure) {}

    /** @param windowThread runs the property updates */
    public KeySearchViewModel(MomentViewModel moment, Executor windowThread) {
        this.moment = moment;
        this.windowThread = windowThread;
        this.chosen = newDetails();
        moment.deployment().subscribe((before, after) -> {
            current = Optional.empty();
            state.set(Optional.empty());
        });
    }

    /** The details of the key that the user has chosen, in the results or elsewhere. */
    public KeyDetailsViewModel chosen() {
        return chosen;
    }

    /** Makes a view model for another page that shows a key. All pages share the changes that can be undone. The caller disposes of it. */
    public KeyDetailsViewModel newDetails() {
        return new KeyDetailsViewModel(moment, windowThread, edits);
    }

    /** The state of the latest search; empty before the first one. */
    public ReadOnlyObjectProperty<Optional<State>> state() {
        return state.getReadOnlyProperty();
    }

    /** Finds keys that match a pattern, at a pace that clients do not notice. */
    public void find(String pattern) {
        search(new KeySearch(
                pattern.isBlank() ? "*" : pattern.strip(), OptionalInt.empty(), 0, MAX, KeySearch.GENTLE_RATE, true));
    }

    /**
     * Lists the first keys, unless this deployment was searched already. Lists them anew when the user returns to the page. Called while the page is shown.
     *
     * <p>A search for a pattern is never repeated, because it can scan all keys.
     */
    void begin() {
        long now = nowMicros();
        boolean isOutdated = now - shownMicros > AWAY_MICROS
                && chosen.shown().get().isEmpty()
                && state.get()
                        .filter(last -> !last.isRunning() && last.search().equals(FIRST_KEYS))
                        .isPresent();
        shownMicros = now;
        if ((current.isEmpty() || isOutdated)
                && !moment.snapshot().get().topology().masters().isEmpty()) {
            search(FIRST_KEYS);
        }
    }

    private long nowMicros() {
        return moment.deployment().get().map(Deployment::nowMicros).orElse(0L);
    }

    /** Shows the keys of a slot, the largest first. */
    public void showSlot(int slot) {
        search(new KeySearch("*", OptionalInt.of(slot), 0, MAX, KeySearch.GENTLE_RATE, true));
    }

    /** Starts a search, which ends the previous one. */
    private void search(KeySearch search) {
        moment.deployment().get().flatMap(Deployment::keys).ifPresent(keyService -> {
            Progress progress = new Progress(search);
            current = Optional.of(progress);
            progress.publish(true, Optional.empty());
            keyService
                    .search(search, progress)
                    .whenComplete((done, failure) -> progress.publish(false, Optional.ofNullable(failure)));
        });
    }

    /** Stops the search and keeps what was found. */
    public void stop() {
        current.ifPresent(progress -> progress.isStopped = true);
    }

    private final class Progress implements KeySearch.Listener {
        private final KeySearch search;
        private final long startMicros = nowMicros();
        private final List<KeySearch.Match> found = new ArrayList<>();
        private long seen;
        private long all;
        private volatile boolean isStopped;
        private Optional<State> pendingState = Optional.empty();

        Progress(KeySearch search) {
            this.search = search;
        }

        @Override
        public synchronized void found(KeySearch.Match key) {
            found.add(key);
        }

        @Override
        public synchronized void reached(long seenNow, long allNow) {
            seen = seenNow;
            all = allNow;
            publish(true, Optional.empty());
        }

        @Override
        public boolean isWanted() {
            return !isStopped && current.equals(Optional.of(this));
        }

        private synchronized void publish(boolean isRunning, Optional<Throwable> failure) {
            boolean needsScheduling = pendingState.isEmpty();
            pendingState = Optional.of(
                    new State(search, startMicros, List.copyOf(found), seen, all, isRunning, isStopped, failure));
            if (needsScheduling) {
                windowThread.execute(this::show);
            }
        }

        /** Publishes the newest state. Many masters reply many times a second, so updates are coalesced until the window has time. */
        private void show() {
            Optional<State> now;
            synchronized (this) {
                now = pendingState;
                pendingState = Optional.empty();
            }
            if (current.equals(Optional.of(this))) {
                state.set(now);
            }
        }
    }

    /** Names a node as the picture does. */
    String nameOf(NodeAddress node) {
        return NodeNames.of(moment.snapshot().get()).ofHostAndPort(node.hostAndPort());
    }

    boolean hasSlots() {
        return moment.snapshot().get().topology().has(Capability.SLOTS);
    }
}
