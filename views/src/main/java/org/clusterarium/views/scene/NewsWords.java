package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.news.News;
import org.clusterarium.model.news.NewsSpread;
import org.clusterarium.model.topology.BusMessageType;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.BusContent;
import org.clusterarium.model.trace.Carrier;
import org.clusterarium.model.trace.NewsKind;
import org.clusterarium.model.trace.TraceEvent.BeliefChanged;
import org.clusterarium.views.words.FindingWords;

/** Words news and the messages that carry it, by the names of the picture. */
public final class NewsWords {
    private static final int MAX_LISTED = 4;

    private final SceneWords words;
    private final FindingWords lists;

    public NewsWords(DeploymentSnapshot snapshot, Locale language) {
        this(new SceneWords(snapshot, language));
    }

    NewsWords(SceneWords words) {
        this.words = words;
        lists = new FindingWords(words.language(), words::name, MAX_LISTED);
    }

    /** What the news says, such as "B has failed". */
    public String content(News news) {
        SlotSet slots = news.slots();
        boolean isOfMany = news.kind() == NewsKind.SLOTS && slots.size() > 1;
        return words.text(
                isOfMany ? "news.SLOTS.many" : "news." + news.kind(),
                words.name(news.subject()),
                isOfMany ? words.quantities().count(slots.size()) : Integer.toString(slots.lowest()));
    }

    /** What one message has said. A suspicion is the sender's own, and so is the report that completes a majority. */
    String content(News news, BeliefChanged arrow) {
        Carrier carrier = arrow.carrier().orElseThrow();
        boolean isVerdict = carrier instanceof Carrier.Bus bus && bus.type() == BusMessageType.FAIL;
        if (news.kind() != NewsKind.SUSPICION && arrow.reporters().isEmpty()) {
            return content(news);
        }
        String key = isVerdict ? "news.FAILURE" : news.kind() == NewsKind.FAILURE ? "news.majority" : "news.report";
        return words.text(key, words.name(news.subject()), words.name(carrier.from()));
    }

    /** The label of an arrow. It has the number, because it may find no room beside the arrow. */
    String label(int number, News news, BeliefChanged arrow) {
        return words.text("arrow.label", number, type(arrow.carrier().orElseThrow()), content(news, arrow));
    }

    /** Who has told whom what. */
    public String line(News news, BeliefChanged arrow) {
        Carrier carrier = arrow.carrier().orElseThrow();
        return words.text(
                "arrow.line",
                words.name(carrier.from()),
                words.name(arrow.node()),
                type(carrier),
                content(news, arrow));
    }

    private static String type(Carrier carrier) {
        return switch (carrier) {
            case Carrier.Bus bus -> bus.type().name();
            case Carrier.Hello hello -> "hello";
            case Carrier.Info info -> "INFO";
        };
    }

    String counter(NewsSpread spread) {
        return words.text(
                spread.doubting().isEmpty() ? "news.counter" : "news.counter.over",
                spread.knowing().size(),
                spread.audience().size());
    }

    /** The failure reports that decide. Masters without slots report too, but are not among those of which a majority is needed. */
    Optional<String> tally(NewsSpread spread) {
        return spread.tally().map(tally -> {
            String judge = words.name(tally.judge());
            String reporters = lists.nodes(tally.reporters());
            return tally.hasSlotless()
                    ? words.text("news.tally.needed", judge, reporters, tally.masters() / 2 + 1)
                    : words.text(
                            "news.tally", judge, reporters, tally.reporters().size(), tally.masters());
        });
    }

    /** Who has needed no message; on real servers, that no message is known. */
    Optional<String> origin(NewsSpread spread) {
        if (spread.reports().isEmpty()) {
            return Optional.of(words.text("news.polled"));
        }
        String key = spread.news().kind() == NewsKind.SUSPICION ? "news.timedOut" : "news.first";
        return Optional.of(spread.firstHand())
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> words.text(key, lists.nodes(nodes)));
    }

    /** Who has given the news up, and who has never had it. */
    List<String> unaware(NewsSpread spread) {
        List<NodeId> doubting = spread.doubting();
        List<NodeId> untold = spread.unaware().stream()
                .filter(node -> !doubting.contains(node))
                .toList();
        List<String> lines = new ArrayList<>();
        if (!doubting.isEmpty()) {
            lines.add(words.text("news.over", lists.nodes(doubting), doubting.size()));
        }
        if (!untold.isEmpty()) {
            lines.add(words.text("news.unaware", lists.nodes(untold), untold.size()));
        }
        return lines;
    }

    /** The fields of the message of an arrow. The last line says what was new to its receiver. */
    List<String> inside(News news, BeliefChanged arrow) {
        Carrier carrier = arrow.carrier().orElseThrow();
        List<String> lines = new ArrayList<>(
                switch (carrier) {
                    case Carrier.Bus bus -> fields(bus.type(), bus.from(), bus.content());
                    case Carrier.Hello hello ->
                        List.of(
                                hello.via()
                                        .map(server -> words.text("inside.via", words.name(server)))
                                        .orElseGet(() -> words.text("inside.direct")),
                                words.text(
                                        "inside.sentinel",
                                        words.name(hello.from()),
                                        Long.toString(hello.currentEpoch())),
                                words.text(
                                        "inside.names",
                                        words.name(hello.master()),
                                        Long.toString(hello.configEpoch())));
                    case Carrier.Info info ->
                        List.of(words.text("inside.replicas", words.name(info.from()), lists.nodes(info.replicas())));
                });
        lines.add(words.text("inside.new", words.name(arrow.node()), content(news, arrow)));
        return lines;
    }

    String title(int number, BeliefChanged arrow) {
        Carrier carrier = arrow.carrier().orElseThrow();
        return words.text("inside", number, type(carrier), words.name(carrier.from()), words.name(arrow.node()));
    }

    /** The fields of a bus message, one in each line. */
    public List<String> fields(BusMessageType type, NodeId from, BusContent content) {
        List<String> lines = new ArrayList<>();
        String claim =
                type == BusMessageType.UPDATE ? "owner" : content.master().isPresent() ? "replica" : "master";
        lines.add(words.text(
                "inside." + claim,
                words.name(from),
                words.name(content.master().orElse(from)),
                words.quantities().count(content.slots()),
                Long.toString(content.configEpoch()),
                content.slots()));
        lines.add(words.text(
                "inside.header",
                Long.toString(content.currentEpoch()),
                words.quantities().count(content.offset())));
        List<NodeId> answering = content.named().stream()
                .filter(node ->
                        !content.suspected().contains(node) && !content.failed().contains(node))
                .toList();
        addGossip(lines, "inside.gossip", answering);
        addGossip(lines, "inside.suspected", content.suspected());
        addGossip(lines, type == BusMessageType.FAIL ? "inside.verdict" : "inside.failed", content.failed());
        int unnamed = content.gossip()
                - answering.size()
                - content.suspected().size()
                - content.failed().size();
        if (unnamed > 0) {
            lines.add(words.text("inside.more", unnamed));
        }
        return lines;
    }

    private void addGossip(List<String> lines, String key, List<NodeId> nodes) {
        if (!nodes.isEmpty()) {
            lines.add(words.text(key, lists.nodes(nodes)));
        }
    }

    /** The label of a single message: its type and ends, and the worst that it says about another node. */
    public String step(Particle message) {
        String ends = words.text("step", message.kind().name(), words.name(message.from()), words.name(message.to()));
        return message.content()
                .map(content -> words.text(
                        "step.says",
                        ends,
                        !content.failed().isEmpty()
                                ? words.text(
                                        "step.failed",
                                        lists.nodes(content.failed()),
                                        content.failed().size())
                                : !content.suspected().isEmpty()
                                        ? words.text(
                                                "news.report",
                                                lists.nodes(content.suspected()),
                                                words.name(message.from()))
                                        : !content.named().isEmpty()
                                                ? words.text("step.gossip", lists.nodes(content.named()))
                                                : words.text("step.epoch", Long.toString(content.currentEpoch()))))
                .orElse(ends);
    }
}
