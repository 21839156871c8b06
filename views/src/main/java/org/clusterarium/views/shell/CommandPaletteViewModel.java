package org.clusterarium.views.shell;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/** The command palette's model: lists the actions whose name or id contains all typed words, the enabled ones first. */
public final class CommandPaletteViewModel {
    private static final int MIN_STEM = 4;

    private final Supplier<List<WindowAction>> source;
    private final Function<String, List<WindowAction>> actionForText;
    private final StringProperty filter = new SimpleStringProperty("");
    private final ReadOnlyObjectWrapper<List<WindowAction>> matches = new ReadOnlyObjectWrapper<>(List.of());

    /** @param actionForText finds what else the typed text can mean; that is listed after the enabled actions */
    public CommandPaletteViewModel(
            Supplier<List<WindowAction>> source, Function<String, List<WindowAction>> actionForText) {
        this.source = source;
        this.actionForText = actionForText;
        filter.subscribe(value -> update());
    }

    /** The search text. Its words match in any order, ignoring case. */
    public StringProperty filter() {
        return filter;
    }

    public ReadOnlyObjectProperty<List<WindowAction>> matches() {
        return matches.getReadOnlyProperty();
    }

    /** Clears the filter and lists all current actions. */
    public void open() {
        filter.set("");
        update();
    }

    private void update() {
        List<String> words = Arrays.stream(
                        filter.get().strip().toLowerCase(Locale.ROOT).split("\\s+"))
                .filter(word -> !word.isEmpty())
                .toList();
        List<WindowAction> all = source.get();
        boolean triesStems = all.stream().noneMatch(action -> matches(action, words, false));
        matches.set(Stream.concat(
                        all.stream()
                                .filter(action -> matches(action, words, triesStems))
                                // lessons come after the actions that they teach
                                .sorted(Comparator.comparing((WindowAction action) ->
                                                action.id().startsWith("lesson."))
                                        .thenComparing(action -> !beginsWords(action, words))),
                        words.isEmpty()
                                ? Stream.empty()
                                : actionForText.apply(filter.get().strip()).stream())
                // Enter runs the first
                .sorted(Comparator.comparing(action -> action.obstacle().isPresent()))
                .toList());
    }

    /** Whether each typed word begins a word of the name. "if" is also a part of "GIF". */
    private static boolean beginsWords(WindowAction action, List<String> words) {
        String name = " " + action.name().toLowerCase(Locale.ROOT);
        return words.stream().allMatch(word -> name.contains(" " + word));
    }

    /** @param triesStems whether a longer form finds its stem, as "connection" finds "Connect" */
    private static boolean matches(WindowAction action, List<String> words, boolean triesStems) {
        // the id lets English words be found in every language
        String name = (action.name() + " " + action.id()).toLowerCase(Locale.ROOT);
        List<String> stems = Stream.of(name.split("[^a-z]+"))
                .filter(stem -> triesStems && stem.length() >= MIN_STEM)
                .toList();
        return words.stream()
                .allMatch(word ->
                        name.contains(word) || stems.stream().anyMatch(stem -> word.matches(stem + "[a-z]{1,3}")));
    }
}
