package org.clusterarium.test.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links, names of classes and measured figures in documents are right. */
class DocumentationTest {
    private static final Pattern DECLARED = Pattern.compile("(?:class|record|interface|enum) +([A-Z]\\w+)");
    /** A name of at least two words, perhaps behind its package. */
    private static final Pattern CLASS = Pattern.compile("(?:[a-z]+[./])*((?:[A-Z][a-z0-9]+){2,})");

    /** A module in the diagram: its folder, then its packages. */
    private static final Pattern MODULE_BOX = Pattern.compile("\\[\"([\\w/-]+)\\n([^\"]*)\"]");

    private static final Pattern FIGURE = Pattern.compile("\\d[\\d,.]* (?:s|ms|µs|MB|GB)\\b");

    @Test
    void linksLeadSomewhere() throws IOException {
        assertThat(brokenLinks(Repository.root())).isEmpty();
    }

    @Test
    void aBrokenLinkIsFound(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("README.md"),
                "# Five things to try!\n[a](README.md) [b](nowhere.md) [c](#five-things-to-try) [d](README.md#six)");

        assertThat(brokenLinks(folder)).containsExactly("README.md: nowhere.md", "README.md: README.md#six");
    }

    @Test
    void everyModuleHasAReadme() {
        assertThat(Repository.MODULES)
                .allMatch(
                        module -> Files.exists(Repository.root().resolve(module).resolve("README.md")));
    }

    @Test
    void theDiagramNamesEveryPackage() throws IOException {
        String architecture = Files.readString(Repository.root().resolve("docs/architecture.md"));
        List<MatchResult> boxes = MODULE_BOX.matcher(architecture).results().toList();
        assertThat(boxes).hasSize(6);
        for (MatchResult box : boxes) {
            Path sources = Repository.root().resolve(box.group(1)).resolve("src/main/java/org/clusterarium");
            assertThat(Repository.files(sources, ".java").stream()
                            .map(sources::relativize)
                            .filter(file -> file.getNameCount() > 2)
                            .map(file -> file.getName(1).toString())
                            .distinct())
                    .as(box.group(1))
                    .isSubsetOf(box.group(2).split("\\W+"));
        }
    }

    /** The names in {@code docs/json.md} have a test of their own. */
    @Test
    void everyNamedClassExists() throws IOException {
        Set<String> classes = new HashSet<>();
        for (Path file : Repository.files(Repository.root(), ".java")) {
            DECLARED.matcher(Files.readString(file)).results().forEach(declared -> classes.add(declared.group(1)));
        }
        for (Path file : Repository.files(Repository.root(), ".md")) {
            if (!file.endsWith("docs/json.md")) {
                assertThat(Markdown.read(file).code().stream()
                                .flatMap(code -> CLASS.matcher(code).results().filter(name -> isAll(name, code)))
                                .map(name -> name.group(1))
                                .filter(name -> !name.startsWith("Xxx")))
                        .as(file.toString())
                        .isSubsetOf(classes);
            }
        }
    }

    private static boolean isAll(MatchResult match, String code) {
        return match.start() == 0 && match.end() == code.length();
    }

    @Test
    void figuresAreThoseOfTheMeasurementThatTheyLinkTo() throws IOException {
        for (Path file : Repository.files(Repository.root(), ".md")) {
            assertThat(unmeasured(file)).as(file.toString()).isEmpty();
        }
    }

    @Test
    void anInventedFigureIsFound(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("benchmarks.md"), "# Moves\n1.3 s\n# Other\n0.2 s");
        Path page = Files.writeString(folder.resolve("a.md"), "| 1.3 s | 0.2 s | [here](benchmarks.md#moves) |");

        assertThat(unmeasured(page)).containsExactly("0.2 s");
    }

    /** Figures in lines that link to a section of the benchmarks, and are not in that section. */
    private static List<String> unmeasured(Path file) throws IOException {
        List<String> wrong = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            for (Markdown.Link link : new Markdown(file, line).links()) {
                if (link.target().endsWith("benchmarks.md") && !link.anchor().isEmpty()) {
                    String measured = Markdown.read(file.resolveSibling(link.target()))
                            .sections()
                            .getOrDefault(link.anchor(), "");
                    FIGURE.matcher(line)
                            .results()
                            .map(MatchResult::group)
                            .filter(figure -> !measured.contains(figure))
                            .forEach(wrong::add);
                }
            }
        }
        return wrong;
    }

    private static List<String> brokenLinks(Path root) throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path file : Repository.files(root, ".md")) {
            for (Markdown.Link link : Markdown.read(file).links()) {
                Path target = link.target().isEmpty() ? file : file.resolveSibling(link.target());
                boolean isElsewhere = link.target().contains(":");
                if (!isElsewhere && !(Files.exists(target) && hasAnchor(target, link.anchor()))) {
                    String anchor = link.anchor().isEmpty() ? "" : "#" + link.anchor();
                    broken.add(root.relativize(file) + ": " + link.target() + anchor);
                }
            }
        }
        return broken;
    }

    private static boolean hasAnchor(Path target, String anchor) throws IOException {
        return anchor.isEmpty() || Markdown.read(target).sections().containsKey(anchor);
    }
}
