package org.clusterarium.views.gossip;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.clusterarium.model.check.BeliefMatrix;
import org.clusterarium.model.check.ConvergenceHistory.Convergence;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.FittingLabel;
import org.clusterarium.views.control.FrameTimer;
import org.clusterarium.views.control.FrameView;
import org.clusterarium.views.control.Panel;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** The divergence matrix: the opinion of each node about each other node, which nodes are disputed, and a stopwatch that runs while views differ. */
public final class BeliefsView extends StackPane implements FrameView {
    private final BeliefsViewModel viewModel;
    private final BeliefWords words;
    private final FrameTimer frameTimer = new FrameTimer();
    private final CanvasStack canvas = new CanvasStack(2);
    private final BeliefsCanvas painter;

    private final Pill stopwatch = new Pill("", Tone.MUTED);
    private final FittingLabel readout = new FittingLabel("muted", "small");
    private final Label empty = Parts.label("", "muted");
    private final Tooltip tooltip = new Tooltip();
    private BeliefMatrix matrix = BeliefMatrix.EMPTY;
    private NodeNames names;

    public BeliefsView(BeliefsViewModel viewModel, Locale locale) {
        this.viewModel = viewModel;
        Messages texts = Messages.of(BeliefsView.class, "Gossip", locale);
        words = new BeliefWords(texts);
        names = NodeNames.of(viewModel.moment().snapshot().get());
        painter = new BeliefsCanvas(canvas, words, texts.get("axis"));
        canvas.setId("beliefs");
        empty.setText(texts.get("empty"));
        empty.setWrapText(true);
        stopwatch.setId("convergence");
        stopwatch.setMinWidth(0);
        stopwatch.setTooltip(new Tooltip(texts.get("stopwatch.help")));
        readout.setTextId("belief-readout");
        StackPane picture = new StackPane(canvas, empty);
        VBox.setVgrow(picture, Priority.ALWAYS);
        VBox body = Parts.column("beliefs-body", readout, picture);
        Panel panel = new Panel(texts.get("title"), body);
        panel.addAfterTitle(stopwatch);
        getChildren().add(panel);
        Parts.style(this, BeliefsView.class, "Gossip.css");
        setMinSize(200, 120);
        listen();
    }

    @Override
    public FrameTimer frameTimer() {
        return frameTimer;
    }

    @Override
    public void renderFrame() {
        long start = System.nanoTime();
        BeliefMatrix now = viewModel.matrix();
        if (now != matrix) {
            matrix = now;
            names = NodeNames.of(viewModel.moment().snapshot().get());
            canvas.setAccessibleText(words.accessible(matrix, names));
            updateReadout();
        }
        empty.setVisible(matrix.size() == 0);
        stopwatch.setVisible(matrix.size() > 0);
        Optional<Convergence> convergence = viewModel.convergence();
        stopwatch.setText(
                words.stopwatch(convergence, viewModel.moment().timeMicros().get())
                        .getFirst());
        stopwatch.setTone(
                convergence.map(state -> state.isAgreed() ? Tone.OK : Tone.WARN).orElse(Tone.MUTED));
        painter.draw(matrix, names, viewModel.activeCell());
        frameTimer.record(System.nanoTime() - start);
    }

    private void listen() {
        viewModel.hovered().subscribe(cell -> updateReadout());
        viewModel.cursor().subscribe(cell -> updateReadout());
        canvas.setOnMouseMoved(this::hover);
        canvas.setOnMouseExited(event -> viewModel.hovered().set(Optional.empty()));
        canvas.setOnMouseClicked(this::click);
        canvas.setOnKeyPressed(this::key);
    }

    private void hover(MouseEvent event) {
        Optional<BeliefsViewModel.Cell> cell = painter.cellAt(event.getX(), event.getY());
        if (!cell.equals(viewModel.hovered().get())) {
            viewModel.hovered().set(cell);
            Tooltip.uninstall(canvas, tooltip);
            tooltip.hide();
            cell.ifPresent(over -> {
                tooltip.setText(describe(over));
                Tooltip.install(canvas, tooltip);
            });
        }
    }

    private void click(MouseEvent event) {
        if (event.getButton() == MouseButton.PRIMARY) {
            viewModel.cursor().set(painter.cellAt(event.getX(), event.getY()));
            viewModel.select();
        }
    }

    private void key(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE && viewModel.cursor().get().isEmpty()) {
            // without a cursor, Esc is meant for the window
            return;
        }
        switch (event.getCode()) {
            case LEFT -> viewModel.move(0, -1);
            case RIGHT -> viewModel.move(0, 1);
            case UP -> viewModel.move(-1, 0);
            case DOWN -> viewModel.move(1, 0);
            case N -> viewModel.moveToNextDeviation();
            case ENTER -> viewModel.select();
            case ESCAPE -> viewModel.cursor().set(Optional.empty());
            default -> {
                return;
            }
        }
        event.consume();
    }

    private String describe(BeliefsViewModel.Cell cell) {
        long now = viewModel.moment().timeMicros().get();
        return words.cell(matrix, cell, names)
                + viewModel.link(cell).map(link -> words.link(link, now)).orElse("");
    }

    private void updateReadout() {
        List<String> text = viewModel
                .activeCell()
                .filter(cell -> cell.observer() < matrix.size() && cell.subject() < matrix.size())
                .map(cell -> List.of(describe(cell)))
                .orElseGet(() -> words.disputes(matrix, names));
        readout.setWordings(matrix.size() == 0 ? List.of("") : text);
        viewModel.cursor().get().ifPresent(cell -> canvas.setAccessibleText(text.getFirst()));
    }
}
