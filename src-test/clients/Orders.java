import java.util.List;
import java.util.function.Consumer;

/** What all Java clients do: they write one key after the other, and go on after an error. */
final class Orders {
    static final List<String> NODES = List.of(System.getenv("REDIS_NODES").split(","));
    /** Null in a cluster. */
    static final String MASTER = System.getenv("REDIS_MASTER");

    static final boolean TUNED = "tuned".equals(System.getenv("SETTINGS"));

    private Orders() {}

    static void write(Consumer<String> set) throws InterruptedException {
        for (long n = 0; ; n++) {
            try {
                set.accept("order:" + n);
            } catch (RuntimeException e) {
                System.out.println(e);
            }
            Thread.sleep(40);
        }
    }
}
