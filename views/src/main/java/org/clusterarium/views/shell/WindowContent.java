package org.clusterarium.views.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.views.chaos.LabControl;
import org.clusterarium.views.control.Clip;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.fleet.FleetView;
import org.clusterarium.views.lesson.LessonView;
import org.clusterarium.views.migration.MigrationView;
import org.clusterarium.views.operation.ConfirmView;
import org.clusterarium.views.operation.DragGhost;
import org.clusterarium.views.operation.OperationStrip;
import org.clusterarium.views.shell.DeploymentPage.Place;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Shortcuts;
import org.jspecify.annotations.Nullable;

/** The whole content of the window in one language. It is rebuilt when the language changes; the view models are kept. */
final class WindowContent extends StackPane {
    private static final PseudoClass PRESENTED = PseudoClass.getPseudoClass("presented");
    private static final PseudoClass WITH_LESSON = PseudoClass.getPseudoClass("with-lesson");

    private final WindowViewModel window;
    private final Messages messages;
    private final TopBarView topBar;
    private final EmptyNodesBar emptyNodes;
    private final PasswordBar password;
    private final LabControl lab;
    private final StackPane body = new StackPane();
    private final BorderPane middle = new BorderPane(body);
    private final NoticeView notice;
    private Optional<CommandPaletteView> palette = Optional.empty();
    private final ConnectionDialogs dialogs;
    private final WizardDialogs wizards;
    private Optional<ConfirmView> confirmation = Optional.empty();
    private final DragGhost ghost;
    private final Region productionFrame = productionFrame();
    private final ActionRegistry registry;
    private final BorderPane page = new BorderPane();
    private final KeyboardFocus focus = new KeyboardFocus(this, page, this::hasDialog);
    private final KeyboardAids aids = new KeyboardAids(this, focus::isKeyboardUsed);
    private final VBox lessonColumn = Parts.column("lesson-column");
    private final MomentButton presentedMoment;
    private Optional<LessonView> lesson = Optional.empty();
    private Optional<PresentationFoot> foot = Optional.empty();
    private Optional<FleetView> fleet = Optional.empty();
    private Optional<MigrationView> migration = Optional.empty();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private @Nullable DeploymentView deployment;

    WindowContent(WindowViewModel window) {
        this.window = window;
        Locale language = window.appearance().language().get();
        messages = Messages.of(WindowView.class, "Shell", language);
        window.lesson().setLanguage(language);
        Parts.style(this, WindowView.class, "Shell.css");
        lab = new LabControl(window.moment(), window.windowThread(), this::showFaultFailure);
        dialogs = new ConnectionDialogs(window, language);
        wizards = new WizardDialogs(window, language);
        new FindingButtons(window, wizards, lab, dialogs, language).install();
        Messages operationTexts = Messages.of(OperationStrip.class, "Operation", language);
        ghost = new DragGhost(window.operations().drag(), window.moment(), operationTexts);
        ghost.follow(this);
        registry = new WindowActions(window, lab, messages).register(new ViewAccess());
        registry.addAll(wizards::actions);
        topBar = new TopBarView(window, messages, dialogs, this::run);
        topBar.offer(wizards);
        dialogs.setOnCreate(wizards::createWhenConnected);
        notice = new NoticeView(window, messages);
        presentedMoment = new MomentButton(window.moment(), messages);

        page.getStyleClass().add("window-page");
        emptyNodes = new EmptyNodesBar(window, messages, wizards::create);
        password = new PasswordBar(dialogs, messages);
        page.setTop(top());
        // add the centre after the top, because Tab visits the parts in the order in which they were added
        page.setCenter(middle);
        middle.setMinSize(0, 0);
        // large text must not make the content wider than the window
        page.setMinSize(0, 0);
        setMinSize(0, 0);
        notice.placeOver(Optional.empty());
        getStyleClass().add("window-content");

        getChildren().setAll(page, productionFrame, dialogs, wizards, notice, ghost);
        subscriptions.add(window.page().subscribe(this::showPage));
        subscriptions.add(focus::dispose);
        subscriptions.add(aids::dispose);
        ReadOnlyBooleanProperty presenting = window.appearance().presenting();
        subscriptions.add(presenting.subscribe(this::present));
        subscriptions.add(window.lesson().isBeside().subscribe(isBeside -> showLesson(page, isBeside)));
        subscriptions.add(presenting.and(window.lesson().isBeside()).subscribe((before, after) -> {
            if (window.page().get() instanceof Page.Empty || window.page().get() instanceof Page.All) {
                showPage(window.page().get());
            }
        }));
        subscriptions.add(window.staged().staged().subscribe((before, after) -> {
            if (before.isPresent()
                    && after.isEmpty()
                    && window.staged().undoable().get()) {
                window.showNotice(new Notice(Notice.Severity.INFO, messages.get("plan.discarded")));
            } else if (before.isEmpty() && after.isPresent()) {
                // focus the strip, not its Apply button: a key that is held down must not apply the plan
                focus.focusOnNextFrame(() -> deployment().strip());
            }
        }));
        subscriptions.add(
                window.operations().confirmation().subscribe(asked -> asked.ifPresent(any -> confirm(operationTexts))));
    }

    private void present(boolean isPresenting) {
        Parts.show(topBar, !isPresenting);
        foot = isPresenting
                ? Optional.of(new PresentationFoot(
                        window.timeline(),
                        window.lesson().sentences(messages.locale()),
                        presentedMoment,
                        messages.locale()))
                : Optional.empty();
        middle.setBottom(foot.orElse(null));
        page.pseudoClassStateChanged(PRESENTED, isPresenting);
        lesson.ifPresent(view -> view.setPresented(isPresenting));
        // take the focus, or it would move from the hidden bar to the next control and show a focus ring there
        requestFocus();
    }

    /** Lies over the page, so that nothing moves when it appears. */
    private static Region productionFrame() {
        Region frame = new Region();
        frame.setId("production-frame");
        frame.setMouseTransparent(true);
        frame.setVisible(false);
        return frame;
    }

    private VBox top() {
        VBox top = new VBox(topBar, emptyNodes, password);
        // keep the top bar in front, so that a page that is too tall does not take its clicks
        top.setViewOrder(-1);
        if (Shortcuts.isMac()) {
            top.getChildren().addFirst(new MacMenuBar(registry, messages, topBar::showSettings, this::runFromMenuBar));
        }
        return top;
    }

    /** Hides the page from screen readers while a dialog covers it. */
    @Override
    public Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return attribute == AccessibleAttribute.CHILDREN && isCovered()
                ? getChildren().filtered(child -> child != page)
                : super.queryAccessibleAttribute(attribute, parameters);
    }

    /** Creates the confirmation dialog, which asks for a name, on first use. */
    private void confirm(Messages texts) {
        if (confirmation.isEmpty()) {
            ConfirmView made = new ConfirmView(window.operations(), window.moment(), texts);
            getChildren().add(getChildren().indexOf(notice), made);
            made.takeFocus();
            confirmation = Optional.of(made);
        }
    }

    /**
     * The deployment view, which has most of the window's controls. It is built on first use, so that the window appears sooner. Call this when idle to build it
     * ahead of time.
     */
    final DeploymentView deployment() {
        DeploymentView known = deployment;
        if (known == null) {
            known = new DeploymentView(window, lab, wizards, dialogs::toggleMode, lessonColumn);
            deployment = known;
        }
        return known;
    }

    private void run(String action) {
        registry.actions().stream().filter(one -> one.id().equals(action)).forEach(WindowAction::runIfPossible);
    }

    /** Runs an action from the system menu bar, which dialogs do not cover. While a dialog is open, only Quit works. */
    private void runFromMenuBar(String action) {
        if (!isCovered() || action.equals("quit")) {
            run(action);
        }
    }

    /** Opens the command palette. It is created on first use, below the drag ghost. */
    private void openPalette() {
        if (palette.isEmpty()) {
            CommandPaletteView made = new CommandPaletteView(
                    new CommandPaletteViewModel(registry::actions, new Search(window, messages)::results), messages);
            getChildren().add(getChildren().indexOf(ghost), made);
            palette = Optional.of(made);
        }
        palette.get().open();
    }

    ActionRegistry registry() {
        return registry;
    }

    /** Whether a dialog or the palette covers the window and receives the key presses. */
    boolean isCovered() {
        return palette.filter(CommandPaletteView::isOpen).isPresent() || hasDialog();
    }

    private boolean hasDialog() {
        return dialogs.isOpen()
                || wizards.isOpen()
                || window.operations().confirmation().get().isPresent();
    }

    /** Whether the page is static: it changes only when the servers report something new. */
    boolean isStatic() {
        return window.page().get().isAboutSeveral()
                || startPicture().isPresent() && window.moment().unattended().get()
                || deployment != null && deployment.isStatic();
    }

    private Optional<StartPicture> startPicture() {
        return body.getChildren().stream()
                .flatMap(shown -> shown instanceof StartView view ? Stream.of(view.picture()) : Stream.empty())
                .findFirst();
    }

    void draw() {
        productionFrame.setVisible(window.page().get() instanceof Page.Watching
                && window.moment().isProduction()
                && window.moment().mode() == ConnectionMode.OPERATE);
        topBar.refresh();
        startPicture().ifPresent(StartPicture::draw);
        if (window.page().get() instanceof Page.Watching) {
            deployment().draw();
            foot.ifPresent(PresentationFoot::renderFrame);
        }
        // on the Live tab, the bottom of the window has the timeline and the buttons of the hosts
        boolean showsDeployment = window.page().get() instanceof Page.Watching && !isCovered();
        Optional<Node> line = showsDeployment ? deployment().lineBelowHeadline() : Optional.empty();
        // a dialog has its buttons at the bottom, so the notice goes over the top bar
        notice.placeOver(hasDialog() ? Optional.of(page) : line);
    }

    void pulse(long elapsedWallMicros) {
        focus.pulse();
        startPicture().ifPresent(picture -> picture.pulse(elapsedWallMicros));
        password.pulse(window.page().get() instanceof Page.Watching);
        window.lesson().pulse(elapsedWallMicros);
        window.experiment().pulse(elapsedWallMicros);
        window.missed().pulse(elapsedWallMicros);
        if (window.page().get() instanceof Page.Watching) {
            deployment().pulse(elapsedWallMicros);
        }
    }

    void dispose() {
        subscriptions.forEach(Subscription::unsubscribe);
        topBar.dispose();
        presentedMoment.dispose();
        emptyNodes.dispose();
        notice.dispose();
        dialogs.dispose();
        wizards.dispose();
        confirmation.ifPresent(ConfirmView::dispose);
        ghost.dispose();
        lesson.ifPresent(LessonView::dispose);
        fleet.ifPresent(FleetView::dispose);
        migration.ifPresent(MigrationView::dispose);
        if (deployment != null) {
            deployment.dispose();
        }
    }

    private void showPage(Page page) {
        fleet.ifPresent(FleetView::dispose);
        fleet = Optional.empty();
        migration.ifPresent(MigrationView::dispose);
        migration = window.fleet()
                .migration()
                .get()
                .filter(any -> page instanceof Page.Migration)
                .map(model -> new MigrationView(model, dialogs::openNew, window::leaveMigration, messages.locale()));
        body.getChildren()
                .setAll(
                        switch (page) {
                            case Page.Watching watching -> deployment();
                            case Page.All all when isBetweenLessons() -> new Region();
                            case Page.Empty empty when isBetweenLessons() -> new Region();
                            case Page.All all -> {
                                FleetView made = new FleetView(
                                        window.fleet(), new FleetNavigation(window, dialogs), messages.locale());
                                fleet = Optional.of(made);
                                yield made;
                            }
                            case Page.Migration shown -> migration.orElseThrow();
                            case Page.Empty empty -> new StartView(window, messages, dialogs);
                            default -> new StateView(page, messages);
                        });
        fleet.ifPresent(FleetView::takeFocus);
        migration.ifPresent(MigrationView::takeFocus);
    }

    /** Whether a lesson is being presented. While its lab starts, the start page and the overview are left blank. */
    private boolean isBetweenLessons() {
        return window.appearance().presenting().get()
                && window.lesson().isBeside().get();
    }

    private void showLesson(BorderPane page, boolean isBeside) {
        if (isBeside && lesson.isEmpty()) {
            lesson = Optional.of(
                    new LessonView(window.lesson(), Messages.of(LessonView.class, "Lesson", messages.locale())));
            lesson.get().setPresented(window.appearance().presenting().get());
            lesson.get().setPrefHeight(0);
            VBox.setVgrow(lesson.get(), Priority.ALWAYS);
            lessonColumn.getChildren().addFirst(lesson.get());
        }
        page.setRight(isBeside ? lessonColumn : null);
        page.pseudoClassStateChanged(WITH_LESSON, isBeside);
        lesson.filter(any -> isBeside && !window.appearance().presenting().get())
                .ifPresent(view -> focus.focusOnNextFrame(() -> view));
    }

    private void showFaultFailure(Optional<Fault> fault, String reason) {
        String what = fault.map(new FaultWords(messages.locale())::of).orElse(messages.get("action.failBack"));
        window.showNotice(new Notice(Notice.Severity.WARNING, messages.get("fault.failed", what, reason)));
    }

    /** Gives the actions access to tabs, palette and timeline. */
    private final class ViewAccess implements WindowActions.ViewAccess {
        @Override
        public void select(String name) {
            leaveFleet();
            Node part = deployment().show(name);
            focus.focusOnNextFrame(() -> part);
        }

        @Override
        public void select(Place tab) {
            leaveFleet();
            window.navigation().tab().set(tab);
            focus.focusOnNextFrame(() -> deployment().start());
        }

        private void leaveFleet() {
            if (window.page().get().isAboutSeveral()) {
                window.show(new Page.Watching());
            }
        }

        @Override
        public void toRegion(int step) {
            focus.toRegion(step);
        }

        @Override
        public void copyPicture() {
            Clip.copy(WindowContent.this.snapshot(null, null));
        }

        @Override
        public void openPalette() {
            WindowContent.this.openPalette();
        }

        @Override
        public ConnectionDialogs dialogs() {
            return dialogs;
        }

        @Override
        public void toPreviousEvent() {
            window.timeline().toPreviousEvent();
        }

        @Override
        public void toNextEvent() {
            window.timeline().toNextEvent();
        }
    }

    /** Whether the focus is where a click has left it. */
    boolean isFocusFromMouse() {
        return focus.isPlacedByMouse();
    }
}
