package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;

/** Receives and sends in a transaction that has timed out. Before the time-out its context is "used", "open" or "absent". */
@WebServlet("/timeout")
public class TimeoutServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(name = "jms/corduroy")
    private transient ConnectionFactory connections;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            transaction.setTransactionTimeout(1);
            transaction.begin();
            attempt(() -> work(request.getParameter("context")));
            try {
                transaction.commit();
                response.getWriter().print("committed");
            } catch (RollbackException e) {
                response.getWriter().print("rolled back");
            } finally {
                transaction.setTransactionTimeout(0);
            }
            try (JMSContext context = connections.createContext()) {
                send(context, "after the transaction");
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private void work(String state) {
        if (state.equals("absent")) {
            outlastTransaction();
        }
        try (JMSContext context = connections.createContext()) {
            if (state.equals("used")) {
                receiveAndSend(context);
            }
            if (!state.equals("absent")) {
                outlastTransaction();
            }
            receiveAndSend(context);
        }
    }

    private void receiveAndSend(JMSContext context) {
        attempt(() -> {
            try (JMSConsumer consumer = context.createConsumer(context.createQueue("timeout in"))) {
                consumer.receive(2_000);
            }
        });
        attempt(() -> send(context, "in the transaction"));
    }

    private static void send(JMSContext context, String text) {
        context.createProducer().send(context.createQueue("timeout out"), text);
    }

    /** A server may refuse the work or roll it back later. */
    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (JMSRuntimeException e) {
            log("refused after the time-out: " + e);
        }
    }

    /** Some managers check for time-outs only every few seconds, or only at commit. */
    private void outlastTransaction() {
        try {
            Thread.sleep(3_000);
            for (int i = 0; i < 12 && transaction.getStatus() == Status.STATUS_ACTIVE; i++) {
                Thread.sleep(1_000);
            }
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
