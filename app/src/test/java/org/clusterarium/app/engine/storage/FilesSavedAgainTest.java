package org.clusterarium.app.engine.storage;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.io.output.CloseShieldOutputStream;
import org.clusterarium.app.logs.LogFiles;
import org.clusterarium.model.recording.RecordingCodec;
import org.clusterarium.model.serverlog.LogGap;
import org.clusterarium.model.serverlog.LogIncident;
import org.clusterarium.model.serverlog.LogReading;
import org.clusterarium.model.serverlog.LogReport;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.simulator.twin.ScenarioText;
import org.clusterarium.views.lesson.Lesson;
import org.clusterarium.views.lesson.LessonReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each kind of file gives the same result after an editor, a terminal or PowerShell has saved it. */
class FilesSavedAgainTest {
    private static final Path STORED = Path.of("src/test/resources/earlier/6f1bef2b");
    private static final Path LOGS = Path.of("../model/src/test/resources/server-logs");

    @TempDir
    private Path folder;

    enum Saving {
        WINDOWS_LINE_ENDS,
        CARRIAGE_RETURNS,
        TRAILING_SPACES,
        EMPTY_LINES,
        BYTE_ORDER_MARK,
        POWERSHELL,
        BIG_ENDIAN;

        byte[] of(String text) {
            return switch (this) {
                case WINDOWS_LINE_ENDS -> text.replace("\n", "\r\n").getBytes(UTF_8);
                case CARRIAGE_RETURNS -> text.replace('\n', '\r').getBytes(UTF_8);
                case TRAILING_SPACES -> text.replace("\n", " \n").getBytes(UTF_8);
                case EMPTY_LINES -> ("\n" + text + "\n \n").getBytes(UTF_8);
                case BYTE_ORDER_MARK -> marked(text, UTF_8);
                case POWERSHELL -> marked(text.replace("\n", "\r\n"), UTF_16LE);
                case BIG_ENDIAN -> marked(text, UTF_16BE);
            };
        }

        private static byte[] marked(String text, Charset charset) {
            return ("\uFEFF" + text).getBytes(charset);
        }
    }

    @ParameterizedTest
    @EnumSource
    void filesOfTheProgram(Saving saving) throws IOException {
        assertSame(saving, STORED.resolve("move.clusterarium-plan"), PlanStore::load);
        assertSame(saving, presentPlan(), PlanStore::load);
        assertSame(
                saving,
                STORED.resolve("simulation.clusterarium-simulation"),
                file -> ScenarioText.write(ScenarioText.read(TextFiles.read(file, InputLimit.LESSON_SIZE))));
        assertSame(saving, STORED.resolve("failover.clusterarium"), file -> {
            StringBuilder text = new StringBuilder();
            RecordingCodec.write(RecordingStore.load(file), text);
            return text.toString();
        });
    }

    @ParameterizedTest
    @EnumSource
    void filesThatUsersWrite(Saving saving) throws IOException {
        assertSame(
                saving,
                Path.of("../views/src/main/resources/org/clusterarium/views/lesson/a-host-dies_zh_CN.md"),
                file -> {
                    Lesson lesson = LessonReader.read(TextFiles.read(file, InputLimit.LESSON_SIZE));
                    return List.of(
                            lesson.title(),
                            lesson.lab(),
                            lesson.pages().stream()
                                    .map(page -> page.title() + page.blocks().size())
                                    .toList());
                });
        assertSame(
                saving,
                written("settings.json", "{\n\"lastDeployment\": \"商店\"\n}\n"),
                file -> new SettingsFile(file)
                        .load()
                        .settings()
                        .lastDeployment()
                        .orElseThrow());
        assertSame(
                saving,
                written("notifications.json", "{\n\"command\": \"通知\"\n}\n"),
                file -> new ChannelsFile(file).load());
    }

    @ParameterizedTest
    @EnumSource
    void aPasswordIsTheSameOrItsSpaceIsNamed(Saving saving) throws IOException {
        List<String> warnings = new ArrayList<>();

        String password = PasswordFile.read(Files.write(folder.resolve("password"), saving.of("密 码\n")), warnings::add);

        boolean hasSpace = saving == Saving.TRAILING_SPACES;
        assertThat(password).isEqualTo(hasSpace ? "密 码 " : "密 码");
        assertThat(warnings).hasSize(hasSpace ? 1 : 0).allMatch(text -> text.contains("space") && !text.contains("密"));
    }

    @ParameterizedTest
    @EnumSource
    void logsAndClusterNodes(Saving saving) throws IOException {
        for (String deployment : List.of("redis-8.0", "sentinel-redis-8.0")) {
            Path saved = Files.createDirectory(folder.resolve(deployment));
            for (Path log : filesIn(LOGS.resolve(deployment))) {
                Files.write(saved.resolve(log.getFileName()), saving.of(Files.readString(log)));
            }

            assertThat(story(saved)).isEqualTo(story(LOGS.resolve(deployment)));
        }
    }

    @Test
    void logsInAZipFile() throws IOException {
        Path zip = folder.resolve("logs.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip), Charset.forName("GBK"))) {
            out.putNextEntry(new ZipEntry("日志/"));
            out.putNextEntry(new ZipEntry("__MACOSX/._27020.log"));
            for (Path log : filesIn(LOGS.resolve("redis-8.0"))) {
                out.putNextEntry(new ZipEntry("日志/" + log.getFileName() + ".gz"));
                try (OutputStream packed = new GZIPOutputStream(CloseShieldOutputStream.wrap(out))) {
                    packed.write(Saving.POWERSHELL.of(Files.readString(log)));
                }
            }
        }
        assertThat(story(zip)).isEqualTo(story(LOGS.resolve("redis-8.0")));

        Path cut = Files.write(folder.resolve("cut.zip"), Arrays.copyOf(Files.readAllBytes(zip), 500));
        assertThat(LogFiles.read(List.of(cut), ZoneOffset.UTC).complaints())
                .singleElement()
                .isInstanceOf(LogGap.FileUnreadable.class);
    }

    @Test
    void aPlanFromAChatIsTheSame() throws IOException {
        Path plan = presentPlan();
        String text = Files.readString(plan);
        for (UnaryOperator<String> paste : List.<UnaryOperator<String>>of(
                String::strip,
                all -> all.indent(4),
                all -> all.replace("\n ", "\n"),
                all -> all.replace("\n ", "\n\u00a0").replace("\n", "\n\n"),
                all -> all.replaceAll("(?m)^", "> > "),
                all -> "```text\n" + all + "```")) {
            assertThat(PlanStore.load(written("pasted", paste.apply(text)))).isEqualTo(PlanStore.load(plan));
        }
    }

    @Test
    void noBreakSpacesAreSpacesInALogAndAreNamedInAPlan() throws IOException {
        String log = Files.readString(LOGS.resolve("sentinel-redis-8.0/27083.log"));
        List<Object> plain = story(written("log", log));
        assertThat(story(written("log", log.replace(' ', '\u00a0')))).isEqualTo(plain);

        Path plan = written("plan", Files.readString(presentPlan()).replace(' ', '\u00a0'));
        assertThatExceptionOfType(MalformedTextException.class)
                .isThrownBy(() -> PlanStore.load(plan))
                .withMessageContaining("no-break spaces");
    }

    @Test
    void aPlanThatIsCutOffLosesNoStep() throws IOException {
        String text = Files.readString(presentPlan()).strip();
        for (int length = 0; length < text.length(); length += 5) {
            Path cut = written("cut", text.substring(0, length));
            assertThatExceptionOfType(MalformedTextException.class).isThrownBy(() -> PlanStore.load(cut));
        }
    }

    @Test
    void utf16WithoutItsMarkIsNamedAsTheCause() throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "secret\n", UTF_16LE);

        assertThatIOException()
                .isThrownBy(() -> TextFiles.read(file, InputLimit.LESSON_SIZE))
                .withMessageContaining("Save it as UTF-8");
    }

    private void assertSame(Saving saving, Path original, IOFunction<Path, Object> reader) throws IOException {
        Path saved = Files.createDirectories(folder.resolve("saved")).resolve(original.getFileName());
        Files.write(saved, saving.of(Files.readString(original)));

        assertThat(reader.apply(saved)).as("%s", original).isEqualTo(reader.apply(original));
    }

    private Path presentPlan() throws IOException {
        Path file = folder.resolve("present.clusterarium-plan");
        PlanStore.save(PlanStore.load(STORED.resolve("move.clusterarium-plan")), file);
        return file;
    }

    private Path written(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private static List<Object> story(Path logs) {
        LogFiles read = LogFiles.read(List.of(logs), ZoneOffset.UTC);
        assertThat(read.complaints()).isEmpty();
        LogReport report = LogReading.read("logs", read.files());
        return List.of(
                report.servers(),
                report.incidents().stream().map(LogIncident::outcomes).toList(),
                report.recording().events(),
                report.recording().snapshots().getLast().topology().assignedSlots());
    }
}
