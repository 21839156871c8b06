package org.clusterarium.views.moment;

import java.util.function.UnaryOperator;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.views.words.NodeNames;

/** Turns {@code host:port} into the name that the picture gives that server; an unknown address stays. Any thread may ask. */
public final class ShownNames implements UnaryOperator<String> {
    private volatile DeploymentSnapshot snapshot = DeploymentSnapshot.EMPTY;

    /** Follows the moment for as long as that lives. */
    public ShownNames(MomentViewModel moment) {
        moment.snapshot().subscribe(shown -> snapshot = shown);
    }

    @Override
    public String apply(String address) {
        return NodeNames.of(snapshot).ofHostAndPort(address);
    }
}
