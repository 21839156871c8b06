package org.clusterarium.model.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills sentences that have {@code {0}} to {@code {9}} in the places of their facts. Unlike in {@code MessageFormat}, an apostrophe is plain text. */
public final class Placeholders {
    private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");

    private Placeholders() {}

    /** Returns the sentence with its facts. A placeholder without a fact stays as it is. */
    public static String fill(String sentence, List<String> facts) {
        // replace in one pass, because a fact can look like a placeholder: the key user:{1}
        return PLACE.matcher(sentence).replaceAll(place -> {
            int index = Integer.parseInt(place.group(1));
            return Matcher.quoteReplacement(index < facts.size() ? facts.get(index) : place.group());
        });
    }
}
