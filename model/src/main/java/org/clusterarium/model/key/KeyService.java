package org.clusterarium.model.key;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Inspects and changes single keys of a deployment. No command blocks a server for 10 ms. Safe to call from any thread; nothing blocks. Stages fail with
 * {@link KeyRefusedException}.
 */
public interface KeyService {
    /** Reads the key's metadata, but not its value. */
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

    /** Applies a change to the key. Needs a connection that is not read-only. */
    CompletionStage<KeyChange.Done> change(KeyId key, KeyChange change);

    /** Scans the keys. The stage completes when all were scanned, enough were found, or the listener stops the search. */
    CompletionStage<Void> search(KeySearch search, KeySearch.Listener listener);
}
