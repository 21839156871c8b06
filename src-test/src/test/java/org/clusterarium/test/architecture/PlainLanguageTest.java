package org.clusterarium.test.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Texts are written in plain language. The rules are in {@code docs/language.md}. */
class PlainLanguageTest {
    @Test
    void documentsTextsOfTheWindowAndCommentsArePlain() throws IOException {
        assertThat(problems(".md", ".properties", ".java")).isEmpty();
    }

    @Test
    void aSentenceOverTwoLinesIsOneSentence(@TempDir Path folder) throws IOException {
        String half = "word ".repeat(PlainLanguage.MAX_WORDS / 2 + 1).strip();

        assertThat(problems(folder, "a.md", half + "\n" + half))
                .singleElement()
                .asString()
                .contains("a.md:1: more than");
        assertThat(problems(folder, "a.md", half + ".\n" + half)).isEmpty();
        assertThat(problems(folder, "a.md", "- " + half + "\n- " + half)).isEmpty();
        assertThat(problems(folder, "a.md", "```\n" + half + "\n" + half + "\n```"))
                .isEmpty();
    }

    @Test
    void aHiddenActorIsFound(@TempDir Path folder) throws IOException {
        assertThat(problems(folder, "a.properties", "fine=You can write.\nbad=Nobody can write."))
                .hasSize(1);
        assertThat(problems(folder, "A.java", "// whoever asks\nString whoever;"))
                .hasSize(1);
    }

    private static List<String> problems(Path folder, String name, String text) throws IOException {
        return PlainLanguage.problems(Files.writeString(folder.resolve(name), text));
    }

    /** Of all files with these endings, without tests and Chinese texts. */
    private static List<String> problems(String... endings) throws IOException {
        List<String> problems = new ArrayList<>();
        for (Path file : Repository.files(Repository.root(), endings)) {
            String name = Repository.root().relativize(file).toString().replace('\\', '/');
            if (!name.contains("_zh") && !name.contains("src/test/")) {
                problems.addAll(PlainLanguage.problems(file));
            }
        }
        return problems;
    }
}
