package org.clusterarium.test.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterarium.app.cli.ClusterariumCommand;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Commands in documents can be typed as they stand there, and every command is explained to users. */
class DocumentedCommandsTest {
    private static final Path ROOT = Repository.root();
    private static final Pattern PROGRAM = Pattern.compile("(?:^|.*[\\s/(])clusterarium (.+)");
    private static final Pattern MAVEN_OPTION = Pattern.compile("-(P|pl |Dtest=)'?([\\w.,*-]+)");

    private static final CommandLine COMMANDS =
            ClusterariumCommand.commandLine(new Environment(new Properties(), Map.of(), InputStream.nullInputStream()));

    @Test
    void commandsOfTheProgramExistWithTheirOptions() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Path file : Repository.files(ROOT, ".md")) {
            for (String code : Markdown.read(file).code()) {
                Matcher typed = PROGRAM.matcher(code);
                if (typed.matches()) {
                    wrong.addAll(unknownWords(file, typed.group(1)));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    /** cmd passes single quotes on to the program. */
    @Test
    void commandsHaveNoSingleQuotes() throws IOException {
        for (Path file : Repository.files(ROOT, ".md")) {
            assertThat(Markdown.read(file).code())
                    .filteredOn(code -> PROGRAM.matcher(code).matches() || code.startsWith("mvn "))
                    .as(file.toString())
                    .noneMatch(code -> code.matches(".*[ =]'.*"));
        }
    }

    @Test
    void aWrongOptionIsFound() {
        assertThat(unknownWords(Path.of("a.md"), "cluster check --depp 10.0.0.1:6379"))
                .containsExactly("a.md: clusterarium cluster check --depp");
        assertThat(unknownWords(Path.of("a.md"), "cluster chekc")).containsExactly("a.md: clusterarium cluster chekc");
        assertThat(unknownWords(Path.of("a.md"), "cluster check --deep 10.0.0.1:6379"))
                .isEmpty();
    }

    private static List<String> unknownWords(Path file, String typed) {
        List<String> wrong = new ArrayList<>();
        CommandLine command = COMMANDS;
        // words after -- belong to another program
        for (String word : typed.replaceFirst(" -- .*", "").split("[\\s)]+")) {
            CommandSpec spec = command.getCommandSpec();
            String name = word.replaceFirst("=.*", "");
            CommandLine inner = command.getSubcommands().get(word);
            boolean isUnknown = name.startsWith("-")
                    ? spec.findOption(name) == null
                    : inner == null && !command.getSubcommands().isEmpty() && word.matches("[a-z-]+");
            if (isUnknown) {
                wrong.add(file + ": " + spec.qualifiedName() + " " + word);
                return wrong;
            }
            command = inner == null ? command : inner;
        }
        return wrong;
    }

    @Test
    void everyCommandIsExplained() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/commands.md"));
        for (CommandLine group : COMMANDS.getSubcommands().values()) {
            assertThat(group.getSubcommands().values().stream()
                            .map(CommandLine::getCommandName)
                            .filter(name -> !page.contains("`" + name + "`")
                                    && !page.contains(group.getCommandName() + " " + name)))
                    .as(group.getCommandName())
                    .isEmpty();
        }
    }

    @Test
    void profilesModulesAndTestsOfMavenExist() throws IOException {
        String pom = Files.readString(ROOT.resolve("pom.xml"))
                + Files.readString(ROOT.resolve(".mvn/others/pom.xml")).replace("../../", "");
        String tests = Repository.files(ROOT, "Test.java", "Benchmark.java").stream()
                .map(file -> file.getFileName().toString())
                .collect(Collectors.joining(" "));
        for (Path file : Repository.files(ROOT, ".md")) {
            for (String code : Markdown.read(file).code()) {
                Matcher option = MAVEN_OPTION.matcher(code.startsWith("mvn ") ? code : "");
                while (option.find()) {
                    String value = option.group(2);
                    assertThat(
                                    switch (option.group(1)) {
                                        case "P" -> pom.contains("<id>" + value + "</id>");
                                        case "pl " ->
                                            Arrays.stream(value.split(","))
                                                    .allMatch(
                                                            module -> pom.contains("<module>" + module + "</module>"));
                                        default -> value.contains("*") || tests.contains(value + ".java");
                                    })
                            .as(file + ": " + code)
                            .isTrue();
                }
            }
        }
    }
}
