package org.clusterarium.installer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class PackageManagersTest {
    private static final String PROJECT = "https://example.org/owner/clusterarium";
    private static final String SUMS =
            """
            %s  clusterarium-0.1.0-linux-amd64.zip
            %s  clusterarium_0.1.0_amd64.deb
            %s  clusterarium-0.1.0-windows-amd64.zip
            %s  clusterarium-0.1.0-macos-aarch64.zip
            %s  clusterarium-0.1.0-macos-x86_64.zip
            """.formatted("a".repeat(64), "b".repeat(64), "c".repeat(64), "d".repeat(64), "e".repeat(64));

    @Test
    void scoopGetsTheArchiveForWindows() {
        assertThat(PackageManagers.of(SUMS, PROJECT, "v0.1.0").scoop())
                .contains(
                        "\"url\": \"" + PROJECT + "/releases/download/v0.1.0/clusterarium-0.1.0-windows-amd64.zip\"",
                        "\"hash\": \"" + "c".repeat(64) + "\"",
                        "\"version\": \"0.1.0\"");
    }

    @Test
    void homebrewGetsACaskForBothKindsOfMac() {
        assertThat(PackageManagers.of(SUMS, PROJECT, "v0.1.0").homebrew())
                .startsWith("cask \"clusterarium\" do")
                .contains("""
                          on_arm do
                            sha256 "%2$s"
                            url "%1$s-macos-aarch64.zip"
                          end
                          on_intel do
                            sha256 "%3$s"
                            url "%1$s-macos-x86_64.zip"
                          end
                        """.formatted(
                        PROJECT + "/releases/download/v0.1.0/clusterarium-0.1.0", "d".repeat(64), "e".repeat(64)))
                .contains("version \"0.1.0\"", "app \"Clusterarium.app\"");
    }

    @Test
    void aMissingArchiveIsNamed() {
        assertThatThrownBy(() -> PackageManagers.of(SUMS.replace("x86_64", "ppc"), PROJECT, "v0.1.0"))
                .hasMessageContaining("macos-x86_64");
    }
}
