package org.clusterarium.test.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server can invent members. The window, which shows other clusters too, must go on answering its user. */
@Tag("slow")
class CrowdedWindowTest {
    @Test
    void aThousandMembersThatDoNotAnswerDoNotStopTheWindow(@TempDir Path folder) throws IOException {
        CrowdedWindow.visit(
                folder, _ -> {}, window -> assertThat(window.answering()).isEqualTo(1));
    }
}
