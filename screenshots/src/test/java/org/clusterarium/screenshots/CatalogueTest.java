package org.clusterarium.screenshots;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The documents show the catalogue's pictures, curves that benchmarks drew, the mock-ups, and no others, and all of them are there. */
class CatalogueTest {
    private static final Path FOLDER = Path.of("").toAbsolutePath();
    private static final Pattern IMAGE = Pattern.compile("!\\[[^\\]]*\\]\\(([^)\\s]+)\\)|<img [^>]*src=\"([^\"]+)\"");

    @Test
    void everyEntryHasItsFileAndEveryFileItsEntry() throws IOException {
        assertThat(Catalogue.fileNames()).doesNotHaveDuplicates();
        assertThat(picturesIn(FOLDER)).containsExactlyInAnyOrderElementsOf(Catalogue.fileNames());
    }

    @Test
    void everyPictureOfADocumentIsInTheCatalogue() throws IOException {
        assertThat(strangers(FOLDER.getParent(), Catalogue.fileNames())).isEmpty();
    }

    @Test
    void aReadmeOrTheGuideShowsEveryPicture() throws IOException {
        Path root = FOLDER.getParent();
        List<Path> pages = new ArrayList<>(documents(root.resolve("docs/guide")));
        pages.addAll(List.of(root.resolve("README.md"), root.resolve("README.zh-CN.md")));
        List<String> shown = new ArrayList<>();
        for (Path page : pages) {
            IMAGE.matcher(Files.readString(page))
                    .results()
                    .forEach(image -> shown.add(image.group(1).replaceFirst(".*/", "")));
        }
        assertThat(shown).containsAll(Catalogue.fileNames());
    }

    @Test
    void aPictureFromElsewhereIsFound(@TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("app"));
        Files.writeString(
                root.resolve("README.md"), "![x](screenshots/known.png) <img width=\"9\" src=\"docs/x.png\"/>");
        Files.writeString(
                root.resolve("app/README.md"),
                "![x](../screenshots/other.png) ![y](../screenshots/known.png) ![z](drawn.svg) ![z](lost.svg)");
        Files.writeString(root.resolve("app/drawn.svg"), "<svg/>");

        assertThat(strangers(root, List.of("known.png")))
                .containsExactly(
                        "README.md: docs/x.png", "app/README.md: ../screenshots/other.png", "app/README.md: lost.svg");
    }

    private static List<String> picturesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".png") || name.endsWith(".gif"))
                    .toList();
        }
    }

    private static List<String> strangers(Path root, List<String> known) throws IOException {
        List<String> strangers = new ArrayList<>();
        Path pictures = root.resolve("screenshots");
        for (Path document : documents(root)) {
            // examples in code blocks show no picture
            Matcher images = IMAGE.matcher(Files.readString(document).replaceAll("(?ms)^(`{3,}).*?^\\1$", ""));
            while (images.find()) {
                String target = images.group(1) == null ? images.group(2) : images.group(1);
                Path file = document.resolveSibling(target).normalize();
                boolean isDrawn = (target.endsWith(".svg") || file.startsWith(root.resolve("docs/design")))
                        && Files.isRegularFile(file);
                boolean isKnown = pictures.equals(file.getParent())
                        && known.contains(file.getFileName().toString());
                if (!isDrawn && !isKnown) {
                    strangers.add(root.relativize(document) + ": " + target);
                }
            }
        }
        return strangers;
    }

    /** Never enters the output of a build, in which other modules create and delete files meanwhile. */
    private static List<Path> documents(Path root) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(root)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && !entry.endsWith("target")) {
                    found.addAll(documents(entry));
                } else if (entry.toString().endsWith(".md")) {
                    found.add(entry);
                }
            }
        }
        return found;
    }
}
