package org.clusterarium.views.words;

import java.util.Locale;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.Verdict;

/** Explains why a typed command is not sent, and what to use instead. */
public final class CommandWords {
    private final Messages texts;

    public CommandWords(Locale language) {
        this.texts = Messages.of(CommandWords.class, "Command", language);
    }

    /** The reason for the refusal in one or two sentences. For the commands that users miss most, it names an alternative. */
    public String refusal(Verdict verdict, NodeCommand command) {
        String own = "command." + command.words().replace(' ', '.');
        return texts.has(own) ? texts.get(own) : texts.get("refused." + verdict, command.words());
    }
}
