package org.clusterarium.model.plan;

/** Why an operation must wait for another one, of this program or of another. */
public enum LockObstacle implements ReasonCode {
    UNDER_WAY("Another operation is running. Wait until it ends, or cancel it"),
    STOPPED_ON_ITS_WAY("The previous operation is unfinished. Continue it, or cancel it"),
    OTHER_PROCESS("{1} is running an operation on this cluster ({0}). Wait until it ends"),
    LEFT_UNFINISHED("An earlier operation on this cluster is unfinished ({0}). Resume it, roll it back or leave it");

    private final String sentence;

    LockObstacle(String sentence) {
        this.sentence = sentence;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
