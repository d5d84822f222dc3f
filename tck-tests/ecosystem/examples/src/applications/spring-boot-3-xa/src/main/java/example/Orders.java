package example;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Sends in JTA transactions of Narayana: only the committed order arrives. */
@SpringBootApplication
public class Orders {

    public static void main(String[] arguments) {
        SpringApplication.run(Orders.class, arguments).close();
    }

    @Bean
    ApplicationRunner placeOrders(JmsTemplate jms, JtaTransactionManager manager) {
        TransactionTemplate transaction = new TransactionTemplate(manager);
        return arguments -> {
            transaction.executeWithoutResult(status -> {
                jms.convertAndSend("orders", "rolled back");
                status.setRollbackOnly();
            });
            transaction.executeWithoutResult(status -> jms.convertAndSend("orders", "committed"));
            System.out.println("received: " + transaction.execute(status -> jms.receiveAndConvert("orders")));
        };
    }
}
