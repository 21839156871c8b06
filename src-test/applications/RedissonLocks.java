import java.time.Duration;
import java.util.*;
import java.util.stream.*;
import org.redisson.Redisson;
import org.redisson.api.*;
import org.redisson.config.Config;

/** Four threads count under each kind of lock. Then the watchdog, a semaphore and a rate limiter. */
public class RedissonLocks {
    public static void main(String[] arguments) throws Exception {
        Config config = new Config().setLockWatchdogTimeout(3000);
        config.useSingleServer()
                .setAddress("redis://127.0.0.1:" + arguments[0])
                .setTimeout(30_000)
                .setConnectionMinimumIdleSize(2);
        RedissonClient redis = Redisson.create(config);
        List<Integer> counts = new ArrayList<>();
        for (RLock lock : List.of(
                redis.getLock("plain"),
                redis.getFairLock("fair"),
                redis.getReadWriteLock("both").writeLock())) {
            RBucket<Integer> count = redis.getBucket("count");
            count.set(0);
            List<Thread> threads = Stream.generate(() -> new Thread(() -> count(lock, count)))
                    .limit(4)
                    .toList();
            threads.forEach(Thread::start);
            for (Thread thread : threads) {
                thread.join();
            }
            counts.add(count.get());
        }
        RLock watched = redis.getLock("watched");
        watched.lock();
        Thread.sleep(4000);
        boolean renewed = watched.isHeldByCurrentThread();
        RSemaphore permits = redis.getSemaphore("permits");
        permits.trySetPermits(2);
        RRateLimiter limiter = redis.getRateLimiter("limiter");
        limiter.trySetRate(RateType.OVERALL, 3, Duration.ofMinutes(10));
        System.out.println("counts=" + counts + " renewed=" + renewed
                + " permits="
                + IntStream.range(0, 9).filter(i -> permits.tryAcquire()).count()
                + " allowed="
                + IntStream.range(0, 9).filter(i -> limiter.tryAcquire()).count());
        System.exit(0);
    }

    private static void count(RLock lock, RBucket<Integer> count) {
        for (int i = 0; i < 15; i++) {
            lock.lock();
            lock.lock();
            count.set(count.get() + 1);
            lock.unlock();
            lock.unlock();
        }
    }
}
