package org.clusterarium.views.key;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyProblem;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.topology.NodeAddress;

/** Hashes of one field, which are changed at once. */
final class SampleKeys implements KeyService {
    private static final NodeAddress NODE = new NodeAddress("10.0.0.7", 6379, 0);
    private static final String FIELD = "field";

    private final Map<String, String> values = new TreeMap<>();
    private int reads;

    SampleKeys(String... names) {
        List.of(names).forEach(name -> values.put(name, "secret of " + name));
    }

    /** How often values were read. */
    int reads() {
        return reads;
    }

    Map<String, String> values() {
        return values;
    }

    private static KeyContent.Element element(String value) {
        return new KeyContent.Element(
                FIELD, new KeyContent.Value(List.of(KeyContent.Form.TEXT), value, NodeReply.Text.of(value), true));
    }

    @Override
    public CompletionStage<KeyDetails> describe(KeyId key) {
        return CompletableFuture.completedStage(new KeyDetails(
                key,
                OptionalInt.of(key.slot()),
                NODE,
                Optional.ofNullable(values.get(key.name()))
                        .map(value ->
                                new KeyDetails.Facts(KeyType.HASH, "hash", 80, 1, "listpack", OptionalLong.empty()))));
    }

    @Override
    public CompletionStage<KeyContent> read(KeyDetails key) {
        reads++;
        return CompletableFuture.completedStage(
                new KeyContent(List.of(element(values.get(key.key().name())))));
    }

    @Override
    public CompletionStage<Optional<KeyContent.Element>> element(KeyDetails key, String name) {
        return CompletableFuture.completedStage(
                name.equals(FIELD) ? Optional.of(element(values.get(key.key().name()))) : Optional.empty());
    }

    @Override
    public CompletionStage<KeyChange.Done> change(KeyId key, KeyChange change) {
        return switch (change) {
            case KeyChange.Rename rename
            when values.containsKey(rename.name()) ->
                CompletableFuture.failedStage(new KeyRefusedException(KeyProblem.NAME_IS_TAKEN));
            case KeyChange.Rename rename -> {
                values.put(rename.name(), values.remove(key.name()));
                yield CompletableFuture.completedStage(
                        new KeyChange.Done(new KeyId(rename.name(), 0), Optional.of(new KeyChange.Rename(key.name()))));
            }
            case KeyChange.Put put -> {
                values.put(key.name(), put.after().orElseThrow().exact());
                yield CompletableFuture.completedStage(new KeyChange.Done(
                        key, Optional.of(new KeyChange.Put(put.type(), put.name(), put.after(), put.before(), 0))));
            }
            case KeyChange.Delete delete -> {
                KeyChange back =
                        new KeyChange.Restore(NodeReply.Text.of(values.remove(key.name())), KeyChange.NEVER, false);
                yield CompletableFuture.completedStage(new KeyChange.Done(key, Optional.of(back)));
            }
            case KeyChange.Restore restore -> {
                values.put(key.name(), restore.dump().exact());
                yield CompletableFuture.completedStage(
                        new KeyChange.Done(key, Optional.of(new KeyChange.Delete(false))));
            }
            default -> CompletableFuture.failedStage(new KeyRefusedException(KeyProblem.READ_ONLY));
        };
    }

    @Override
    public CompletionStage<Void> search(KeySearch search, KeySearch.Listener listener) {
        for (String name : values.keySet()) {
            if (listener.isWanted()) {
                listener.found(new KeySearch.Match(new KeyId(name, 0), NODE, Optional.empty()));
                listener.reached(values.size(), values.size());
            }
        }
        return CompletableFuture.completedStage(null);
    }
}
