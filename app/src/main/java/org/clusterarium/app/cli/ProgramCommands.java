package org.clusterarium.app.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.clusterarium.app.cli.base.BaseCommand;
import org.clusterarium.app.launch.ProductVersion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Commands about the program itself. */
final class ProgramCommands {
    private ProgramCommands() {}

    /** {@code help cluster reshard} is {@code cluster reshard --help}. */
    @Command(name = "help", mixinStandardHelpOptions = true, description = "Explains a command.")
    static final class Explanation implements Callable<Integer> {
        @Spec
        @SuppressWarnings("NullAway.Init")
        private CommandSpec spec;

        @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "The command, such as: cluster reshard")
        private List<String> words = List.of();

        @Override
        public Integer call() {
            CommandLine target = spec.root().commandLine();
            for (String word : words) {
                CommandLine inner = target.getSubcommands().get(word);
                if (inner == null) {
                    throw new UnmatchedArgumentException(target, List.of(word));
                }
                target = inner;
            }
            PrintWriter out = spec.commandLine().getOut();
            target.usage(out);
            out.flush();
            return CommandLine.ExitCode.OK;
        }
    }

    @Command(
            name = "version",
            mixinStandardHelpOptions = true,
            description = "Prints the version, and the folders in which the program saves its files.")
    static final class Version extends BaseCommand {
        @Override
        protected int run() {
            ProductVersion.lines().forEach(console::println);
            console.println("Audit log, journals and history: " + environment.stateFolder());
            console.println("Settings: " + environment.settingsFile());
            return 0;
        }
    }

    @Command(
            name = "completion",
            mixinStandardHelpOptions = true,
            description = {
                "Prints the completion script of a shell.",
                "bash and zsh: source <(clusterarium completion bash)",
                "fish: clusterarium completion fish | source"
            })
    static final class Completion implements Callable<Integer> {
        @Spec
        @SuppressWarnings("NullAway.Init")
        private CommandSpec spec;

        @Parameters(paramLabel = "SHELL", description = "One of: bash, zsh, fish.")
        @SuppressWarnings("NullAway.Init")
        private ShellCompletion shell;

        @Override
        public Integer call() {
            PrintWriter out = spec.commandLine().getOut();
            out.print(shell.script(spec.root().commandLine()));
            out.flush();
            return CommandLine.ExitCode.OK;
        }
    }

    /** Writes the man pages and completion scripts that packages install. The build runs this command. */
    @Command(name = "shell-files", hidden = true, description = "Writes man pages and completion scripts to a folder.")
    static final class ShellFiles implements Callable<Integer> {
        @Spec
        @SuppressWarnings("NullAway.Init")
        private CommandSpec spec;

        @Parameters(paramLabel = "FOLDER", description = "Where to write them.")
        @SuppressWarnings("NullAway.Init")
        private Path folder;

        @Override
        public Integer call() throws IOException {
            CommandLine program = spec.root().commandLine().setColorScheme(Help.defaultColorScheme(Ansi.OFF));
            Path pages = Files.createDirectories(folder.resolve("man/man1"));
            writePages(program, pages);
            Path completion = Files.createDirectories(folder.resolve("completion"));
            for (ShellCompletion shell : ShellCompletion.values()) {
                Files.writeString(completion.resolve(shell.fileName()), shell.file(program));
            }
            return CommandLine.ExitCode.OK;
        }

        private static void writePages(CommandLine command, Path folder) throws IOException {
            if (!command.getCommandSpec().usageMessage().hidden()) {
                ManPage page = new ManPage(command, ProductVersion.lines().getFirst());
                Files.writeString(folder.resolve(page.name() + ".1"), page.text());
                for (CommandLine inner : Set.copyOf(command.getSubcommands().values())) {
                    writePages(inner, folder);
                }
            }
        }
    }

    /** Adds these commands. They are left out when the arguments name a command group, to save startup time. */
    static void addTo(CommandLine program) {
        program.addSubcommand(new Explanation())
                .addSubcommand(new Version())
                .addSubcommand(new Completion())
                .addSubcommand(new ShellFiles());
    }
}
