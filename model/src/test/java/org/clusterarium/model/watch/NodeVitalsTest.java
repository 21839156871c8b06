package org.clusterarium.model.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.OptionalLong;
import org.clusterarium.model.parse.InfoReply;
import org.junit.jupiter.api.Test;

class NodeVitalsTest {
    private static NodeVitals vitals(String info) {
        return NodeVitals.of(InfoReply.parse(info.replace("\n", "\r\n")), OptionalLong.of(3));
    }

    @Test
    void figuresComeFromInfo() {
        NodeVitals told = vitals("""
                # Server
                uptime_in_seconds:86400
                # Clients
                connected_clients:12
                # Memory
                mem_fragmentation_ratio:1.43
                # Persistence
                rdb_changes_since_last_save:77
                rdb_last_bgsave_status:err
                aof_enabled:0
                # Stats
                keyspace_hits:3
                keyspace_misses:1
                """);
        assertThat(told.clients()).hasValue(12);
        assertThat(told.uptimeSeconds()).hasValue(86_400);
        assertThat(told.fragmentation()).hasValue(1.43);
        assertThat(told.hitRate().orElseThrow()).isEqualTo(0.75, within(1e-9));
        assertThat(told.unsavedChanges()).hasValue(77);
        assertThat(told.failsToSave()).isTrue();
        assertThat(told.slowCommands()).hasValue(3);
    }

    @Test
    void anAppendOnlyFileHasAllChanges() {
        NodeVitals told = vitals("""
                # Persistence
                rdb_changes_since_last_save:77
                rdb_last_bgsave_status:err
                aof_enabled:1
                aof_last_write_status:ok
                """);
        assertThat(told.unsavedChanges()).hasValue(0);
        assertThat(told.failsToSave()).isFalse();
        assertThat(told.hitRate()).as("nothing was read").isEmpty();
        assertThat(told.clients()).isEmpty();
    }
}
