package org.clusterarium.views.shell;

import java.util.Optional;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.words.Messages;

/** What Esc gives up: the selection first, then the staged plan. A presentation ends only when it is pressed again: some remotes send it. */
record EscapeKey(WindowViewModel window) {
    void press() {
        SelectionViewModel selection = window.selection();
        boolean isTold = window.notice().get().equals(Optional.of(howToEnd()));
        window.dismissNotice();
        window.staged().dismissProblem();
        if (!selection.slots().get().isEmpty()) {
            selection.slots().set(SlotSet.EMPTY);
        } else if (selection.node().get().isPresent()
                || selection.host().get().isPresent()
                || selection.slot().get() != SelectionViewModel.NO_SLOT) {
            selection.slot().set(SelectionViewModel.NO_SLOT);
            selection.node().set(Optional.empty());
            selection.host().set(Optional.empty());
        } else if (window.presenting().get() && isTold) {
            window.present();
        } else if (window.presenting().get()) {
            window.tell(howToEnd());
        } else {
            window.staged().clear();
        }
    }

    private Notice howToEnd() {
        return new Notice(
                Notice.Severity.INFO,
                Messages.of(WindowView.class, "Shell", window.language().get()).get("present.end"));
    }
}
