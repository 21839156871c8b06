package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandPaletteViewModelTest {
    private final List<WindowAction> actions = List.of(
            action("forward", "Step forward", Optional.of("this is the present")),
            action("kill", "Kill host02", Optional.empty()),
            action("pause", "Pause or continue time", Optional.empty()));
    private final CommandPaletteViewModel palette = new CommandPaletteViewModel(
            () -> actions, text -> List.of(action("key", "Show the key " + text, Optional.empty())));

    private static WindowAction action(String id, String name, Optional<String> obstacle) {
        return new WindowAction(id, name, List.of(), obstacle, () -> {});
    }

    @Test
    void openingShowsEverythingAndThePossibleFirst() {
        palette.open();

        assertThat(palette.matches().get()).extracting(WindowAction::id).containsExactly("kill", "pause", "forward");
    }

    @Test
    void everyWordMustOccurInAnyOrderAndCase() {
        palette.open();

        palette.filter().set("HOST kill");
        assertThat(palette.matches().get()).extracting(WindowAction::id).containsExactly("kill", "key");

        palette.filter().set("kill time");
        assertThat(palette.matches().get()).extracting(WindowAction::name).containsExactly("Show the key kill time");
    }

    @Test
    void wordsThatBeginWithTheTextComeBeforeThoseThatOnlyContainIt() {
        CommandPaletteViewModel search = new CommandPaletteViewModel(
                () -> List.of(
                        action("film", "Save what happened as a GIF", Optional.empty()),
                        action("losses", "What if", Optional.empty())),
                text -> List.of());

        search.filter().set("what if");

        assertThat(search.matches().get()).extracting(WindowAction::id).containsExactly("losses", "film");
    }

    @Test
    void aLongerFormFindsItsStemButAKeyDoesNot() {
        palette.filter().set("killing");
        assertThat(palette.matches().get()).extracting(WindowAction::id).containsExactly("kill", "key");
        palette.filter().set("kill:7");
        assertThat(palette.matches().get()).extracting(WindowAction::id).containsExactly("key");
    }

    @Test
    void whatTheTextNamesComesBeforeAnImpossibleAction() {
        palette.filter().set("forward");

        assertThat(palette.matches().get()).extracting(WindowAction::id).containsExactly("key", "forward");
    }

    @Test
    void anImpossibleActionDoesNotRun() {
        assertThat(actions.getFirst().runIfPossible()).isFalse();
        assertThat(actions.getLast().runIfPossible()).isTrue();
    }
}
