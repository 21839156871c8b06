package org.clusterarium.model.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.clusterarium.model.Sample;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.availability.Service;
import org.clusterarium.model.availability.Shard;
import org.clusterarium.model.availability.Span;
import org.clusterarium.model.availability.Stretch;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.RecordedDeployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordingCodecTest {
    private static final String HEAD = "clusterarium-recording 1\ndeployment lab\nfrom 1\nto 9\n";

    @Test
    void aWrittenRecordingIsReadBack() {
        Seeds.each(500, random -> {
            long seed = random.nextLong();
            Recording recording = Recordings.of(seed);
            String text = write(recording);
            assertThat(read(text)).isEqualTo(recording);
            assertThat(read(text.replace("\n", "\r\n"))).isEqualTo(recording);
        });
    }

    @Test
    void stretchesAreSavedOnceWhileTheyLast() throws IOException {
        List<Stretch> lost = List.of(new Stretch(
                Shard.CLUSTER, SlotSet.ALL, new Service.Refused(Cause.LOST, Optional.of(Sample.M1)), new Span(3, 7)));
        List<Stretch> served = List.of(new Stretch(
                new Shard(2, "shop", List.of(Sample.M1, Sample.R2)), SlotSet.ALL, Service.SERVED, new Span(20, 30)));
        List<DeploymentSnapshot> polls = LongStream.of(10, 20, 30, 40)
                .mapToObj(
                        micros -> Sample.snapshot(micros, Sample.healthy()).withStretches(micros < 30 ? lost : served))
                .toList();

        String text = write(new Recording("lab", 10, 40, polls, List.of(), List.of()));

        assertThat(read(text).snapshots()).isEqualTo(polls);
        assertThat(text).containsOnlyOnce("LOST").containsOnlyOnce("shop");
    }

    @Test
    void messagesOfEarlierRecordingsHaveNoContent() throws IOException {
        String node = Sample.M1.value();
        String text = HEAD + "snapshots 0;events 0;traffic 1; 5 PING " + node + " 0 7 0 2256 EXACT;";

        assertThat(read(text.replace(';', '\n')).traffic()).singleElement().satisfies(message -> {
            assertThat(message.sizeBytes()).isEqualTo(2_256);
            assertThat(message.content()).isEmpty();
        });
    }

    @Test
    void everyKindOfEventIsAmongThoseWritten() {
        assertThat(LongStream.range(0, 60)
                        .mapToObj(Recordings::of)
                        .flatMap(recording -> recording.events().stream())
                        .map(Object::getClass)
                        .distinct())
                .as("the generator above knows every event but bus traffic")
                .hasSize(TraceEvent.class.getPermittedSubclasses().length - 1);
    }

    @Test
    void aDamagedRecordingIsReadOrRefusedButNothingElse() {
        Seeds.each(500, random -> {
            long seed = random.nextLong();
            StringBuilder text = new StringBuilder(write(Recordings.of(seed)));
            for (int i = 0; i < 3; i++) {
                int at = random.nextInt(text.length());
                switch (random.nextInt(3)) {
                    case 0 -> text.setCharAt(at, (char) random.nextInt(200));
                    case 1 -> text.delete(at, Math.min(text.length() - 1, at + random.nextInt(40)));
                    default -> text.insert(at, random.nextLong());
                }
            }
            try {
                assertThat(read(text.toString()).toMicros()).isNotNull();
            } catch (MalformedTextException e) {
                assertThat(e.line()).isPositive();
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    garbage                                | 1 | this is no recording
                    clusterarium-recording 4;              | 1 | a later release of Clusterarium wrote this recording
                    clusterarium-recording 1;deployment a; | 3 | the text is cut off
                    HEADsnapshots 0                        | 5 | the line does not end
                    HEADsnapshots 0;events 1;              | 7 | the text is cut off
                    EVENTcoverage 5 many;                  | 7 | not a number: 'many'
                    EVENTcoverage 5 1 2;                   | 7 | more words than expected
                    EVENTprocess 5 0 RUNNING;              | 7 | node 0 was not introduced
                    EVENTprocess 5 NODE ASLEEP;            | 7 | no such ProcessState: 'ASLEEP'
                    EVENTfault 5 explode;                  | 7 | no such fault: 'explode'
                    EVENTcoverage 5 1;whatever 1;          | 8 | expected 'traffic'
                    EVENTcoverage 5 1;traffic 0;more;      | 9 | something follows after the end
                    EVENTbus 5 NODE;                       | 7 | no such BusMessageType
                    """)
    void anErrorIsReportedWithItsLine(String text, int line, String reason) {
        String recording = text.replace("EVENT", "HEADsnapshots 0;events 1; ")
                .replace("HEAD", HEAD)
                .replace("NODE", Sample.M1.value())
                .replace(";", "\n");
        assertThatExceptionOfType(MalformedTextException.class)
                .isThrownBy(() -> read(recording.contains("\n") ? recording : recording + "\n"))
                .withMessageStartingWith("Recording, line " + line + ": ")
                .withMessageContaining(reason);
    }

    @Test
    void limitsHold() {
        String text = HEAD + "snapshots 0\nevents 2\n process 5 " + Sample.M1 + " RUNNING\n process 5 " + Sample.M2;
        refused(new TextLimits(70, 20, 9), HEAD + "x".repeat(71) + "\n", "longer than 70 characters");
        refused(new TextLimits(70, 20, 1), text + " RUNNING\n", "more than 1 nodes");
        refused(new TextLimits(70, 6, 9), text + " RUNNING\n", "more than 6 lines");
    }

    @Test
    void aPieceOfATimelineIsRecordedWithTheSnapshotInForce() {
        RecordedTimeline timeline = new RecordedTimeline();
        timeline.append(Sample.snapshot(10, Sample.healthy()));
        timeline.append(Sample.snapshot(20, Sample.healthy()));
        timeline.append(Sample.snapshot(30, Sample.failedOver()));
        timeline.append(new TraceEvent.CoverageChanged(24, 1));
        timeline.append(new TraceEvent.CoverageChanged(30, 2));
        timeline.append(new TraceEvent.CoverageChanged(31, 3));
        RecordedDeployment replay = new RecordedDeployment(Recording.of("lab", timeline, 25, 30));
        assertThat(replay.kind()).isEqualTo(DeploymentKind.RECORDING);
        assertThat(replay.nowMicros()).isEqualTo(30);
        assertThat(replay.timeline().snapshotAt(25)).isEqualTo(Sample.snapshot(20, Sample.healthy()));
        assertThat(replay.timeline().events(0, 99)).isEqualTo(List.of(new TraceEvent.CoverageChanged(30, 2)));
        assertThat(replay.lab()).isEmpty();
    }

    private static void refused(TextLimits limits, String text, String reason) {
        assertThatExceptionOfType(MalformedTextException.class)
                .isThrownBy(() -> RecordingCodec.FILE.read(new StringReader(text), limits))
                .withMessageContaining(reason);
    }

    private static String write(Recording recording) throws IOException {
        StringBuilder text = new StringBuilder();
        RecordingCodec.write(recording, text);
        return text.toString();
    }

    private static Recording read(String text) throws IOException {
        return RecordingCodec.read(new StringReader(text));
    }
}
