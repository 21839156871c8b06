package org.clusterarium.web.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PageTemplateTest {
    private static final Path SOURCES = Path.of("src/main/page");

    private static String page(String address) throws IOException {
        return new PageTemplate(SOURCES, address).linked(Files.readString(SOURCES.resolve("page.html")));
    }

    @Test
    void withoutAnAddressThePageNamesTheProductAndLinksNowhere() throws IOException {
        assertThat(page("")).contains(">Clusterarium</a>").doesNotContain("href", "og:image", "ADDRESS");
    }

    @Test
    void anAddressGivesLinksAndAPictureForChats() throws IOException {
        assertThat(page("https://example.org/lab"))
                .contains(
                        "href=\"https://example.org/lab/\"",
                        "https://example.org/lab/lessons/",
                        "https://example.org/lab/preview.png");
        assertThatThrownBy(() -> page("example.org")).hasMessageContaining("page.address");
    }
}
