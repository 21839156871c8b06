package org.clusterarium.app.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.KeyWords;

/** {@code cluster keys}: shows what is found when the search ends, or the person has waited long enough. */
final class KeyFinder implements KeySearch.Listener {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Jobs.Console console;
    private final KeySearch search;
    private final KeyWords words;
    private final List<KeySearch.Found> found = new ArrayList<>();
    private long toldNanos = System.nanoTime();
    private long seen;
    private long all;
    private volatile boolean isStopped;

    KeyFinder(Jobs.Console console, KeySearch search, KeyWords words) {
        this.console = console;
        this.search = search;
        this.words = words;
    }

    /** Returns 1 if nothing was found, or not all was looked at. */
    int find(KeyService desk, Investigation.Layout layout) {
        try (SafeStop ignored = new SafeStop(() -> isStopped = true, "Stopped. Nothing was changed.")) {
            Optional<KeyRefusedException> gap = Optional.empty();
            try {
                KeyJob.await(desk.search(search, this));
            } catch (KeyRefusedException refused) {
                gap = Optional.of(refused);
            }
            new TableReport(console, new InvestigationWords(Locale.ENGLISH))
                    .tell(
                            words.found(search, found.size(), seen, all, !isStopped),
                            KeySearch.table(found),
                            layout,
                            List.of());
            // what others have told is no less true
            gap.map(words::problem).ifPresent(console::complain);
            return found.isEmpty() || isStopped || gap.isPresent() ? 1 : 0;
        }
    }

    @Override
    public void found(KeySearch.Found key) {
        found.add(key);
    }

    @Override
    public void reached(long seenNow, long allNow) {
        seen = seenNow;
        all = allNow;
        long now = System.nanoTime();
        if (now - toldNanos > PAUSE_NANOS && Terminal.isAt(Terminal.ERRORS)) {
            toldNanos = now;
            console.err()
                    .println(words.found(search, found.size(), seen, all, true).detail());
            console.err().flush();
        }
    }

    @Override
    public boolean isWanted() {
        return !isStopped;
    }
}
