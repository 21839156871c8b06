package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeedTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"redis://ann:hunter,two@h", "redis://ann:hunter two/2@h", "redis://ann:123;hunter@h:7000"})
    void aPasswordWithASeparatorIsRefusedWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> SeedText.parse(text))
                .hasMessageContaining("%2C")
                .message()
                .doesNotContain("hunter");
        assertThat(SeedText.parse("redis://ann:a%2Cb@h:1, other:2 redis://ann:a%2Cb@h:3")
                        .seeds())
                .hasSize(3);
    }

    @Test
    void addressesComeInEveryFormThatPeopleWrite() {
        assertThat(SeedText.parse("10.0.0.1:7000, redis2; [::1]:7001\nfe80::1 10.0.0.1:7000")
                        .seeds())
                .extracting(NodeAddress::hostAndPort)
                .containsExactly("10.0.0.1:7000", "redis2:6379", "[::1]:7001", "[fe80::1]:6379");
    }

    @ParameterizedTest
    @CsvSource({
        "[::1]:7000, ::1, 7000",
        "::1:7000, ::1, 7000",
        "::1, ::1, 6379",
        "[::1], ::1, 6379",
        "redis://[::1]:7000, ::1, 7000",
        "2001:db8::2:5:7000, 2001:db8::2:5, 7000",
        "1:2:3:4:5:6:7:8, 1:2:3:4:5:6:7:8, 6379",
        "1:2:3:4:5:6:7:8:7000, 1:2:3:4:5:6:7:8, 7000",
        "fe80::1%eth0:7000, fe80::1%eth0, 7000",
        "2001:db8::, 2001:db8::, 6379"
    })
    void addressesOfIpv6NeedNoBrackets(String text, String host, int port) {
        assertThat(SeedText.parse(text).seeds()).containsExactly(new NodeAddress(host, port, 0));
        // what is shown can be typed again
        assertThat(SeedText.parse(new NodeAddress(host, port, 0).hostAndPort()).seeds())
                .containsExactly(new NodeAddress(host, port, 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1:7000@17000 db:7001@17001",
                "10.0.0.1:7000@17000,db:7001@17001,",
                "10.0.0.1:7000@17000,node-1.example db:7001@17001,,tls-port=0,shard-id=ab",
                "10.0.0.1：7000，db：7001",
                "１０。０。０。１：７０００＠17000；db:7001",
                "10.0.0.1:7000\u3000db:7001\u00a0",
                "redis：／／10.0.0.1：7000、redis://ann@db：7001"
            })
    void pastedAddressesAreRead(String text) {
        assertThat(SeedText.parse(text).seeds())
                .extracting(NodeAddress::hostAndPort)
                .containsExactly("10.0.0.1:7000", "db:7001");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://:a，b：1@2@db：7000", "db：7000，password=a，b：1@2"})
    void aPasswordKeepsItsPunctuation(String text) {
        assertThat(SeedText.parse(text).password()).contains("a，b：1@2");
        assertThat(SeedText.parse(text).seeds()).containsExactly(new NodeAddress("db", 7000, 0));
    }

    @Test
    void aUriNamesUserPasswordAndEncryption() {
        SeedText.Parsed parsed = SeedText.parse("rediss://ann:p%40ss%2Fword@db.example:6380/3?timeout=1");
        assertThat(parsed.seeds()).containsExactly(new NodeAddress("db.example", 6380, 0));
        assertThat(parsed.user()).isEqualTo("ann");
        assertThat(parsed.password()).contains("p@ss/word");
        assertThat(parsed.encrypted()).isTrue();
        assertThat(parsed).asString().doesNotContain("p@ss");
        assertThat(SeedText.parse("redis://:only@h").password()).contains("only");
        assertThat(SeedText.parse("redis://h").password()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"h:0", "h:65536", "h:port", ":7000", "http://h", "redis://", "h 7000", "h;7000"})
    void textThatIsNoAddressIsNamed(String text) {
        assertThatThrownBy(() -> SeedText.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aPasswordNeverAppearsInAnError() {
        assertThatThrownBy(() -> SeedText.parse("redis://u:hunter2@h:port"))
                .message()
                .doesNotContain("hunter2");
        assertThatThrownBy(() -> SeedText.parse("http://u:hunter2@h")).message().doesNotContain("hunter2");
    }

    @Test
    void theSchemesOfValkeyWorkAsThoseOfRedis() {
        assertThat(SeedText.parse("valkey://ann@db.example:6380"))
                .isEqualTo(SeedText.parse("redis://ann@db.example:6380"));
        assertThat(SeedText.parse("VALKEYS://db.example").encrypted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis://db:7000?password=se%2Bcret",
                "redis://db:7000/2?timeout=1&Password=se+cret&db=1",
                "db:7000,password=se+cret"
            })
    void aPasswordIsAlsoFoundAmongOptions(String text) {
        SeedText.Parsed parsed = SeedText.parse(text);
        assertThat(parsed.password()).contains("se+cret");
        assertThat(parsed.seeds()).containsExactly(new NodeAddress("db", 7000, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret@db:7000", "ann:secret@db", "db:7000,auth=secret", "db:7000?auth=secret"})
    void anErrorQuotesNothingThatMayBeAPassword(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SeedText.parse(text))
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "redis://:a@db:7000, true",
        "redis://ann:a/b@db, true",
        "db:7000?password=a, true",
        "redis://ann@db:7000, false",
        "db:7000@17000, false"
    })
    void aPasswordIsNoticedInTheNameOfANode(String text, boolean hasOne) {
        assertThat(SeedText.hasPassword(text)).isEqualTo(hasOne);
    }
}
