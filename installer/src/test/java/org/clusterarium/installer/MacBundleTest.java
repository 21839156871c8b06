package org.clusterarium.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class MacBundleTest {
    @Test
    void theBundleIsChangedThenSignedThenCheckedThenPacked() {
        List<List<String>> commands = new MacBundle(Path.of("Clusterarium.app")).commands("0.1.0", Path.of("a.zip"));

        assertThat(commands)
                .satisfiesExactly(
                        change -> assertThat(change).contains("CFBundleShortVersionString", "0.1.0"),
                        change -> assertThat(change).contains("NSLocalNetworkUsageDescription"),
                        sign -> assertThat(sign).startsWith("codesign").endsWith("--sign", "-", "Clusterarium.app"),
                        check -> assertThat(check).startsWith("codesign", "--verify", "--deep", "--strict"),
                        pack -> assertThat(pack)
                                .startsWith("ditto")
                                .endsWith("--keepParent", "Clusterarium.app", "a.zip"));
    }
}
