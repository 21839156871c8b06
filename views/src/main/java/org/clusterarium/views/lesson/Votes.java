package org.clusterarium.views.lesson;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterarium.views.lesson.Lesson.Choice;

/** The votes of a class during one lesson. Choices count by identity, because several questions can offer the same answer. */
final class Votes {
    private final Map<Choice, Integer> counts = new IdentityHashMap<>();
    private final Set<Choice> revealed = Collections.newSetFromMap(new IdentityHashMap<>());

    int of(Choice choice) {
        return counts.getOrDefault(choice, 0);
    }

    /** A negative count becomes 0. */
    void set(Choice choice, int count) {
        counts.put(choice, Math.max(0, count));
    }

    void reveal(List<Choice> question) {
        revealed.addAll(question);
    }

    /** Whether the teacher has asked for the right answer. */
    boolean isRevealed(List<Choice> question) {
        return revealed.containsAll(question);
    }

    /** Carries the state of a question over to its translation. */
    void copy(List<Choice> from, List<Choice> to) {
        for (int i = 0; i < to.size(); i++) {
            set(to.get(i), of(from.get(i)));
            if (revealed.contains(from.get(i))) {
                revealed.add(to.get(i));
            }
        }
    }

    void clear() {
        counts.clear();
        revealed.clear();
    }
}
