package org.clusterarium.app.console;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.clusterarium.app.console.MigrateRequest.Flag;
import org.clusterarium.app.migration.MigrationService;
import org.clusterarium.app.migration.Side;
import org.clusterarium.model.migration.Migration;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.words.MigrationWords;

/** {@code clusterarium migrate}: shows the preview, asks, and tells how the migration is doing. */
public final class MigrateJob {
    private static final long LOOK_MILLIS = 50;
    private static final long REPEAT_SECONDS = 10;

    private final RemoteAccess access;
    private final MigrateRequest request;
    private final Jobs.Console console;
    private final MigrationWords words = new MigrationWords(Locale.ENGLISH);
    private final MigrateReport report;
    private Optional<MigrationStatus> told = Optional.empty();
    private long toldNanos;
    private volatile boolean isStopping;

    public MigrateJob(RemoteAccess access, MigrateRequest request, Jobs.Console console) {
        this.access = access;
        this.request = request;
        this.console = console;
        this.report = new MigrateReport(words);
    }

    /** Returns 0 after the switch, or when the user has stopped it. */
    public int run() {
        if (request.target().word().isEmpty()) {
            return new MigrationSides(access, request, console)
                    .withOne(old -> told(() -> finish(() -> MigrationService.reopen(access.migrations(), old))));
        }
        return new MigrationSides(access, request, console)
                .with((source, target) ->
                        told(() -> run(new MigrationService(access.migrations(), source, target), target)));
    }

    private int told(IntSupplier work) {
        try {
            return work.getAsInt();
        } catch (MigrationException e) {
            return console.failed(sentence(e.notice()));
        }
    }

    private int run(MigrationService desk, Side target) {
        if (request.has(Flag.FINISH)) {
            return finish(() -> desk.finish(request.has(Flag.REOPEN)));
        } else if (desk.earlier().isPresent() != request.has(Flag.RESUME) && !request.has(Flag.DRY_RUN)) {
            throw new MigrationException(desk.earlier().isPresent() ? Kind.ALREADY_BEGUN : Kind.NOT_BEGUN);
        }
        MigrationPreview preview = desk.preview();
        boolean switches = request.has(Flag.SWITCH) && !desk.from().equals(target);
        Set<Kind> accepted = desk.accepted(request.accepted());
        List<Notice> obstacles = new ArrayList<>(preview.obstacles(accepted));
        preview.switchRisk()
                .filter(risk -> switches && !accepted.contains(risk.kind()))
                .ifPresent(obstacles::add);
        say(words.preview(preview, request.keysPerSecond()));
        preview.notices().stream()
                .filter(notice -> !obstacles.contains(notice))
                .forEach(notice -> say(List.of("[NOTE] " + words.of(notice))));
        if (switches) {
            say(words.switchPlan(preview, request.redirect()));
        } else if (request.has(Flag.SWITCH)) {
            say(List.of("The applications were already switched to " + target.name() + "."));
        }
        if (!obstacles.isEmpty()) {
            return console.failed(
                    obstacles.stream().map(this::sentence).collect(Collectors.joining(System.lineSeparator()))
                            + System.lineSeparator() + "Nothing was changed.");
        } else if (request.has(Flag.DRY_RUN)) {
            console.tell(() -> report.of(preview, Optional.empty(), request.keysPerSecond()), () -> {});
            return 0;
        } else if (!isConfirmed(desk.earlier().isPresent() && !switches)) {
            return console.failed("Nothing was changed. Answer yes at a terminal, or add --yes.");
        }
        if (request.has(Flag.SWITCH) && !switches && !request.redirect().isBlank()) {
            desk.redirectAgain(request.redirect());
        }
        return follow(desk.start(preview, accepted, request.keysPerSecond()), preview, switches);
    }

    private boolean isConfirmed(boolean wasAskedBefore) {
        return wasAskedBefore || request.has(Flag.YES) || console.isConfirmed("Type yes to proceed: ");
    }

    private int finish(Supplier<List<Notice>> work) {
        if (request.has(Flag.DRY_RUN) || !isConfirmed(false)) {
            return console.failed(
                    "After --finish, the way back needs a new copy. Nothing was changed. Answer yes at a terminal, or add --yes.");
        }
        List<Notice> notes = work.get();
        notes.forEach(note -> say(List.of("[NOTE] " + words.of(note))));
        console.tell(
                () -> report.finished(notes),
                () -> console.out().println("[OK] The migration is finished. Its keys and files are deleted."));
        return 0;
    }

    private int follow(Migration migration, MigrationPreview preview, boolean switches) {
        CompletableFuture<Void> ended = migration.ended().toCompletableFuture();
        CompletableFuture<Void> go = new CompletableFuture<>();
        CompletableFuture<Void> switched = switches
                ? go.thenCompose(now -> migration.switchOver(
                        request.redirect(), request.accepted().contains(Kind.WRITES_NOT_STOPPED)))
                : CompletableFuture.completedFuture(null);
        if (request.has(Flag.YES)) {
            go.complete(null);
        }
        boolean endsWithSwitch = request.has(Flag.SWITCH) && !request.has(Flag.KEEP_FOLLOWING);
        Runnable stop = () -> {
            isStopping = true;
            migration.stop();
        };
        var unused = switched.whenComplete((done, failure) -> {
            if (endsWithSwitch || failure != null) {
                stop.run();
            }
        });
        try (var signal =
                new SafeStop(stop, "The migration did not stop in time. Nothing is lost: --resume continues it.")) {
            while (!ended.isDone()) {
                tell(
                        migration.status(),
                        !(endsWithSwitch && migration.status().pauseMillis().isPresent()));
                if (!switched.isDone() && !go.isDone() && migration.status().phase() == Phase.FOLLOWING) {
                    // the migration follows meanwhile, so the user can choose the moment
                    if (console.isConfirmed("Type yes to switch now: ")) {
                        go.complete(null);
                    } else {
                        stop.run();
                        ended.exceptionally(failure -> null).join();
                    }
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
            }
            MigrationStatus last = migration.status();
            tell(last, false);
            Optional<Notice> failure = last.phase() == Phase.FAILED ? last.trouble() : failure(switched);
            String wayOn = "Applications use " + last.from() + ". With --resume, " + last.to()
                    + " follows it again. --finish ends the migration.";
            if (failure.isPresent()) {
                return console.failed(sentence(failure.get()) + System.lineSeparator() + wayOn);
            }
            console.tell(
                    () -> report.of(preview, Optional.of(last), request.keysPerSecond()),
                    () -> console.out().println("[OK] " + wayOn));
            return 0;
        }
    }

    private static Optional<Notice> failure(CompletableFuture<Void> switched) {
        return switched.handle((done, why) -> why != null && Failures.cause(why) instanceof MigrationException known
                        ? Optional.of(known.notice())
                        : Optional.<Notice>empty())
                .getNow(Optional.empty());
    }

    /** Says what has changed, and now and then how far it is. */
    private void tell(MigrationStatus now, boolean isRunning) {
        List<String> lines = new ArrayList<>();
        now.notes().stream()
                .skip(told.map(before -> before.notes().size()).orElse(0))
                .forEach(note -> lines.add("[NOTE] " + words.of(note)));
        now.comparison().examples().stream()
                .skip(told.map(before -> before.comparison().examples().size()).orElse(0))
                .forEach(difference -> lines.add("[WARNING] " + words.of(difference)));
        if (now.pauseMillis().isPresent()
                && told.filter(before -> before.pauseMillis().equals(now.pauseMillis()))
                        .isEmpty()) {
            lines.add(words.switched(now));
        }
        boolean isNew = told.filter(before -> before.phase() == now.phase()
                        && before.trouble()
                                .map(Notice::kind)
                                .equals(now.trouble().map(Notice::kind)))
                .isEmpty();
        if (isRunning
                && !isStopping
                && now.phase().compareTo(Phase.STOPPED) < 0
                && (isNew || System.nanoTime() - toldNanos > TimeUnit.SECONDS.toNanos(REPEAT_SECONDS))) {
            toldNanos = System.nanoTime();
            lines.add(now.trouble()
                    .map(trouble -> "[WARNING] " + words.of(trouble))
                    .orElseGet(() -> words.state(now)));
        }
        told = Optional.of(now);
        say(lines);
    }

    /** With JSON, the output is only the result. */
    private void say(List<String> lines) {
        PrintWriter to = console.json() ? console.err() : console.out();
        lines.forEach(to::println);
        to.flush();
    }

    private String sentence(Notice notice) {
        String option = MigrateCommand.OPTIONS.get(notice.kind().acceptedAs());
        return words.of(notice)
                + switch (notice.kind()) {
                    case ALREADY_BEGUN -> " --resume continues it, and --finish ends it.";
                    case NOT_BEGUN -> " Start it without --resume and --finish.";
                    default -> option == null ? "" : " " + option + " accepts this.";
                };
    }
}
