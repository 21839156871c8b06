package org.clusterarium.views.migration;

import static org.clusterarium.views.migration.PageParts.named;
import static org.clusterarium.views.migration.PageParts.paragraph;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.migration.Inventory;
import org.clusterarium.model.migration.MigrationPreview;
import org.clusterarium.model.migration.MigrationStatus;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.migration.RunningMigrationViewModel.Action;
import org.clusterarium.views.migration.RunningMigrationViewModel.Figures;
import org.kordamp.ikonli.javafx.FontIcon;

/** The migration while it runs, and after it has stopped. */
final class RunningPane extends VBox {
    private static final int MAX_NOTES = 20;

    private final RunningMigrationViewModel model;
    private final PageParts parts;
    private final Button toSwitch;
    private Optional<SwitchPane> plan = Optional.empty();

    /** @param activity shows what the page waits for */
    RunningPane(MigrationViewModel page, RunningMigrationViewModel model, PageParts parts, Node activity) {
        this.model = model;
        this.parts = parts;
        toSwitch = parts.button("plan-switch", model::planSwitch);
        Label state = PageParts.headline("");
        state.getStyleClass().add("migration-state");
        parts.keep(model.status().map(parts.words::state).subscribe(state::setText));
        getChildren()
                .setAll(
                        state,
                        buttons(page),
                        activity,
                        news(),
                        planPlace(),
                        sides(),
                        figures(),
                        differences(),
                        notes());
    }

    private MigrationStatus status() {
        return model.status().get();
    }

    private Node buttons(MigrationViewModel page) {
        Button pause = parts.button("pause", model::togglePause);
        Button compare = parts.button("compare", model::compare);
        Button stop = parts.button("stop", model::stop);
        Button resume = parts.button("resume", page::resume, "accent");
        Button finish = parts.button("ask-finish", page::askToFinish);
        Button leave = parts.button("leave", page::leave);
        Node pace = parts.pace(page.pace());
        parts.keep(model.subscribe(() -> {
            List.of(pause, compare, toSwitch, stop, pace).forEach(part -> Parts.show(part, !model.hasEnded()));
            List.of(resume, leave).forEach(part -> Parts.show(part, model.hasEnded()));
            List.of(resume, leave)
                    .forEach(part -> part.setDisable(!page.awaited().isIdle()));
            pause.setText(parts.texts.get(model.isPaused() ? "button.continue" : "button.pause"));
            pause.setDisable(!model.canPause());
            compare.setDisable(!model.canCompare());
            toSwitch.setText(parts.texts.get(model.isSwitchBack() ? "button.plan-switch.back" : "button.plan-switch"));
            toSwitch.setDisable(!model.canPlanSwitch() || model.plan().get().isPresent());
            stop.setDisable(model.requestedAction() == Action.STOP);
            finish.setDisable(model.isSwitching() || !page.awaited().isIdle());
        }));
        return PageParts.row(pause, compare, toSwitch, stop, resume, finish, leave, pace);
    }

    /** Builds the status lines: what the migration waits for, why it has failed, and the last switch. */
    private Node news() {
        Label requested = named("wish", PageParts.withIcon("", Tone.INFO));
        Label switched = named("switched", PageParts.withIcon("", Tone.OK));
        Label unverified = named("unverified", PageParts.withIcon("", Tone.WARN));
        VBox trouble = named("trouble", Parts.column("migration-lines"));
        VBox news = Parts.column("migration-lines", trouble, requested, switched, unverified);
        parts.keep(model.status()
                .map(MigrationStatus::trouble)
                .subscribe(now -> trouble.getChildren()
                        .setAll(now.map(parts::notice).stream().toList())));
        parts.keep(model.subscribe(() -> {
            Parts.showText(
                    requested,
                    model.requestedAction() == Action.NONE ? "" : parts.texts.get("wish." + model.requestedAction()));
            String result = status().pauseMillis().isPresent() ? parts.words.switched(status()) : "";
            boolean isVerified = Notice.areVerified(status().notes());
            Parts.showText(switched, isVerified ? result : "");
            Parts.showText(unverified, isVerified ? "" : result);
            Parts.show(trouble, status().trouble().isPresent());
            Parts.show(news, news.getChildren().stream().anyMatch(Node::isVisible));
        }));
        return news;
    }

    private Node planPlace() {
        VBox place = new VBox();
        parts.keep(model.plan().subscribe(shown -> {
            if (place.isFocusWithin()) {
                requestFocus();
            }
            plan.ifPresent(SwitchPane::dispose);
            plan = shown.map(preview -> new SwitchPane(model, preview, parts));
            place.getChildren().setAll(plan.stream().toList());
            Parts.show(place, plan.isPresent());
            plan.ifPresent(SwitchPane::takeFocus);
        }));
        parts.keep(() -> plan.ifPresent(SwitchPane::dispose));
        return place;
    }

    private Node sides() {
        Inventory left = model.inventories().getFirst();
        FontIcon arrow = new FontIcon("mdi2a-arrow-right-bold");
        parts.keep(model.status().subscribe(now -> {
            arrow.setRotate(now.from().equals(left.name()) ? 0 : 180);
            arrow.setVisible(!model.hasEnded());
        }));
        return Parts.row(
                "migration-sides",
                side("left", left),
                arrow,
                side("right", model.inventories().getLast()));
    }

    private Node side(String id, Inventory side) {
        Pill role = new Pill("", Tone.MUTED);
        parts.keep(model.status().subscribe(now -> {
            boolean isUsed = now.from().equals(side.name());
            String used = now.address().equals(now.from()) ? "role.used" : "role.used.at";
            boolean isBehind = model.hasEnded() || now.phase() == MigrationStatus.Phase.CONNECTING;
            role.setText(parts.texts.get(isUsed ? used : isBehind ? "role.behind" : "role.follows", now.address()));
            role.setTone(isUsed ? Tone.OK : isBehind ? Tone.WARN : Tone.MUTED);
        }));
        VBox card = Parts.column("panel", paragraph(side.name(), "migration-figure"), paragraph(side.products()), role);
        return PageParts.share(named(id, card));
    }

    private Node figures() {
        return Parts.row(
                "migration-sides",
                bar("copied", Figures::copied, MigrationStatus::copiedKeys),
                bar("compared", Figures::compared, now -> now.comparison().keys()),
                figure(
                        "rate",
                        now -> parts.quantities.bytes(model.figures().bytesPerSecond()) + "/s",
                        detail(now -> parts.texts.get("rate.detail", parts.quantities.bytes(now.writtenBytes())))),
                figure(
                        "delay",
                        now -> model.hasEnded() ? "–" : parts.quantities.duration(now.delayMillis()),
                        detail(now -> model.hasEnded()
                                ? ""
                                : parts.texts.get("delay.detail", parts.quantities.bytes(now.delayBytes())))));
    }

    private Node bar(String name, ToDoubleFunction<Figures> share, Function<MigrationStatus, Long> keys) {
        ProgressBar bar = new ProgressBar(0);
        bar.setMaxWidth(Double.MAX_VALUE);
        ScreenReaderText.name(bar, parts.texts.get(name));
        parts.keep(model.subscribe(() -> bar.setProgress(share.applyAsDouble(model.figures()))));
        return figure(name, now -> parts.texts.get("keys", keys.apply(now)), bar);
    }

    private Label detail(Function<MigrationStatus, String> text) {
        Label label = paragraph("", "muted");
        parts.keep(model.subscribe(() -> label.setText(text.apply(status()))));
        return label;
    }

    private Node figure(String name, Function<MigrationStatus, String> text, Node below) {
        Label value = detail(text);
        value.getStyleClass().setAll("label", "migration-figure");
        return PageParts.share(named(name, parts.panel(name, value, below)));
    }

    private Node differences() {
        Label sum = paragraph("");
        ListView<String> list = named("difference-list", new ListView<>());
        ScreenReaderText.name(list, parts.texts.get("differences"));
        parts.keep(model.status().map(MigrationStatus::comparison).subscribe(now -> {
            sum.setText(parts.texts.get(
                    now.differences() > now.examples().size() ? "differences.first" : "differences.all",
                    now.differences(),
                    now.examples().size()));
            // the list only grows, and keeps its selection
            now.examples().stream()
                    .skip(list.getItems().size())
                    .map(parts.words::of)
                    .forEach(list.getItems()::add);
            Parts.show(list, !now.examples().isEmpty());
        }));
        return named("differences", parts.panel("differences", sum, list));
    }

    /** Builds the panel of notes, the newest first. */
    private Node notes() {
        VBox list = Parts.column("migration-lines");
        VBox panel = named("panel-notes", parts.panel("notes", list));
        parts.keep(model.status().map(MigrationStatus::notes).subscribe(notes -> {
            list.getChildren()
                    .setAll(notes.reversed().stream()
                            .distinct()
                            .limit(MAX_NOTES)
                            .map(parts::notice)
                            .toList());
            Parts.show(panel, !notes.isEmpty());
        }));
        return panel;
    }

    /** The plan of a switch, before the user agrees. Enter in its field does not switch. */
    static final class SwitchPane extends VBox {
        private final TextField command = named("redirect", new TextField());
        private final Subscription updates;

        SwitchPane(RunningMigrationViewModel model, MigrationPreview plan, PageParts parts) {
            named("plan", this).getStyleClass().addAll("panel", "migration-plan");
            VBox steps = Parts.column("migration-lines");
            command.textProperty().bindBidirectional(model.redirect());
            command.setPromptText(parts.texts.get("redirect.prompt"));
            Label label = paragraph(parts.texts.get("redirect", plan.to().address()), "strong");
            label.setLabelFor(command);
            getChildren().add(steps);
            plan.notices().forEach(notice -> getChildren().add(parts.notice(notice)));
            getChildren().addAll(label, command, paragraph(parts.texts.get("redirect.help"), "muted"));
            plan.switchRisks().stream()
                    .collect(Collectors.groupingBy(risk -> risk.kind().acceptedAs(), TreeMap::new, Collectors.toList()))
                    .forEach((kind, risks) -> {
                        risks.forEach(risk -> getChildren().add(parts.notice(risk)));
                        getChildren().add(consent(kind, model, plan, parts));
                    });
            Button go = parts.button("switch", model::switchOver, "accent");
            go.setText(parts.texts.get("button.switch.to", plan.to().address()));
            getChildren().add(PageParts.row(parts.button("cancel-switch", model::cancelSwitch), go));
            Runnable update = () -> go.setDisable(!model.canSwitch());
            updates = Subscription.combine(
                    model.subscribe(update),
                    model.accepted().subscribe(update),
                    model.redirect().subscribe(typed -> {
                        steps.getChildren()
                                .setAll(parts.words.switchPlan(plan, typed).stream()
                                        .map(line -> paragraph(line.strip()))
                                        .toList());
                        steps.getChildren().getFirst().getStyleClass().add("panel-title");
                    }));
        }

        private static CheckBox consent(
                Notice.Kind risk, RunningMigrationViewModel model, MigrationPreview plan, PageParts parts) {
            CheckBox box = switch (risk) {
                case SOURCE_SILENT -> PageParts.check("skip-silent", parts.texts.get("skipSilent"));
                case REPLICA_LACKS_KEYS ->
                    PageParts.check("incomplete-replicas", parts.texts.get("incompleteReplicas"));
                default ->
                    PageParts.check(
                            "writes-stopped",
                            parts.texts.get("writesStopped", plan.from().name()));
            };
            box.setSelected(model.accepted().contains(risk));
            box.selectedProperty().subscribe((before, isAccepted) -> {
                if (isAccepted) {
                    model.accepted().add(risk);
                } else {
                    model.accepted().remove(risk);
                }
            });
            return box;
        }

        void takeFocus() {
            command.requestFocus();
        }

        void dispose() {
            updates.unsubscribe();
        }
    }
}
