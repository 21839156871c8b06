package org.clusterarium.app.cli.migrate;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.cli.base.Verdicts;
import org.clusterarium.app.engine.connect.SystemCommands;
import org.clusterarium.app.engine.migration.MigrationService;
import org.clusterarium.app.engine.migration.Side;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.migration.Migration;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.operation.ResultVerdict;
import org.clusterarium.model.text.Failures;
import org.clusterarium.views.words.MigrationWords;
import org.jspecify.annotations.Nullable;

/** Runs {@code clusterarium migrate}: shows the preview, asks for confirmation, and prints the progress of the migration. */
final class MigrateJob {
    private static final long POLL_MILLIS = 50;
    private static final long REPEAT_SECONDS = 10;

    private final MigrateCommand command;
    private final Console console;
    private final MigrationWords words = new MigrationWords(Locale.ENGLISH);

    private Optional<MigrationStatus> lastStatus = Optional.empty();
    private long lastPrintedNanos;
    private volatile boolean isStopping;

    MigrateJob(MigrateCommand command) {
        this.command = command;
        this.console = command.console;
    }

    /** Makes the old side writable again when the new one is gone. */
    int reopen(Side old) {
        return finish(() -> MigrationService.reopen(command.environment.migrations(), old));
    }

    /** Returns the exit code. */
    int run(Side source, Side target) {
        MigrationService service = new MigrationService(command.environment.migrations(), source, target)
                .withJournals(command.environment.journals());
        if (command.finish) {
            return finish(() -> service.finish(command.reopen));
        } else if (service.earlier().isPresent() != command.resume && !command.dryRun) {
            throw command.resume ? service.notBegun() : new MigrationException(Kind.ALREADY_BEGUN);
        }
        MigrationPreview preview = service.preview();
        // a resumed migration may have switched already
        boolean switches = command.switchAsked && !service.from().equals(target);
        Set<Kind> accepted = service.accepted(command.accepted());
        List<Notice> obstacles = new ArrayList<>(preview.obstacles(accepted));
        preview.switchRisk()
                .filter(risk -> switches && !accepted.contains(risk.kind().acceptedAs()))
                .ifPresent(obstacles::add);
        SystemCommands.missingScript(command.redirect)
                .filter(any -> switches)
                .ifPresent(file -> obstacles.add(Notice.of(Kind.REDIRECT_MISSING, file)));
        printLines(words.preview(preview, command.rate));
        Stream.concat(preview.notices().stream(), preview.switchRisks().stream())
                .filter(notice -> !obstacles.contains(notice))
                .forEach(notice -> printLines(List.of("[NOTE] " + words.of(notice))));
        if (switches) {
            printLines(words.switchPlan(preview, command.redirect));
        } else if (command.switchAsked) {
            printLines(List.of("There is nothing to switch: the migration already copies from " + target.name() + "."));
        }
        if (!obstacles.isEmpty()) {
            return console.failed(
                    obstacles.stream().map(MigrateJob::sentence).collect(Collectors.joining(System.lineSeparator()))
                            + System.lineSeparator() + "Nothing was changed.");
        } else if (command.dryRun) {
            console.printResult(() -> document(true, preview, Optional.empty()), () -> {});
            return 0;
        } else if (!isConfirmed(service.earlier().isPresent() && !switches)) {
            return console.failed("Nothing was changed. Answer yes at a terminal, or add --yes.");
        }
        if (command.switchAsked && !switches && !command.redirect.isBlank()) {
            service.redirectAgain(command.redirect);
        }
        return follow(service.start(preview, accepted, command.rate, () -> {}), preview, switches);
    }

    private boolean isConfirmed(boolean wasConfirmedEarlier) {
        return wasConfirmedEarlier || command.yes || console.isConfirmed("Type yes to proceed: ");
    }

    private int finish(Supplier<List<Notice>> work) {
        if (command.dryRun || !isConfirmed(false)) {
            return console.failed(
                    "After --finish, the way back needs a new copy. Nothing was changed. Answer yes at a terminal, or add --yes.");
        }
        List<Notice> notes = work.get();
        notes.forEach(note -> printLines(List.of("[NOTE] " + words.of(note))));
        boolean staysClosed = command.reopen && notes.stream().anyMatch(note -> note.kind() == Kind.STILL_READ_ONLY);
        ResultVerdict verdict =
                staysClosed && Notice.areVerified(notes) ? ResultVerdict.NOT_VERIFIED : Notice.verdict(notes);
        boolean isVerified = verdict == ResultVerdict.VERIFIED;
        String checks = notes.stream().anyMatch(note -> note.kind() == Kind.REOPENED)
                ? ""
                : " Checked: its keys, its login and its files are gone."
                        + (command.reopen ? " The users have their previous rights." : "");
        console.printResult(
                () -> new FinishedDocument(
                        verdict.isOk(),
                        isVerified,
                        notes.stream().map(this::note).toList()),
                () -> console.println(
                        Verdicts.mark(verdict) + " The migration is finished." + (isVerified ? checks : "")));
        return Verdicts.exitCode(verdict);
    }

    private int follow(Migration migration, MigrationPreview preview, boolean switches) {
        CompletableFuture<Void> ended = migration.ended().toCompletableFuture();
        CompletableFuture<Void> switchConfirmed = new CompletableFuture<>();
        CompletableFuture<Void> switched = switches
                ? switchConfirmed.thenCompose(now -> migration.switchOver(command.redirect, command.accepted()))
                : CompletableFuture.completedFuture(null);
        if (command.yes) {
            switchConfirmed.complete(null);
        }
        boolean endsWithSwitch = command.switchAsked && !command.keepFollowing;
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
                printStatus(
                        migration.status(),
                        !(endsWithSwitch && migration.status().pauseMillis().isPresent()));
                if (!switched.isDone()
                        && !switchConfirmed.isDone()
                        && migration.status().phase() == Phase.FOLLOWING) {
                    // replication continues during the prompt, so the user can choose when to switch
                    if (console.isConfirmed("Type yes to switch now: ")) {
                        switchConfirmed.complete(null);
                    } else {
                        stop.run();
                        ended.exceptionally(failure -> null).join();
                    }
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            }
            MigrationStatus last = migration.status();
            printStatus(last, false);
            Optional<Notice> failure = last.phase() == Phase.FAILED ? last.trouble() : failure(switched);
            String nextSteps = "Applications must use " + last.address()
                    + (last.isFinished()
                            ? "."
                            : ". With --resume, " + last.to() + " follows it again. --finish ends the migration.");
            if (failure.isPresent()) {
                return console.failed(sentence(failure.get()) + System.lineSeparator() + nextSteps);
            }
            return printEnd(preview, last, switches, nextSteps);
        }
    }

    private int printEnd(MigrationPreview preview, MigrationStatus last, boolean switches, String nextSteps) {
        boolean hasSwitched = last.pauseMillis().isPresent();
        ResultVerdict verdict = hasSwitched ? Notice.verdict(last.notes()) : ResultVerdict.UNFINISHED;
        // a migration that only follows runs until it is stopped, so that is no failure
        int exit = hasSwitched || switches ? Verdicts.exitCode(verdict) : 0;
        console.printResult(
                () -> document(Verdicts.isOk(exit), preview, Optional.of(last)),
                () -> console.println(Verdicts.mark(verdict) + " " + nextSteps));
        return exit;
    }

    private static Optional<Notice> failure(CompletableFuture<Void> switched) {
        return switched.handle((done, why) -> why != null && Failures.cause(why) instanceof MigrationException known
                        ? Optional.of(known.notice())
                        : Optional.<Notice>empty())
                .getNow(Optional.empty());
    }

    /** Prints what has changed since the last status, and repeats the progress line every 10 seconds. */
    private void printStatus(MigrationStatus now, boolean isRunning) {
        List<String> lines = new ArrayList<>();
        // a migration also withdraws notes, so their number does not tell which are new
        List<Notice> newNotes = new ArrayList<>(now.notes());
        lastStatus.ifPresent(before -> before.notes().forEach(newNotes::remove));
        newNotes.forEach(note -> lines.add("[NOTE] " + words.of(note)));
        now.comparison().examples().stream()
                .skip(lastStatus
                        .map(before -> before.comparison().examples().size())
                        .orElse(0))
                .forEach(difference -> lines.add("[WARNING] " + words.of(difference)));
        boolean hasJustSwitched = now.pauseMillis().isPresent()
                && lastStatus
                        .filter(before -> before.pauseMillis().equals(now.pauseMillis()))
                        .isEmpty();
        if (hasJustSwitched) {
            lines.add(words.switched(now));
        }
        boolean hasStateChanged = lastStatus
                .filter(before -> before.phase() == now.phase()
                        && before.trouble()
                                .map(Notice::kind)
                                .equals(now.trouble().map(Notice::kind)))
                .isEmpty();
        boolean isActive = isRunning && !isStopping && now.phase().compareTo(Phase.STOPPED) < 0;
        if (isActive
                && (hasStateChanged
                        || System.nanoTime() - lastPrintedNanos > TimeUnit.SECONDS.toNanos(REPEAT_SECONDS))) {
            lastPrintedNanos = System.nanoTime();
            lines.add(now.trouble()
                    .map(trouble -> "[WARNING] " + words.of(trouble))
                    .orElseGet(() -> words.state(now)));
        }
        lastStatus = Optional.of(now);
        printLines(lines);
    }

    private void printLines(List<String> lines) {
        lines.forEach(console::progress);
    }

    /** Returns the text of the notice, followed by a hint at the option that resolves it. */
    static String sentence(Notice notice) {
        String option = MigrateCommand.OPTIONS.get(notice.kind().acceptedAs());
        return new MigrationWords(Locale.ENGLISH).of(notice)
                + switch (notice.kind()) {
                    case ALREADY_BEGUN -> " --resume continues it, and --finish ends it.";
                    case NOT_BEGUN -> " Start it without --resume and --finish.";
                    case ONLY_FINISH_LEFT -> " --finish ends the migration.";
                    case LEFT_STOPPED ->
                        " \"clusterarium migrate " + notice.facts().getFirst()
                                + " --finish --reopen\" makes it writable again.";
                    case LEFT_READ_ONLY ->
                        " \"clusterarium migrate " + notice.facts().getFirst()
                                + " --finish --reopen\" gives them back.";
                    default -> option == null ? "" : " " + option + " accepts this.";
                };
    }

    /** @param status the final status; empty for a dry run */
    private Document document(boolean isOk, MigrationPreview preview, Optional<MigrationStatus> status) {
        List<Note> notes = Stream.concat(
                        preview.notices().stream(), status.stream().flatMap(last -> last.notes().stream()))
                .map(this::note)
                .toList();
        return new Document(
                isOk,
                notes,
                status.map(MigrationStatus::from).orElse(preview.from().name()),
                status.map(MigrationStatus::to).orElse(preview.to().name()),
                preview.from().allKeys(),
                preview.expectedMillis(command.rate),
                status.map(Result::of).orElse(null));
    }

    private Note note(Notice notice) {
        return new Note(notice.kind(), words.of(notice));
    }

    record Document(
            boolean ok,
            List<Note> notes,
            String from,
            String to,
            long keys,
            long expectedMillis,
            @JsonUnwrapped @Nullable Result result) {}

    record FinishedDocument(boolean ok, boolean verified, List<Note> notes) {}

    record Note(Kind kind, String text) {}

    record Result(
            long copiedKeys,
            long comparedKeys,
            long differences,
            long switches,
            OptionalLong pauseMillis,
            boolean verified,
            List<Key> differentKeys) {
        static Result of(MigrationStatus last) {
            return new Result(
                    last.copiedKeys(),
                    last.comparison().keys(),
                    last.comparison().differences(),
                    last.switches(),
                    last.pauseMillis(),
                    last.pauseMillis().isPresent() && Notice.areVerified(last.notes()),
                    last.comparison().examples().stream()
                            .map(one -> new Key(
                                    one.key().name(),
                                    one.key().database(),
                                    one.kind().name()))
                            .toList());
        }
    }

    record Key(String key, int database, String kind) {}
}
