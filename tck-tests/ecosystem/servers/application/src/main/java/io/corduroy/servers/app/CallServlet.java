package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.concurrent.Semaphore;

/**
 * Makes a call that may find the broker gone, and reports the result. It first prints "calling", so that the test can
 * stop the broker; a commit waits for the test's signal.
 */
@WebServlet("/calls")
public class CallServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private static final long TIMEOUT_MS = 120_000;
    private static final Semaphore GO = new Semaphore(0);

    @Resource(name = "jms/corduroy")
    private transient ConnectionFactory connections;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain");
        String end;
        try {
            end = call(request.getParameter("call"), response);
        } catch (Exception e) {
            end = e.getClass().getName();
        }
        response.getWriter().println(end);
    }

    private String call(String what, HttpServletResponse response) throws Exception {
        switch (what) {
            case "build" -> {
                return getServletContext().getInitParameter("build");
            }
            case "go on" -> GO.release();
            case "send" -> send();
            case "receive" -> {
                try (JMSContext context = connections.createContext()) {
                    sayThatItCalls(response);
                    context.createConsumer(context.createQueue("nothing comes")).receive(TIMEOUT_MS);
                }
            }
            case "commit" -> {
                transaction.begin();
                send();
                sayThatItCalls(response);
                GO.acquire();
                transaction.commit();
            }
            default -> throw new IllegalArgumentException(what);
        }
        return "ok";
    }

    private void send() {
        try (JMSContext context = connections.createContext()) {
            context.createProducer().send(context.createQueue("calls"), "hello");
        }
    }

    private static void sayThatItCalls(HttpServletResponse response) throws IOException {
        response.getWriter().println("calling");
        response.flushBuffer();
    }
}
