package org.clusterarium.app.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The shells that have a completion script for commands and options. */
enum ShellCompletion {
    BASH("clusterarium") {
        @Override
        String script(CommandLine program) {
            String begin = "function _complete_" + program.getCommandName() + "() {\n";
            return AutoComplete.bash(program.getCommandName(), program).replace(begin, begin + SKIP_HELP);
        }
    },
    /** Uses the bash script, which also sets up zsh for bash completion. */
    ZSH("_clusterarium") {
        @Override
        String script(CommandLine program) {
            return BASH.script(program);
        }

        /** zsh loads the file at the first completion, and expects it to complete that one too. */
        @Override
        String file(CommandLine program) {
            String name = program.getCommandName();
            return "#compdef " + name + "\n" + script(program) + "\n_bash_complete -o default -F _complete_" + name
                    + "\n";
        }
    },
    FISH("clusterarium.fish") {
        @Override
        String script(CommandLine program) {
            List<String> lines = new ArrayList<>();
            addFish(program, "__fish_use_subcommand", "", lines);
            return String.join("\n", lines) + "\n";
        }
    };

    /** Bash code that skips the word {@code help}, so that commands after it are completed as usual. */
    private static final String SKIP_HELP = """
              if [ "${COMP_WORDS[1]}" = help ] && [ "$COMP_CWORD" -gt 1 ]; then
                COMP_WORDS=("${COMP_WORDS[0]}" "${COMP_WORDS[@]:2}")
                COMP_CWORD=$((COMP_CWORD - 1))
                COMP_LINE="${COMP_LINE/ help/}"
              fi
            """;

    private final String fileName;

    ShellCompletion(String fileName) {
        this.fileName = fileName;
    }

    /** The name by which the shell finds the file. */
    String fileName() {
        return fileName;
    }

    /** Returns the script that a user loads into a running shell. */
    abstract String script(CommandLine program);

    /** Returns the content of the file that the shell loads automatically from its completion folder. */
    String file(CommandLine program) {
        return script(program);
    }

    /**
     * Adds the fish completions of a command and its subcommands.
     *
     * @param offerCondition fish condition under which the options and subcommands of this command are offered
     * @param parentCondition fish condition that this command was typed, used as prefix for its subcommands; empty for the program itself
     */
    private static void addFish(
            CommandLine command, String offerCondition, String parentCondition, List<String> lines) {
        CommandSpec spec = command.getCommandSpec();
        for (OptionSpec option : spec.options()) {
            if (!option.hidden()) {
                lines.add(completeCommand(spec, offerCondition)
                        + names(option)
                        + (option.arity().max() > 0 ? " -r" : "")
                        + description(option.description()));
            }
        }
        command.getSubcommands().forEach((name, one) -> {
            if (one.getCommandSpec().usageMessage().hidden()) {
                return;
            }
            String typedCondition = parentCondition + "__fish_seen_subcommand_from " + name;
            boolean isLeaf = one.getSubcommands().isEmpty();
            String subcommandCondition = isLeaf
                    ? typedCondition
                    : typedCondition + "; and not __fish_seen_subcommand_from "
                            + String.join(" ", one.getSubcommands().keySet());
            lines.add(completeCommand(spec, offerCondition) + " -f -a " + name
                    + description(one.getCommandSpec().usageMessage().description()));
            addFish(one, subcommandCondition, typedCondition + "; and ", lines);
        });
    }

    private static String completeCommand(CommandSpec command, String condition) {
        return "complete -c " + command.root().name() + " -n '" + condition + "'";
    }

    private static String names(OptionSpec option) {
        return Stream.of(option.names())
                .map(name -> name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1))
                .collect(Collectors.joining());
    }

    /** Returns the fish description option, with only the first line of the description. */
    private static String description(String... lines) {
        return lines.length == 0 ? "" : " -d '" + lines[0].replace("%%", "%").replace("'", "\\'") + "'";
    }
}
