package org.clusterarium.test.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.clusterarium.test.Repository;
import org.junit.jupiter.api.Test;

/** Chinese texts use the terms of {@code docs/language.md}. */
class ChineseTermsTest {
    /** A replica is 从节点, a copy is 拷贝, and a slot is 哈希槽 or 槽. A Sentinel is 哨兵, which its English name may follow in brackets. */
    private static final Pattern OTHER_TERM = Pattern.compile("副本|从库|主库|槽位|(?<![\\w（])Sentinel(?!\\w)");

    @Test
    void bundlesLessonsAndDocumentsUseTheTermsOfTheTutorials() throws IOException {
        List<Path> files = Repository.files(Repository.root(), "_zh_CN.properties", "_zh_CN.md", ".zh-CN.md");
        assertThat(files).hasSizeGreaterThan(50);

        List<String> wrong = new ArrayList<>();
        for (Path file : files) {
            Files.readAllLines(file).stream()
                    .filter(line -> OTHER_TERM.matcher(withoutKey(line)).find())
                    .forEach(line -> wrong.add(file.getFileName() + ": " + line));
        }
        assertThat(wrong).isEmpty();
    }

    private static String withoutKey(String line) {
        return line.replaceFirst("^[\\w.+-]+ ?=", "");
    }
}
