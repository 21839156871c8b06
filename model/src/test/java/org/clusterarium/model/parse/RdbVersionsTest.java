package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who follows whom, and who takes whose keys, as it was seen on these servers. */
class RdbVersionsTest {
    private static final String OF_VALKEY = "redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:";
    private static final Map<String, RdbVersions> SERVERS = new TreeMap<>(Map.of(
            "R7", of("redis_version:7.0.15\r\n"),
            "R8", of("redis_version:8.0.6\r\n"),
            "V8", of(OF_VALKEY + "8.1.1\r\n"),
            "V9", of(OF_VALKEY + "9.1.2\r\n")));

    private static RdbVersions of(String info) {
        return ReportedVersion.of(InfoReply.parse(info))
                .flatMap(RdbVersions::of)
                .orElseThrow();
    }

    private static List<String> of(String name, BiPredicate<RdbVersions, RdbVersions> test) {
        RdbVersions one = SERVERS.get(name);
        return SERVERS.entrySet().stream()
                .filter(other -> test.test(other.getValue(), one))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Test
    void replicasAreOfTheMastersVersionOrOfOneThatReadsWhatItSends() {
        assertThat(of("R7", RdbVersions::canFollow)).containsExactly("R7", "R8", "V8", "V9");
        assertThat(of("R8", RdbVersions::canFollow)).containsExactly("R8");
        assertThat(of("V8", RdbVersions::canFollow)).containsExactly("R8", "V8", "V9");
        assertThat(of("V9", RdbVersions::canFollow)).containsExactly("R8", "V8", "V9");
    }

    @ParameterizedTest
    @CsvSource({
        "redis 8.0.6, valkey 9.1.2, false",
        "valkey 8.1.1, valkey 9.1.2, false",
        "redis 8.0.6, valkey 8.1.1, true",
        "redis 8.6.3, redis 8.8.0, false",
        "redis 8.8.0, redis 12.0.0, false",
        "redis 12.0.0, redis 12.2.0, false",
        "redis 12.0.0, redis 12.0.5, true",
        "redis 12.0.0, redis 8.8.0, true",
        "redis 12.0.0, valkey 9.1.2, false",
        "redis 12.0.0, valkey 8.1.1, true",
        "valkey 12.0.0, redis 8.0.6, false",
        "valkey 12.0.0, redis 12.0.0, false",
        "redis 4.0.7, redis 6.2.6, false"
    })
    void aReplicaCopiesAllDataOnlyIfThatIsProven(String replica, String master, boolean isProven) {
        assertThat(RdbVersions.canCopy(replica, master)).isEqualTo(isProven);
    }

    @ParameterizedTest
    @CsvSource({"redis 8.10.5, 15", "redis 8.12.2, 17", "valkey 9.2.2, 81"})
    void theNewestReleasesAreInTheTable(String server, int format) {
        assertThat(ReportedVersion.named(server).flatMap(RdbVersions::of).map(RdbVersions::written))
                .contains(format);
    }

    @Test
    void theEndOfADumpNamesTheFormat() {
        // FUNCTION DUMP of Redis 8.8.0 and Valkey 9.1.2
        assertThat(RdbVersions.ofDump(HexFormat.of().parseHex("0e002fc0843f5c4cb6ab")))
                .contains(of("redis_version:8.8.0\r\n"));
        assertThat(RdbVersions.ofDump(HexFormat.of().parseHex("500092b195d1912dc52e")))
                .contains(SERVERS.get("V9"));
        assertThat(RdbVersions.ofDump(new byte[] {'O', 'K'})).isEmpty();
    }

    @Test
    void keysGoFromOldToNewAndNeverBetweenTheNewestOfBothProducts() {
        assertThat(of("R7", RdbVersions::acceptsKeysOf)).containsExactly("R7", "R8", "V8", "V9");
        assertThat(of("R8", RdbVersions::acceptsKeysOf)).containsExactly("R8");
        assertThat(of("V8", RdbVersions::acceptsKeysOf)).containsExactly("R8", "V8", "V9");
        assertThat(of("V9", RdbVersions::acceptsKeysOf)).containsExactly("V9");
    }

    @Test
    void aNewerVersionIsUnknownAndOurNodeReadsMoreThanTheRedisThatItImitates() {
        assertThat(ReportedVersion.of(InfoReply.parse("redis_version:9.2.0\r\n"))
                        .flatMap(RdbVersions::of))
                .isEmpty();
        assertThat(ReportedVersion.of(InfoReply.parse(OF_VALKEY + "10.0.0\r\n")).flatMap(RdbVersions::of))
                .isEmpty();
        RdbVersions ours = of("redis_version:7.0.15\r\nclusterarium_version:0.1.0\r\n");
        assertThat(ours.acceptsKeysOf(SERVERS.get("R8"))).isTrue();
        assertThat(SERVERS.get("R7").acceptsKeysOf(ours)).isTrue();
    }

    @Test
    void versionsAreReadWithAnySuffix() {
        assertThat(ReportedVersion.of(InfoReply.parse(OF_VALKEY + "9.0.0-rc1\r\n")))
                .hasToString("Optional[Valkey 9.0.0]");
        assertThat(ReportedVersion.of(InfoReply.parse("redis_version:255.255.255\r\n")))
                .hasToString("Optional[Redis 255.255.255]");
        assertThat(ReportedVersion.of(InfoReply.parse("redis_version:unstable\r\n")))
                .isEmpty();
        assertThat(ReportedVersion.of(InfoReply.parse("role:master\r\n"))).isEmpty();
    }
}
