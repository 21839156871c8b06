package org.clusterarium.views.words;

import java.util.Comparator;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.clusterarium.model.investigate.HotKey;
import org.clusterarium.model.investigate.HotKeySearch;
import org.clusterarium.model.investigate.HotKeys;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.InvestigationWords.Summary;

/** Formats the result of a hot key search, and the load that the search puts on the servers. */
public final class HotKeyWords {
    /** A key with a smaller share of the load does not count as hot. */
    private static final double NOTEWORTHY_PERCENT = 5;

    private final Messages texts;
    private final Quantities quantities;
    private final UnaryOperator<String> names;

    /** Names servers by their addresses. */
    public HotKeyWords(Locale language) {
        this(language, UnaryOperator.identity());
    }

    /** @param names turns {@code host:port} into the name of that server */
    public HotKeyWords(Locale language, UnaryOperator<String> names) {
        this.names = names;
        this.texts = Messages.of(HotKeyWords.class, "Investigation", language);
        this.quantities = new Quantities(language);
    }

    /**
     * Describes the load that a search method puts on the servers, so that the user can decide.
     *
     * @param seconds the maximum duration of the search
     */
    public String cost(HotKeys.Method method, int seconds) {
        return texts.get("hot.cost." + method, seconds + " s", quantities.count(HotKeySearch.SAMPLE_SIZE));
    }

    /** Summarises a search, starting with the hottest key. */
    public Summary summary(HotKeys found) {
        // the sample of a server that tracks keys can miss those that are used rarely
        boolean isIdle = found.keys().isEmpty() && found.way() != HotKeys.Method.TRACKED;
        return found.hottest()
                .map(key -> new Summary(answer(found.way(), key), detail(found, key)))
                .orElseGet(() -> new Summary(texts.get(isIdle ? "hot.none" : "hot.even"), ""));
    }

    private String answer(HotKeys.Method method, HotKey key) {
        boolean isUnremarkable = method.tellsShares() && key.percent() < NOTEWORTHY_PERCENT;
        String answer = texts.get(
                "hot." + method, key.name(), name(key.node()), quantities.count(key.load()), Math.round(key.percent()));
        return isUnremarkable ? texts.get("hot.calm", answer) : answer;
    }

    private String detail(HotKeys found, HotKey hottest) {
        return switch (found.way()) {
            case HOTKEYS ->
                found.keys().stream()
                        .max(Comparator.comparingLong(HotKey::networkBytes))
                        .filter(key -> !key.name().equals(hottest.name()))
                        .map(key -> texts.get("hot.network", key.name(), quantities.bytes(key.networkBytes())))
                        .orElse("");
            case TRACKED -> texts.get("hot.tracked");
            case FREQUENCY -> texts.get("hot.frequency");
            case MONITOR ->
                hottest.clients()
                        .busiest()
                        .map(client -> texts.get("hot.client", client.who(), client.percent()))
                        .orElseGet(() -> texts.get(
                                "hot.clients",
                                quantities.count(hottest.clients().addresses())));
        };
    }

    private String name(NodeAddress node) {
        return names.apply(node.hostAndPort());
    }
}
