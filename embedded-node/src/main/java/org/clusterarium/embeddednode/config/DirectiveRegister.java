package org.clusterarium.embeddednode.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Directives by name and alias. */
final class DirectiveRegister {
    private final List<Directive<?>> directives = new ArrayList<>();
    private final Map<String, Directive<?>> byName = new TreeMap<>();

    Directive<Boolean> yesNo(String name, boolean value, String... aliases) {
        return add(new Directive<>(name, value, new DirectiveTypes.YesNo()).alias(aliases));
    }

    Directive<Long> number(String name, long value, long min, long max, String... aliases) {
        return add(new Directive<>(name, value, new DirectiveTypes.Number(min, max)).alias(aliases));
    }

    /** Registers a memory size in bytes. */
    Directive<Long> size(String name, long value, long min, long max) {
        return add(new Directive<>(name, value, new DirectiveTypes.Memory(min, max)));
    }

    Directive<String> text(String name, String value, String... aliases) {
        return add(new Directive<>(name, value, new DirectiveTypes.Text()).alias(aliases));
    }

    /** Registers a directive whose value is one of a few words. */
    Directive<String> word(String name, String value, String... choices) {
        return add(new Directive<>(name, value, new DirectiveTypes.Word(List.of(choices))));
    }

    <T> Directive<T> add(Directive<T> directive) {
        directive.register(directives.size());
        directives.add(directive);
        name(directive.name(), directive);
        directive.aliases().forEach(alias -> name(alias, directive));
        return directive;
    }

    private void name(String name, Directive<?> directive) {
        if (byName.put(name, directive) != null) {
            throw new IllegalStateException("directive " + name + " is defined twice");
        }
    }

    /** The directive of that name or alias, in any case. */
    @Nullable
    Directive<?> find(String name) {
        return byName.get(name.toLowerCase(Locale.ROOT));
    }

    int size() {
        return directives.size();
    }

    /** All directives, in order of definition. */
    List<Directive<?>> list() {
        return Collections.unmodifiableList(directives);
    }

    /** Every name and alias, sorted. */
    Map<String, Directive<?>> names() {
        return Collections.unmodifiableMap(byName);
    }
}
