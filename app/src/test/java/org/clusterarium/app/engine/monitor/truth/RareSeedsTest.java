package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeds whose coincidence the first seeds of {@link NoFalseStatementTest} lack. A change of {@link ScriptDraw} gives them other scripts. */
@Tag("nightly")
class RareSeedsTest {
    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "334, Sentinels name a master just after its ACL is lifted",
        "486, Sentinels name a replica whose promotion was not seen",
        "493, the observer loses its route long before the master dies",
        "559, one server of a host dies while the other is paused",
        "576, a Sentinel has not yet noticed a return",
        "625, the clock of a Sentinel has jumped",
        "773, a Sentinel names a lost master again",
        "812, all servers return at once",
        "1081, a lost master returns just before the promotion",
        "1194, an ACL is older than the start of the observer",
        "1343, an ACL is lifted while the observer sleeps",
        "1666, a third master prevails over a master and its successor",
        "1788, all Sentinels lose a paused master"
    })
    void theMonitorSaysNothingFalse(long seed, String coincidence) {
        assertThat(NoFalseStatementTest.faultsOf(World.draw(seed)))
                .as(coincidence)
                .isEmpty();
    }
}
