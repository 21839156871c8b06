package org.clusterarium.model.key;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Looks at single keys of a deployment, and changes them. No command holds a server up for 10 ms. Safe to call from any thread; nothing blocks. Stages fail with
 * {@link KeyRefusedException}.
 */
public interface KeyService {
    /** Everything but the value. */
    CompletionStage<KeyDetails> describe(KeyId key);

    /** Reads the first elements, because a person has asked to see them. */
    CompletionStage<KeyContent> read(KeyDetails key);

    /**
     * Reads one element.
     *
     * @param name field of a hash, member of a set, index in a list; not used for strings
     * @return empty if there is none
     */
    CompletionStage<Optional<KeyContent.Element>> element(KeyDetails key, String name);

    /** Needs a connection that may change something. */
    CompletionStage<KeyChange.Done> change(KeyId key, KeyChange change);

    /** Looks through all keys. The stage ends when all were seen, enough were found, or the listener has had enough. */
    CompletionStage<Void> search(KeySearch search, KeySearch.Listener listener);
}
