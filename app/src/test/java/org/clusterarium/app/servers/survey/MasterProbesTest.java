package org.clusterarium.app.servers.survey;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MasterProbesTest {
    private static boolean isPaused(String flags, String command) {
        String clients = "id=3 addr=10.0.0.1:50000 name= flags=N db=0 cmd=client|list user=default\n"
                + "id=4 addr=10.0.0.1:50001 name= flags=" + flags + " db=0 cmd=" + command + " user=default\n";
        return MasterProbes.PAUSED.matcher(clients).find();
    }

    @Test
    void onlyAPauseKeepsAWriteWaiting() {
        assertThat(isPaused("b", "set")).isTrue();
        assertThat(isPaused("N", "set")).isFalse();
        assertThat(isPaused("b", "blpop")).isFalse();
        assertThat(isPaused("b", "xreadgroup")).isFalse();
    }

    /** Redis 8 searches on threads of its own: else each busy cluster with an index would be called an outage. */
    @Test
    void aSearchOfAModuleIsNoPause() {
        assertThat(isPaused("b", "FT.SEARCH")).isFalse();
        assertThat(isPaused("b", "_FT.AGGREGATE")).isFalse();
        assertThat(isPaused("b", "ft.cursor|read")).isFalse();
        assertThat(isPaused("b", "VSIM")).isFalse();
    }
}
