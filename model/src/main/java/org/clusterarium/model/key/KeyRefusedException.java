package org.clusterarium.model.key;

import java.util.List;

/** Thrown when an operation on a key is refused or fails. Nothing was changed, except possibly with {@link KeyProblem#NO_ANSWER}. */
public final class KeyRefusedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final KeyProblem problem;
    private final transient List<Object> details;

    /** @param details as documented for each {@link KeyProblem} */
    public KeyRefusedException(KeyProblem problem, Object... details) {
        super(problem + " " + List.of(details));
        this.problem = problem;
        this.details = List.of(details);
    }

    public KeyProblem problem() {
        return problem;
    }

    public List<Object> details() {
        return details;
    }
}
