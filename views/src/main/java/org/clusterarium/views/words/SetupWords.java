package org.clusterarium.views.words;

import java.util.Locale;
import org.clusterarium.model.setup.SetupException;

/** Says what is wrong with the servers that a user wants to set up. */
public final class SetupWords {
    private SetupWords() {}

    public static Messages texts(Locale language) {
        return Messages.of(SetupWords.class, "Setup", language);
    }

    public static String mistake(SetupException wrong, Locale language) {
        return texts(language).get("mistake." + wrong.mistake(), wrong.quote());
    }
}
