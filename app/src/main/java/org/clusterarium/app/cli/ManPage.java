package org.clusterarium.app.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The manual page of a command, for {@code man}. picocli's generator writes AsciiDoc, which needs a converter of 60 MB. */
record ManPage(CommandLine command, String version) {
    /** The name of the page, such as {@code clusterarium-cluster-check}. {@code man} expects this form for subcommands. */
    String name() {
        return command.getCommandSpec().qualifiedName("-");
    }

    String text() {
        CommandSpec spec = command.getCommandSpec();
        List<String> description = lines(spec.usageMessage().description());
        List<String> page = new ArrayList<>();
        page.add(".TH \"" + name().toUpperCase(java.util.Locale.ROOT) + "\" 1 \"\" \"" + version + "\"");
        page.add(".SH NAME");
        page.add(escaped(name()) + " \\- " + (description.isEmpty() ? "" : escaped(description.getFirst())));
        page.add(".SH SYNOPSIS");
        page.add(escaped(command.getHelp().synopsis(0).strip()));
        if (description.size() > 1) {
            page.add(".SH DESCRIPTION");
            description.stream()
                    .skip(1)
                    .flatMap(line -> Stream.of(escaped(line), ".br"))
                    .forEach(page::add);
        }
        addOptions(spec, page);
        if (!command.getSubcommands().isEmpty()) {
            page.add(".SH COMMANDS");
            subcommands()
                    .forEach(one -> addEntry(
                            one.getCommandName(),
                            one.getCommandSpec().usageMessage().description(),
                            page));
        }
        page.add(".SH SEE ALSO");
        page.add(seeAlso(spec));
        return String.join("\n", page) + "\n";
    }

    private void addOptions(CommandSpec spec, List<String> page) {
        List<OptionSpec> options =
                spec.options().stream().filter(option -> !option.hidden()).toList();
        if (options.isEmpty() && spec.positionalParameters().isEmpty()) {
            return;
        }
        page.add(".SH OPTIONS");
        spec.positionalParameters().forEach(one -> addEntry(one.paramLabel(), one.description(), page));
        options.forEach(one -> {
            String value = one.arity().max() == 0 ? "" : "=" + one.paramLabel();
            addEntry(String.join(", ", one.names()) + value, one.description(), page);
        });
    }

    private static void addEntry(String term, String[] description, List<String> page) {
        page.add(".TP");
        page.add("\\fB" + escaped(term) + "\\fR");
        page.add(lines(description).stream().map(ManPage::escaped).collect(Collectors.joining("\n")));
    }

    private Stream<CommandLine> subcommands() {
        return command.getSubcommands().values().stream()
                .distinct()
                .filter(one -> !one.getCommandSpec().usageMessage().hidden());
    }

    private String seeAlso(CommandSpec spec) {
        Stream<String> above = Stream.iterate(spec.parent(), parent -> parent != null, CommandSpec::parent)
                .map(parent -> parent.qualifiedName("-"));
        Stream<String> below = subcommands().map(one -> one.getCommandSpec().qualifiedName("-"));
        return Stream.concat(above, below)
                .map(page -> "\\fB" + escaped(page) + "\\fR(1)")
                .collect(Collectors.joining(", "));
    }

    /** Returns the lines of a description without picocli's markup and placeholders. */
    private static List<String> lines(String... description) {
        return Arrays.stream(description)
                .map(line -> Ansi.OFF.string(line.replace("%%", "%")))
                .toList();
    }

    private static String escaped(String text) {
        String plain = text.replace("\\", "\\e").replace("-", "\\-");
        return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
    }
}
