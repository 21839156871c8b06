import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Spring Boot takes the addresses from the environment by itself. */
@EnableAutoConfiguration
public class SpringOrders {
    public static void main(String[] arguments) throws InterruptedException {
        SpringApplication application = new SpringApplication(SpringOrders.class);
        if (Orders.TUNED) {
            application.setDefaultProperties(Map.of(
                    "spring.data.redis.timeout", "1s", "spring.data.redis.lettuce.cluster.refresh.period", "1s"));
        }
        StringRedisTemplate redis = application.run().getBean(StringRedisTemplate.class);
        Orders.write(key -> redis.opsForValue().set(key, "paid"));
    }
}
