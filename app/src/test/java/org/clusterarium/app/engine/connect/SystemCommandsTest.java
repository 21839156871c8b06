package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;

import org.clusterarium.model.text.OperatingSystem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemCommandsTest {
    @ParameterizedTest
    @CsvSource({"use-new.ps1 now, use-new.ps1", "./use-new, ./use-new", "powershell -File use-new.ps1,", "use-new.cmd,"
    })
    void cmdRunsNoScriptOfAnotherShell(String line, String refused) {
        assertThat(SystemCommands.missingScript(OperatingSystem.WINDOWS, line).orElse(null))
                .isEqualTo(refused);
    }
}
