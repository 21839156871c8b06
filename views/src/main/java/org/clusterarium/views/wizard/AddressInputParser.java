package org.clusterarium.views.wizard;

import java.util.List;
import java.util.Locale;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.deployment.UnreadableSeedException;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.Messages;

/** Parses the addresses that the user types, with localized error messages. */
public final class AddressInputParser {
    private final Messages texts;

    public AddressInputParser(Locale language) {
        texts = Messages.of(AddressInputParser.class, "Wizard", language);
    }

    /** Says in this parser's language why an address cannot be read. */
    public String explain(UnreadableSeedException unreadable) {
        return texts.get("address.mistake." + unreadable.mistake(), unreadable.quote());
    }

    /** @throws IllegalArgumentException with a message for the user, unless the text is exactly one {@code host:port} */
    public NodeAddress one(String text) {
        List<NodeAddress> all = all(text);
        if (all.size() != 1) {
            throw new IllegalArgumentException(texts.get("address.one"));
        }
        return all.get(0);
    }

    /** @throws IllegalArgumentException with a message for the user, if an address cannot be parsed or there is none */
    public List<NodeAddress> all(String text) {
        List<NodeAddress> seeds;
        try {
            seeds = SeedText.parse(text).seeds();
        } catch (UnreadableSeedException unreadable) {
            throw new IllegalArgumentException(texts.get("address.unreadable", explain(unreadable)), unreadable);
        }
        if (seeds.isEmpty()) {
            throw new IllegalArgumentException(texts.get("address.none"));
        }
        return seeds.stream().distinct().toList();
    }
}
