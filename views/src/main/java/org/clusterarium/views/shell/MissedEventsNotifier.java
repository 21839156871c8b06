package org.clusterarium.views.shell;

import java.util.List;
import org.clusterarium.views.timeline.Mark;
import org.clusterarium.views.timeline.MarkWords;
import org.clusterarium.views.timeline.TimelineView;
import org.clusterarium.views.words.Messages;

/** Shows a notice about the events that the user missed, when the window regains the focus. */
record MissedEventsNotifier(WindowViewModel window) {
    void changed(boolean isFocused) {
        if (!isFocused) {
            window.missed().leave();
            return;
        }
        List<Mark> missed = window.missed().comeBack();
        if (!missed.isEmpty()) {
            MarkWords words = new MarkWords(Messages.of(
                    TimelineView.class,
                    "Timeline",
                    window.appearance().language().get()));
            words.nameNodesAsIn(window.moment().snapshot().get());
            Messages texts = Messages.of(
                    WindowView.class, "Shell", window.appearance().language().get());
            window.showNotice(new Notice(
                    Notice.Severity.WARNING, texts.get("missed", words.full(missed.getFirst()), missed.size() - 1)));
        }
    }
}
