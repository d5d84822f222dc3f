package example;

import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Request/reply over JMS, with a temporary and with a shared reply queue. */
@SpringBootApplication
public class Orders {

    public static void main(String[] arguments) {
        try (var context = SpringApplication.run(Orders.class, arguments)) {
            ProducerTemplate camel = context.getBean(ProducerTemplate.class);
            System.out.println("temporary: " + camel.requestBody("jms:requests", "order 1"));
            System.out.println("shared: " + camel.requestBody("jms:requests?replyTo=replies", "order 2"));
        }
    }

    @Bean
    RouteBuilder confirmations() {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from("jms:requests").transform(simple("confirmed ${body}"));
            }
        };
    }
}
