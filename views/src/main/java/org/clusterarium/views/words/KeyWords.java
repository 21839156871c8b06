package org.clusterarium.views.words;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.NodeAddress;

/** Formats the details of a single key, the changes made to it, and the results of key searches. */
public final class KeyWords {
    private final Messages texts;
    private final Quantities quantities;
    private final UnaryOperator<String> names;

    /** Names servers by their addresses. */
    public KeyWords(Locale language) {
        this(language, UnaryOperator.identity());
    }

    /** @param names turns {@code host:port} into the name of that server */
    public KeyWords(Locale language, UnaryOperator<String> names) {
        this.names = names;
        this.texts = Messages.of(KeyWords.class, "Key", language);
        this.quantities = new Quantities(language);
    }

    /** A key's facts by their labels, the most important first. For a key that does not exist, only the slot or node where it would be. */
    public Map<String, String> facts(KeyDetails details) {
        Map<String, String> rows = new LinkedHashMap<>();
        details.facts().ifPresent(facts -> {
            rows.put(texts.get("type"), type(facts));
            if (facts.bytes() >= 0) {
                rows.put(texts.get("size"), quantities.bytes(facts.bytes()));
            }
            rows.put(texts.get("expires"), expiry(facts));
        });
        String node = name(details.node());
        if (details.slot().isPresent()) {
            rows.put(
                    texts.get("slot"),
                    texts.get("slot.on", quantities.count(details.slot().getAsInt()), node));
        } else {
            rows.put(texts.get("node"), node);
        }
        details.facts()
                .filter(facts -> !facts.encoding().isEmpty())
                .ifPresent(facts -> rows.put(texts.get("encoding"), facts.encoding()));
        return rows;
    }

    /** A key's expiry as text, such as "in 3 min" or "never". */
    public String expiry(KeyDetails.Facts facts) {
        return facts.ttlMillis().isEmpty()
                ? texts.get("expires.never")
                : texts.get("expires.in", quantities.duration(facts.ttlMillis().getAsLong()));
    }

    /** A number of keys as text, such as "1,200 keys". */
    public String keys(long count) {
        return texts.get("keys", count);
    }

    private String type(KeyDetails.Facts facts) {
        return texts.get(
                "type." + facts.type(),
                facts.size(),
                facts.type() == KeyType.STRING ? quantities.bytes(facts.size()) : facts.typeName());
    }

    public String missing(KeyDetails details) {
        return texts.get("missing", details.key().name(), name(details.node()));
    }

    /** The heading of a key's first elements, with their format if it is the same for all. */
    public String first(KeyType type, KeyContent content) {
        List<List<KeyContent.Form>> forms = content.elements().stream()
                .map(element -> element.value().forms())
                .distinct()
                .toList();
        String heading = texts.get("first." + type);
        return forms.size() != 1 || forms.getFirst().equals(List.of(KeyContent.Form.TEXT))
                ? heading
                : texts.get("first.as", heading, forms(forms.getFirst()));
    }

    /** The line that stands beside a decoded value; empty if the value is shown as it is stored. */
    public Optional<String> storedBytes(KeyContent.Value value) {
        return value.storedBytes().map(bytes -> texts.get("stored", bytes));
    }

    /** Describes nested formats, naming the innermost first because that is what users look for. */
    private String forms(List<KeyContent.Form> forms) {
        return forms.stream()
                .map(form -> texts.get("form." + form))
                .reduce((outer, inner) -> texts.get("form.in", inner, outer))
                .orElse("");
    }

    /** Explains why a key's content is missing or truncated; "" if it is complete. */
    public String gap(KeyType type, KeyContent content) {
        if (content.elements().isEmpty()) {
            return texts.get(type == KeyType.MODULE || type == KeyType.BITMAP ? "unread." + type : "unread");
        }
        return content.elements().stream().allMatch(element -> element.value().isWhole()) ? "" : texts.get("cut");
    }

    /** Why something failed. */
    public String problem(Throwable failure) {
        if (!(Failures.cause(failure) instanceof KeyRefusedException refused)) {
            return Failures.message(failure);
        }
        return texts.get(
                "problem." + refused.problem(),
                refused.details().stream()
                        .map(detail -> detail instanceof Integer slot ? quantities.count(slot) : detail)
                        .map(detail ->
                                detail instanceof String text ? new TroubleWords(texts.locale()).detail(text) : detail)
                        .toArray());
    }

    /** A change in the imperative, without a full stop, such as "Delete cart:1". */
    public String action(KeyId key, KeyChange change) {
        return switch (change) {
            case KeyChange.Expire expire -> texts.get("action.expire", key.name());
            case KeyChange.ExpireAt expire -> texts.get("action.expire", key.name());
            case KeyChange.Rename rename -> texts.get("action.rename", key.name(), rename.name());
            case KeyChange.Delete delete ->
                texts.get(delete.isFinal() ? "action.destroy" : "action.delete", key.name());
            case KeyChange.Restore restore -> texts.get("action.restore", key.name());
            case KeyChange.Put put when put.type() == KeyType.STRING -> texts.get("action.replace", key.name());
            case KeyChange.Put put ->
                texts.get(put.after().isEmpty() ? "action.remove" : "action.put", key.name(), put.name());
        };
    }

    /** What a change has done. */
    public String done(KeyChange change, KeyChange.Done done) {
        String name = done.key().name();
        return switch (change) {
            case KeyChange.Expire expire ->
                expire.inMillis() == KeyChange.NEVER
                        ? texts.get("done.permanent")
                        : texts.get("done.expires", quantities.duration(expire.inMillis()));
            case KeyChange.ExpireAt expire -> texts.get("done.again");
            case KeyChange.Rename rename -> texts.get("done.renamed", name);
            case KeyChange.Delete delete -> texts.get("done.deleted", name);
            case KeyChange.Restore restore -> texts.get("done.restored", name);
            case KeyChange.Put put -> texts.get("done.put", name);
        };
    }

    /**
     * Summarises the result of a key search.
     *
     * @param seen the number of keys that were scanned
     * @param isComplete whether it scanned all keys, or found as many as were wanted
     */
    public InvestigationWords.Summary found(KeySearch search, int found, long seen, long all, boolean isComplete) {
        String whole = search.slot().isPresent() ? "found.slot" : "found";
        String answer = found < search.most()
                ? texts.get(
                        isComplete ? whole : "found.part",
                        found,
                        search.pattern(),
                        search.slot().orElse(0))
                : texts.get(
                        search.pattern().equals("*") && search.slot().isEmpty() && all > found
                                ? "found.first"
                                : "found.most",
                        quantities.count(found));
        // clients add keys after the servers have counted them
        long scanned = Math.max(seen, found);
        return new InvestigationWords.Summary(
                answer,
                // until the servers have answered, the number of keys is unknown
                !isComplete && all == 0 && scanned == 0
                        ? ""
                        : texts.get("found.seen", quantities.count(scanned), quantities.count(Math.max(all, scanned))));
    }

    private String name(NodeAddress node) {
        return names.apply(node.hostAndPort());
    }
}
