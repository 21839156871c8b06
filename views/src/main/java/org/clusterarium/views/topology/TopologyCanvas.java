package org.clusterarium.views.topology;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.canvas.GraphicsContext;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.LastingFaults;
import org.clusterarium.views.control.Brush;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.control.Sprites;
import org.clusterarium.views.words.Messages;

/** Draws frames: what stands still on the lower layer, only when it changed, and what moves on the upper one. */
final class TopologyCanvas {
    /** How often words that count the seconds, and flows, are drawn again while they follow the present. */
    private static final long CALM_MICROS = 200_000;

    private final CanvasStack canvas;
    private final RackPainter racks;
    private final NodePainter nodes;
    private final ShardPainter shards;
    private final SentinelPainter sentinels;
    private final LinkPainter linkPainter;
    private final ParticlePainter particles;
    private final Sprites captions;
    private final MovePainter movePainter;
    private final ClientPainter client;
    private final NodeWords words;
    private Optional<Still> drawn = Optional.empty();
    private Optional<Upper> drawnAbove = Optional.empty();

    private TopologyLayout layout = new TopologyLayout(List.of(), List.of(), java.util.Map.of(), Detail.FULL, 1);
    private TopologyLayout ground = layout;
    private List<List<Object>> arrows = List.of();
    private List<ClientLine> writes = List.of();
    private TopologyLinks links = new TopologyLinks(layout);

    /**
     * What the lower layer shows; equal means that nothing needs to be drawn again.
     *
     * @param ground without the figures, which are written above it
     * @param arrows what those of replication look like
     * @param writes empty if the client is not drawn
     */
    private record Still(
            TopologyLayout ground,
            List<List<Object>> arrows,
            Optional<List<ClientLine>> writes,
            Optional<NodeId> selected,
            Optional<String> selectedHost,
            Optional<NodeId> hovered,
            LastingFaults faults,
            Set<Set<NodeId>> strangers,
            boolean isPresented,
            int colours) {}

    /**
     * What the upper layer shows; equal means that nothing needs to be drawn again.
     *
     * @param still what lies below
     * @param hidden kinds of messages that no flow shows
     * @param moves slots on their way
     * @param countedMicros the time that is written somewhere, that flows are of or that moves the arrows; 0 if there is none
     */
    private record Upper(
            Still still, Set<NodeId> promoted, Set<MessageKind> hidden, List<SlotMove> moves, long countedMicros) {}

    TopologyCanvas(CanvasStack canvas, Messages messages) {
        this.canvas = canvas;
        Brush brush = canvas.brush();
        words = new NodeWords(messages);
        racks = new RackPainter(brush, messages);
        nodes = new NodePainter(brush, words);
        shards = new ShardPainter(brush, messages, words);
        sentinels = new SentinelPainter(brush, messages);
        linkPainter = new LinkPainter(brush, messages);
        Sprites messagesBelow = canvas.addSpritesBelow(1);
        captions = canvas.addSpritesBelow(2);
        particles = new ParticlePainter(brush, messagesBelow, canvas.addSpritesBelow(2));
        client = new ClientPainter(brush, messages);
        movePainter = new MovePainter(brush, messages);
    }

    NodeWords words() {
        return words;
    }

    void draw(TopologyFrame frame, TopologyViewModel viewModel) {
        if (frame.layout() != layout) {
            layout = frame.layout();
            ground = layout.withoutFigures();
            arrows = frame.replications().stream().map(Replication::look).toList();
            writes = ClientLine.of(viewModel.moment().snapshot().get());
            links = new TopologyLinks(layout);
            words.nameNodesAsIn(viewModel.moment().snapshot().get());
        }
        Still still = new Still(
                ground,
                arrows,
                Optional.of(writes).filter(any -> viewModel.showsClient()),
                viewModel.selection().node().get(),
                viewModel.selection().host().get(),
                viewModel.hovered().get(),
                viewModel.faults(),
                viewModel.strangers(),
                viewModel.presented().get(),
                canvas.palette().revision().get());
        if (!drawn.equals(Optional.of(still))) {
            if (isByShard()) {
                drawShards(canvas.wiped(0), still, frame.replications());
            } else {
                drawStill(canvas.wiped(0), still, frame.replications());
            }
        }
        // also if it is equal: the next one shares its parts, so that they are compared at once
        drawn = Optional.of(still);
        particles.draw(frame, links, canvas.canvasWidth(), message -> words.beside(message, frame.telling()));
        drawCaptions(
                frame.timeMicros(), still, viewModel.moment().snapshot().get().probe());
        List<SlotMove> moves = viewModel.moves();
        long counted = moves.isEmpty() ? countedMicros(frame, viewModel) : frame.timeMicros();
        Upper upper = new Upper(still, frame.promoted(), Set.copyOf(viewModel.hidden()), moves, counted);
        if (!drawnAbove.equals(Optional.of(upper))) {
            drawUpper(canvas.wiped(1), frame, moves, viewModel);
        }
        drawnAbove = Optional.of(upper);
    }

    private long countedMicros(TopologyFrame frame, TopologyViewModel viewModel) {
        if (isByShard()) {
            return viewModel.moment().snapshot().get().timeMicros();
        }
        boolean counts =
                !frame.flows().isEmpty() || frame.layout().racks().stream().anyMatch(racks::hasAge);
        boolean isLive = viewModel.moment().live().get();
        return counts ? isLive ? Math.floorDiv(frame.timeMicros(), CALM_MICROS) : frame.timeMicros() : 0;
    }

    private void drawUpper(
            GraphicsContext upper, TopologyFrame frame, List<SlotMove> moves, TopologyViewModel viewModel) {
        movePainter.draw(
                upper,
                frame.layout(),
                links,
                moves,
                frame.timeMicros(),
                viewModel.reduceMotion().get());
        if (isByShard()) {
            shards.drawWords(upper, frame, canvas.canvasHeight());
            sentinels.draw(upper, layout, viewModel.moment().snapshot().get());
        } else {
            drawMoving(upper, frame);
        }
        movePainter.drawWords(upper, frame.layout(), links, moves);
    }

    /** Figures change with every poll; each is a small picture, so that nothing else is painted with it. */
    private void drawCaptions(long nowMicros, Still still, ProbeReport probe) {
        int colours = still.colours();
        captions.begin();
        if (layout.detail() == Detail.FULL && !isByShard()) {
            layout.nodes().values().forEach(shape -> nodes.showCaption(captions, shape, nowMicros, colours));
        }
        if (still.writes().isPresent()) {
            client.showFigures(captions, probe, canvas.canvasWidth(), canvas.canvasHeight(), colours);
        }
        captions.end();
    }

    private boolean isByShard() {
        return !layout.shards().isEmpty();
    }

    private void drawShards(GraphicsContext graphics, Still still, List<Replication> replications) {
        layout.shards().forEach(shard -> shards.drawShard(graphics, shard, layout));
        for (Replication replication : replications) {
            NodeShape master = layout.nodes().get(replication.master());
            NodeShape replica = layout.nodes().get(replication.replica());
            if (master != null && replica != null) {
                linkPainter.drawArrow(graphics, replication, master, shards.arrow(master, replica, layout));
            }
        }
        layout.nodes().values().forEach(shape -> shards.drawNode(graphics, shape));
        still.hovered().map(layout.nodes()::get).ifPresent(shape -> nodes.drawHalo(graphics, shape, false));
        still.selected().map(layout.nodes()::get).ifPresent(shape -> nodes.drawHalo(graphics, shape, true));
    }

    private void drawStill(GraphicsContext graphics, Still still, List<Replication> replications) {
        layout.racks()
                .forEach(rack -> racks.draw(
                        graphics,
                        rack,
                        still.selectedHost()
                                .equals(Optional.of(rack.host().host().name())),
                        still.faults().of(rack.host().host().name())));
        // to a class, links tell something only while a cluster is being made
        if (words.topology().has(Capability.BUS)
                && (!still.isPresented() || !still.strangers().isEmpty())) {
            linkPainter.drawMesh(
                    graphics,
                    layout,
                    links,
                    new LinkPainter.Mesh(
                            still.faults().cutOff(),
                            still.strangers(),
                            still.hovered().or(still::selected)));
        }
        still.writes().ifPresent(lines -> client.draw(graphics, layout, lines));
        layout.racks().forEach(rack -> racks.drawWatching(graphics, rack, layout));
        for (Replication replication : replications) {
            NodeShape master = layout.nodes().get(replication.master());
            NodeShape replica = layout.nodes().get(replication.replica());
            boolean isShown = layout.nodes().size() <= TopologyViewModel.MANY_NODES
                    ? layout.detail() != Detail.DOTS
                    : still.hovered()
                            .or(still::selected)
                            .filter(replication::joins)
                            .isPresent();
            if (master != null && replica != null && isShown) {
                Curve curve = links.replication(master, replica);
                linkPainter.drawArrow(graphics, replication, master, curve);
                // in large letters it would meet the captions, which say the same
                if (!still.isPresented() || layout.detail() != Detail.FULL) {
                    linkPainter.label(graphics, replication, curve);
                }
            }
        }
        for (NodeShape shape : layout.nodes().values()) {
            Optional<NodeId> id = Optional.of(shape.node().id());
            nodes.draw(
                    graphics,
                    shape,
                    layout.detail(),
                    still.selected().equals(id),
                    still.hovered().equals(id));
        }
    }

    private void drawMoving(GraphicsContext graphics, TopologyFrame frame) {
        for (TopologyFrame.Flow flow : frame.flows()) {
            NodeShape from = layout.nodes().get(flow.from());
            NodeShape to = layout.nodes().get(flow.to());
            if (from != null && to != null) {
                linkPainter.drawFlow(graphics, flow, links.lane(from, to));
            }
        }
        layout.racks().forEach(rack -> racks.drawAge(graphics, rack, frame.timeMicros()));
        Set<NodeId> promoted = frame.promoted();
        layout.nodes()
                .values()
                .forEach(shape -> nodes.drawState(
                        graphics,
                        shape,
                        layout.detail(),
                        promoted.contains(shape.node().id())));
    }
}
