package org.clusterarium.views.keyspace;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.investigate.HotKeySearch;
import org.clusterarium.model.investigate.HotKeys.Method;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.investigate.Report;
import org.clusterarium.views.moment.MomentViewModel;

/** The search for hot keys. It puts load on the servers, so the user first sees which method it would use. */
public final class HotKeysViewModel {
    /** How long servers are watched. */
    public static final int SECONDS = 5;

    private final MomentViewModel moment;
    private final Executor windowThread;
    private final BiFunction<Investigator, HotKeySearch, Report> query;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.NOTHING);
    private final Subscription updates;

    /** Stops the latest search. Each search has its own flag, and its result is dropped if this field holds another flag by then. */
    private AtomicBoolean stopFlag = new AtomicBoolean();

    /**
     * The state of the search.
     *
     * @param method the method that costs the servers least; empty before they were asked
     * @param failure why the last query failed
     */
    public record State(
            Optional<Method> method, Optional<Report> report, boolean isSearching, Optional<String> failure) {
        static final State NOTHING = new State(Optional.empty(), Optional.empty(), false, Optional.empty());
    }

    /** @param query runs the search, on another thread */
    public HotKeysViewModel(
            MomentViewModel moment, Executor windowThread, BiFunction<Investigator, HotKeySearch, Report> query) {
        this.moment = moment;
        this.windowThread = windowThread;
        this.query = query;
        updates = moment.deployment().subscribe(shown -> {
            stop();
            stopFlag = new AtomicBoolean(true);
            state.set(State.NOTHING);
        });
    }

    public ReadOnlyObjectProperty<State> state() {
        return state.getReadOnlyProperty();
    }

    /** Whether the connection's mode allows the search, which puts load on the servers. */
    public boolean isPermitted() {
        return moment.mode() != ConnectionMode.OBSERVE;
    }

    /** Asks the servers once which search method they support. This costs nothing. */
    public void prepare() {
        if (state.get().method().isPresent()) {
            return;
        }
        Optional<Deployment> asked = moment.deployment().get();
        asked.flatMap(Deployment::inspection)
                .ifPresent(port -> port.investigate(Investigator::hotKeyMethod)
                        .whenComplete((method, failure) -> windowThread.execute(() -> {
                            if (asked.equals(moment.deployment().get())) {
                                state.set(new State(
                                        Optional.ofNullable(method),
                                        state.get().report(),
                                        state.get().isSearching(),
                                        Optional.ofNullable(failure).map(Failures::message)));
                            }
                        })));
    }

    /** Starts the search; the user has already seen what it costs. */
    public void search(Method method) {
        moment.inspection().ifPresent(port -> {
            AtomicBoolean ownStopFlag = new AtomicBoolean();
            stopFlag = ownStopFlag;
            HotKeySearch search = new HotKeySearch(method, Duration.ofSeconds(SECONDS), ownStopFlag::get);
            state.set(new State(state.get().method(), state.get().report(), true, Optional.empty()));
            port.investigate(nodes -> query.apply(nodes, search))
                    .whenComplete((report, failure) -> windowThread.execute(() -> {
                        if (ownStopFlag == stopFlag) {
                            state.set(new State(
                                    state.get().method(),
                                    Optional.ofNullable(report).or(state.get()::report),
                                    false,
                                    Optional.ofNullable(failure).map(Failures::message)));
                        }
                    }));
        });
    }

    /** Ends the search soon, with what was found until then. */
    public void stop() {
        stopFlag.set(true);
    }

    public void dispose() {
        stop();
        updates.unsubscribe();
    }
}
