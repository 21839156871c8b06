package org.clusterarium.views.investigate;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.operation.OperationProgress;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.LatestRequest;
import org.clusterarium.views.moment.MomentViewModel;

/** Repeats a query on all nodes every few seconds while its page is shown, and at once when an operation has ended. */
public final class InvestigationViewModel {
    /** Wall time between a result and the next query. */
    static final long REFRESH_MICROS = 10_000_000;

    private final MomentViewModel moment;
    private final LatestRequest request;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.NOTHING);
    private final Subscription updates;
    private final Function<Investigator, Report> query;
    private long untilRefreshMicros;
    private Optional<String> lastEnded = Optional.empty();

    /**
     * What the page shows.
     *
     * @param report the latest; empty before there is one
     * @param asOfMicros when it was made, on the clock of the deployment
     * @param isUserRequested whether the user requested it, as opposed to a periodic refresh
     * @param failure why the last query failed
     */
    public record State(
            Optional<Report> report,
            long asOfMicros,
            boolean isAsking,
            boolean isUserRequested,
            Optional<String> failure) {
        static final State NOTHING = new State(Optional.empty(), 0, false, true, Optional.empty());

        private State asking(boolean wanted) {
            return new State(report, asOfMicros, true, wanted, failure);
        }
    }

    /** @param query the query; it runs on another thread */
    public InvestigationViewModel(MomentViewModel moment, Executor windowThread, Function<Investigator, Report> query) {
        this.moment = moment;
        request = new LatestRequest(windowThread);
        this.query = query;
        updates = moment.deployment().subscribe(shown -> forget());
    }

    public ReadOnlyObjectProperty<State> state() {
        return state.getReadOnlyProperty();
    }

    /** Runs the query now. */
    public void refresh() {
        refresh(true);
    }

    /** Called once per frame while the page is shown, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        untilRefreshMicros -= elapsedWallMicros;
        Optional<String> ended = moment.operations()
                .flatMap(Operations::current)
                .map(OperationProgress::state)
                .filter(operation -> !operation.isUnderWay())
                .map(operation -> operation.operation().id());
        boolean hasJustEnded = ended.isPresent() && !ended.equals(lastEnded);
        lastEnded = ended;
        if (hasJustEnded || isOutdated()) {
            refresh(true);
        } else if (untilRefreshMicros <= 0 && !state.get().isAsking()) {
            refresh(state.get().report().isEmpty());
        }
    }

    /** A hidden page gets no pulse, so its report ages unnoticed. */
    private boolean isOutdated() {
        State now = state.get();
        return now.report().isPresent()
                && !now.isAsking()
                && now.failure().isEmpty()
                && moment.deployment()
                        .get()
                        .filter(shown -> shown.nowMicros() - now.asOfMicros() > REFRESH_MICROS * 3 / 2)
                        .isPresent();
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void forget() {
        request.cancel();
        untilRefreshMicros = 0;
        state.set(State.NOTHING);
    }

    private void refresh(boolean isUserRequested) {
        Optional<Deployment> asked = moment.deployment().get();
        asked.flatMap(Deployment::inspection).ifPresent(port -> {
            state.set(state.get().asking(isUserRequested));
            request.await(
                    port.investigate(query),
                    report -> show(Optional.of(report), asked.get().nowMicros(), isUserRequested, Optional.empty()),
                    failure -> show(
                            state.get().report(),
                            state.get().asOfMicros(),
                            isUserRequested,
                            Optional.of(Failures.message(failure))));
        });
    }

    private void show(Optional<Report> report, long asOfMicros, boolean isUserRequested, Optional<String> failure) {
        untilRefreshMicros = REFRESH_MICROS;
        state.set(new State(report, asOfMicros, false, isUserRequested, failure));
    }
}
