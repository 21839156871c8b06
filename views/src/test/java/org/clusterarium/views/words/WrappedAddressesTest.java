package org.clusterarium.views.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.BreakIterator;
import org.junit.jupiter.api.Test;

class WrappedAddressesTest {
    @Test
    void noLineEndsBetweenAHostAndItsPort() {
        String text = "01:7000 已返回，成为 02:7001 的从节点";
        assertThat(lineEndsAfterColon(text)).as("the platform would").isTrue();
        assertThat(lineEndsAfterColon(WrappedAddresses.unbroken(text))).isFalse();
        assertThat(WrappedAddresses.unbroken("FAIL: 2 masters agree")).isEqualTo("FAIL: 2 masters agree");
    }

    private static boolean lineEndsAfterColon(String text) {
        BreakIterator lines = BreakIterator.getLineInstance();
        lines.setText(text);
        for (int end = lines.next(); end != BreakIterator.DONE; end = lines.next()) {
            if (text.charAt(end - 1) == ':' || text.charAt(end - 1) == '\uFEFF') {
                return true;
            }
        }
        return false;
    }
}
