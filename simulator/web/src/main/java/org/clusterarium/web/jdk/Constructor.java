package org.clusterarium.web.jdk;

import java.lang.reflect.InvocationTargetException;
import java.util.function.Function;

/** Stand-in for a reflective constructor: creates a record from its components. */
public final class Constructor {
    private final Function<Object[], Object> make;

    Constructor(Function<Object[], Object> make) {
        this.make = make;
    }

    public Object newInstance(Object... components) throws InvocationTargetException {
        try {
            return make.apply(components);
        } catch (RuntimeException refused) {
            throw new InvocationTargetException(refused);
        }
    }
}
