package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.operation.OperationEvent.Noted;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.ReasonCode;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.NodeId;
import org.junit.jupiter.api.Test;

class RestartCheckTest {
    private static final NodeId FIRST = new NodeId("a".repeat(40));
    private static final NodeId SECOND = new NodeId("b".repeat(40));
    private static final Map<String, String> SETTINGS =
            Map.of("maxmemory", "0", "maxmemory-policy", "noeviction", "save", "3600 1 300 100", "appendonly", "no");

    private final List<Noted> notes = new ArrayList<>(List.of(before(FIRST), before(SECOND)));

    private static Noted before(NodeId node) {
        return new Noted(node, false, "run1", "redis 8.0.6", 2_000, RestartCheck.text(SETTINGS));
    }

    private static Noted now(NodeId node, String version, String name, String value) {
        Map<String, String> settings = new java.util.TreeMap<>(SETTINGS);
        settings.put(name, value);
        return new Noted(node, true, "run2", version, 2_000, RestartCheck.text(settings));
    }

    private List<ReasonCode> found(Noted now, String wanted, boolean startedEmpty) {
        return new RestartCheck(notes, wanted)
                .differences(now, startedEmpty).stream().map(Reason::what).toList();
    }

    @Test
    void aServerThatIsAsBeforeOrHasOnlyANewVersionIsFine() {
        assertThat(found(now(FIRST, "redis 8.0.6", "maxmemory", "0"), "", false))
                .isEmpty();
        assertThat(found(now(FIRST, "redis 8.6.3", "maxmemory", "0"), "", false))
                .isEmpty();
        assertThat(found(now(FIRST, "redis 8.6.3", "maxmemory", "0"), "8.6", false))
                .isEmpty();
    }

    @Test
    void aServerThatWasNotRestartedIsNamed() {
        Noted same = new Noted(FIRST, true, "run1", "redis 8.0.6", 2_000, RestartCheck.text(SETTINGS));
        assertThat(found(same, "", false)).containsExactly(StepObstacle.NOT_RESTARTED);
    }

    @Test
    void theWantedVersionIsThatOfThePlanOrOfTheFirstServerThatCameBackWithAnother() {
        Noted old = now(SECOND, "redis 8.0.6", "maxmemory", "0");
        assertThat(found(old, "8.6", false)).containsExactly(StepObstacle.OTHER_VERSION);
        assertThat(found(now(SECOND, "redis 8.60.1", "maxmemory", "0"), "8.6", false))
                .containsExactly(StepObstacle.OTHER_VERSION);
        notes.add(now(FIRST, "redis 8.6.3", "maxmemory", "0"));
        assertThat(found(old, "", false)).contains(StepObstacle.OTHER_VERSION);
        assertThat(found(now(SECOND, "redis 8.6.3", "maxmemory", "0"), "", false))
                .isEmpty();
    }

    @Test
    void aServerThatCannotReadTheDataOfTheOthersIsNamed() {
        notes.add(now(FIRST, "redis 8.6.3", "maxmemory", "0"));
        assertThat(found(now(SECOND, "redis 7.0.15", "maxmemory", "0"), "", false))
                .containsExactly(PlanObstacle.DATA_TOO_NEW, StepObstacle.OTHER_VERSION);
    }

    @Test
    void anotherSettingIsNamedOnceAndExpectedOfTheNextServerAfterItWasAccepted() {
        Noted changed = now(FIRST, "redis 8.0.6", "maxmemory", "1048576");
        assertThat(new RestartCheck(notes, "").differences(changed, false))
                .containsExactly(Reason.of(
                        StepObstacle.OTHER_SETTINGS,
                        FIRST,
                        List.of(Reason.of(StepObstacle.SETTING_DIFFERS, "maxmemory", "1048576", "0"))));
        notes.add(changed);
        assertThat(found(now(SECOND, "redis 8.0.6", "maxmemory", "1048576"), "", false))
                .isEmpty();
        assertThat(found(now(SECOND, "redis 8.0.6", "maxmemory", "0"), "", false))
                .containsExactly(StepObstacle.OTHER_SETTINGS);
    }

    @Test
    void aServerThatLoadedNothingAlthoughItSavesItsDataIsNamed() {
        assertThat(found(now(FIRST, "redis 8.0.6", "maxmemory", "0"), "", true))
                .containsExactly(StepObstacle.STARTED_EMPTY);
        notes.set(0, new Noted(FIRST, false, "run1", "redis 8.0.6", 2_000, "save=; appendonly=no"));
        assertThat(found(now(FIRST, "redis 8.0.6", "save", ""), "", true))
                .describedAs("it never saves, so its copy came from its master again")
                .isEmpty();
    }

    @Test
    void theLargerDefaultBacklogOfValkeyIsNoDifference() {
        notes.set(0, new Noted(FIRST, false, "run1", "redis 7.0.15", 2_000, "repl-backlog-size=1048576"));
        notes.remove(1);

        assertThat(found(now(FIRST, "valkey 8.1.1", "repl-backlog-size", "10485760"), "", false))
                .isEmpty();
        assertThat(found(now(FIRST, "valkey 8.1.1", "repl-backlog-size", "16384"), "", false))
                .containsExactly(StepObstacle.OTHER_SETTINGS);
        assertThat(found(now(FIRST, "redis 7.0.15", "repl-backlog-size", "10485760"), "", false))
                .containsExactly(StepObstacle.OTHER_SETTINGS);
    }

    @Test
    void theFirstNodeThatReturnsWithAnotherClusterBusIsNamed() {
        Noted valkey = now(FIRST, "valkey 9.1.2", "maxmemory", "0");

        assertThat(new RestartCheck(notes, "").otherBus(valkey))
                .contains(Reason.of(PlanObstacle.OTHER_BUS, "Redis 8.0.6", "Valkey 9.1.2"));
        assertThat(new RestartCheck(notes, "").otherBus(now(FIRST, "redis 8.6.3", "maxmemory", "0")))
                .isEmpty();
        notes.add(valkey);
        assertThat(new RestartCheck(notes, "").otherBus(now(SECOND, "valkey 9.1.2", "maxmemory", "0")))
                .isEmpty();
    }
}
