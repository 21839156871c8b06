import java.time.Duration;
import java.util.concurrent.*;
import org.springframework.context.annotation.*;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.session.*;
import org.springframework.session.data.redis.config.annotation.web.http.EnableRedisIndexedHttpSession;
import org.springframework.session.events.AbstractSessionEvent;

/** One session is deleted and one expires. Spring turns on keyspace notifications, and learns of both from them. */
@Configuration(proxyBeanMethods = false)
@EnableRedisIndexedHttpSession
public class SpringSessions {
    private static final BlockingQueue<String> EVENTS = new LinkedBlockingQueue<>();

    @EventListener
    public void happened(AbstractSessionEvent event) {
        EVENTS.add(event.getClass().getSimpleName() + ":" + event.getSession().getAttribute("cart"));
    }

    @SuppressWarnings("unchecked")
    public static void main(String[] arguments) throws Exception {
        var spring = new AnnotationConfigApplicationContext();
        spring.registerBean(
                LettuceConnectionFactory.class,
                () -> new LettuceConnectionFactory("127.0.0.1", Integer.parseInt(arguments[0])));
        spring.register(SpringSessions.class);
        spring.refresh();
        FindByIndexNameSessionRepository<Session> sessions = spring.getBean(FindByIndexNameSessionRepository.class);

        Session session = sessions.createSession();
        session.setAttribute("cart", "lamp");
        session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "alice");
        sessions.save(session);
        String seen = EVENTS.take() + " found="
                + sessions.findByPrincipalName("alice").size();
        sessions.deleteById(session.getId());
        seen += " " + EVENTS.take();

        session = sessions.createSession();
        session.setAttribute("cart", "desk");
        session.setMaxInactiveInterval(Duration.ofSeconds(3));
        sessions.save(session);
        System.out.println(seen + " " + EVENTS.take() + " " + EVENTS.take() + " found="
                + sessions.findByPrincipalName("alice").size());
        System.exit(0);
    }
}
