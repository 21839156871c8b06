package org.clusterarium.views.scene;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.views.words.NodeNames;

/** Shorter forms of names, for places where a name does not fit. A form is used only if it still tells all names apart. */
final class Abbreviations {
    private static final String SEPARATORS = ".-_:/";

    private final Set<String> names;
    private final int sharedLength;
    private final List<UnaryOperator<String>> forms = new ArrayList<>();

    Abbreviations(Collection<String> all) {
        names = new HashSet<>(all);
        sharedLength = names.size() < 2 ? 0 : sharedLength(names);
        forms.add(this::withoutSharedWords);
        offer(name -> NodeNames.shorten(withoutSharedWords(name)));
        int words = 1;
        while (!offer(lastWords(words))) {
            words++;
        }
        offer(Abbreviations::lastNumber);
    }

    /** The name, then ever shorter forms of it. */
    List<String> of(String name) {
        Stream<String> shorter = names.contains(name)
                ? forms.stream().map(form -> form.apply(name))
                : Stream.of(NodeNames.shorten(name));
        return Stream.concat(Stream.of(name), shorter)
                .distinct()
                .sorted(Comparator.comparingInt(form -> -form.length()))
                .toList();
    }

    /** The name without the words with which all names begin. */
    String withoutSharedWords(String name) {
        return names.contains(name) ? name.substring(sharedLength) : name;
    }

    private boolean offer(UnaryOperator<String> form) {
        boolean isDistinct =
                names.stream().map(form).collect(Collectors.toSet()).size() == names.size();
        if (isDistinct) {
            forms.add(form);
        }
        return isDistinct;
    }

    private static int sharedLength(Set<String> names) {
        String first = names.iterator().next();
        int shared = 0;
        for (int end = 1; end < first.length(); end++) {
            String beginning = first.substring(0, end);
            if (beginsWord(first, end)
                    && names.stream()
                            .allMatch(name -> name.startsWith(beginning) && beginsWord(name, beginning.length()))) {
                shared = end;
            }
        }
        return shared;
    }

    private static boolean beginsWord(String name, int at) {
        return at < name.length()
                && SEPARATORS.indexOf(name.charAt(at - 1)) >= 0
                && SEPARATORS.indexOf(name.charAt(at)) < 0;
    }

    private static UnaryOperator<String> lastWords(int count) {
        return name -> {
            int found = 0;
            for (int at = name.length() - 1; at > 0; at--) {
                found += beginsWord(name, at) ? 1 : 0;
                if (found == count) {
                    return name.substring(at);
                }
            }
            return name;
        };
    }

    private static String lastNumber(String name) {
        int start = name.length();
        while (start > 0 && Character.isDigit(name.charAt(start - 1))) {
            start--;
        }
        return start == name.length() ? name : name.substring(start);
    }
}
