package io.corduroy.tck;

import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.objectweb.jtests.jms.admin.Admin;

/** JORAM's hook for a provider. It has nothing to create: {@link ClassRun} gives each test a new broker and its JNDI names. */
public final class JoramAdmin implements Admin {
    static final String TESTS = "org.objectweb.jtests.jms.conform.";

    @Override
    public String getName() {
        return "Corduroy's harness";
    }

    @Override
    public Context createContext() throws NamingException {
        return new InitialContext();
    }

    @Override
    public void createConnectionFactory(String name) {}

    @Override
    public void createQueueConnectionFactory(String name) {}

    @Override
    public void createTopicConnectionFactory(String name) {}

    @Override
    public void createQueue(String name) {}

    @Override
    public void createTopic(String name) {}

    @Override
    public void deleteConnectionFactory(String name) {}

    @Override
    public void deleteQueueConnectionFactory(String name) {}

    @Override
    public void deleteTopicConnectionFactory(String name) {}

    @Override
    public void deleteQueue(String name) {}

    @Override
    public void deleteTopic(String name) {}

    @Override
    public void startServer() {}

    @Override
    public void start() {}

    @Override
    public void stopServer() {}

    @Override
    public void stop() {}
}
