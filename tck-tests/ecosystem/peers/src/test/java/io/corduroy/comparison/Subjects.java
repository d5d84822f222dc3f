package io.corduroy.comparison;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueConnectionFactory;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XASession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicConnectionFactory;
import jakarta.jms.XATopicSession;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The objects whose methods are called: each interface of the API in each of its states. */
final class Subjects {
    /** The call runs in a message listener of the subject's session. */
    static final String LISTENER = "listener";

    /** The call's effect is read from a message that is sent and received afterwards. */
    static final String SENT = "then sent";

    /** An object in a state, and the methods that are called on it. */
    record Subject(Class<?> type, String state, Predicate<Method> methods, Fixture.Step<Object> create) {}

    private final List<Subject> all = new ArrayList<>();

    private Subjects() {}

    static List<Subject> all() throws JMSException {
        Subjects subjects = new Subjects();
        subjects.connections();
        subjects.sessions();
        subjects.producersAndConsumers();
        subjects.destinations();
        subjects.messages();
        subjects.conversions();
        return subjects.all;
    }

    private void connections() {
        Stream.of(ConnectionFactory.class, QueueConnectionFactory.class, TopicConnectionFactory.class)
                .forEach(type -> add(type, "open", f -> f.provider.factory));
        Stream.of(XAConnectionFactory.class, XAQueueConnectionFactory.class, XATopicConnectionFactory.class)
                .forEach(type -> add(type, "open", f -> f.provider.xaFactory));
        inEachState(Connection.class, Fixture::connection);
        add(Connection.class, "new", "[gs]et.*|st.*|close", f -> f.closing(f.provider.factory.createConnection()));
        openAndClosed(
                QueueConnection.class,
                f -> f.started(((QueueConnectionFactory) f.provider.factory).createQueueConnection()));
        openAndClosed(
                TopicConnection.class,
                f -> f.started(((TopicConnectionFactory) f.provider.factory).createTopicConnection()));
        openAndClosed(XAConnection.class, Subjects::xa);
        openAndClosed(XAQueueConnection.class, Subjects::xaQueues);
        openAndClosed(XATopicConnection.class, Subjects::xaTopics);
        add(ConnectionMetaData.class, "open", f -> f.connection().getMetaData());
        add(
                ConnectionConsumer.class,
                "open",
                f -> f.started(f.provider.factory.createConnection())
                        .createConnectionConsumer(f.queue(), null, Arguments.emptyPool(), 1));
    }

    private static XAConnection xa(Fixture f) throws JMSException {
        return f.started(f.provider.xaFactory.createXAConnection());
    }

    private static XAQueueConnection xaQueues(Fixture f) throws JMSException {
        return f.started(((XAQueueConnectionFactory) f.provider.xaFactory).createXAQueueConnection());
    }

    private static XATopicConnection xaTopics(Fixture f) throws JMSException {
        return f.started(((XATopicConnectionFactory) f.provider.xaFactory).createXATopicConnection());
    }

    private void sessions() {
        inEachState(Session.class, Fixture::session);
        inEachState(JMSContext.class, Fixture::context);
        add(JMSContext.class, "new", "[gs]et.*|st.*|close", f -> f.closing(f.provider.factory.createContext()));
        for (int mode : List.of(Session.SESSION_TRANSACTED, Session.CLIENT_ACKNOWLEDGE, Session.DUPS_OK_ACKNOWLEDGE)) {
            for (Class<?> type : List.of(Session.class, JMSContext.class)) {
                add(type, "mode " + mode, "commit|rollback|recover|acknowledge|getTransacted|get.*Mode", f -> {
                    f.mode = mode;
                    return type == Session.class ? f.session() : f.context();
                });
            }
        }
        openAndClosed(QueueSession.class, Fixture::queueSession);
        openAndClosed(TopicSession.class, Fixture::topicSession);
        add(QueueSession.class, "open", "create.*Topic|createDurableSubscriber|unsubscribe", Fixture::queueSession);
        add(TopicSession.class, "open", "create.*Queue|createBrowser", Fixture::topicSession);
        openAndClosed(XASession.class, f -> xa(f).createXASession());
        openAndClosed(XAQueueSession.class, f -> xaQueues(f).createXAQueueSession());
        openAndClosed(XATopicSession.class, f -> xaTopics(f).createXATopicSession());
        openAndClosed(XAJMSContext.class, f -> f.closing(f.provider.xaFactory.createXAContext()));
    }

    private void producersAndConsumers() {
        inEachState(MessageProducer.class, f -> f.session().createProducer(orders(f)));
        openAndClosed(QueueSender.class, f -> f.queueSession().createSender(orders(f)));
        openAndClosed(TopicPublisher.class, f -> f.topicSession().createPublisher(f.topic()));
        add(MessageProducer.class, "unbound", f -> f.session().createProducer(null));
        add(QueueSender.class, "unbound", f -> f.queueSession().createSender(null));
        add(TopicPublisher.class, "unbound", f -> f.topicSession().createPublisher(null));
        add(MessageProducer.class, SENT, "set.*", f -> f.session().createProducer(f.queue()));
        inEachState(JMSProducer.class, f -> f.context().createProducer());
        add(JMSProducer.class, SENT, "set(?!Async).*", f -> f.context().createProducer());

        inEachState(MessageConsumer.class, f -> f.session().createConsumer(f.filledQueue()));
        inEachState(JMSConsumer.class, f -> f.context().createConsumer(f.filledQueue()));
        add(MessageConsumer.class, "empty", "receive.*", f -> f.session().createConsumer(f.queue()));
        add(JMSConsumer.class, "empty", "receive.*", f -> f.context().createConsumer(f.queue()));
        add(MessageConsumer.class, "with listener", f -> {
            MessageConsumer consumer = f.session().createConsumer(f.queue(), "");
            consumer.setMessageListener(message -> {});
            return consumer;
        });
        openAndClosed(QueueReceiver.class, f -> f.queueSession().createReceiver(f.queue()));
        openAndClosed(TopicSubscriber.class, f -> f.topicSession().createSubscriber(f.topic()));
        inEachState(QueueBrowser.class, f -> f.session().createBrowser(f.filledQueue()));
    }

    private static Queue orders(Fixture f) throws JMSException {
        return f.provider.session.createQueue("orders");
    }

    private void destinations() {
        add(Queue.class, "open", Fixture::queue);
        add(Topic.class, "open", Fixture::topic);
        inEachState(TemporaryQueue.class, f -> f.session().createTemporaryQueue());
        inEachState(TemporaryTopic.class, f -> f.session().createTemporaryTopic());
        add(TemporaryQueue.class, "in use", f -> {
            TemporaryQueue queue = f.session().createTemporaryQueue();
            f.session().createConsumer(queue);
            return queue;
        });
        add(TemporaryQueue.class, "deleted", f -> {
            TemporaryQueue queue = f.session().createTemporaryQueue();
            queue.delete();
            return queue;
        });
    }

    private void messages() {
        for (Class<?> type : List.of(
                Message.class,
                TextMessage.class,
                BytesMessage.class,
                MapMessage.class,
                StreamMessage.class,
                ObjectMessage.class)) {
            Predicate<Method> methods = method ->
                    method.getDeclaringClass() == type || method.getName().contains("Body");
            Predicate<Method> writers = methods.and(named("set.*|write.*"));
            all.add(new Subject(type, "new", methods, f -> empty(f, type)));
            all.add(new Subject(type, SENT, writers, f -> empty(f, type)));
            all.add(new Subject(type, "written", methods.and(writers.negate()), f -> holding(f, type, "7")));
            all.add(new Subject(type, "received", methods, f -> f.provider.echo(holding(f, type, "7"))));
            all.add(new Subject(
                    type, "received empty", methods.and(writers.negate()), f -> f.provider.echo(empty(f, type))));
        }
        for (int mode : List.of(Session.AUTO_ACKNOWLEDGE, Session.CLIENT_ACKNOWLEDGE, Session.SESSION_TRANSACTED)) {
            add(Message.class, "closed, mode " + mode, "acknowledge", f -> {
                f.mode = mode;
                Message message = f.session().createConsumer(f.filledQueue()).receive();
                f.session().close();
                return message;
            });
        }
    }

    /** Each typed getter on a value of each type. */
    private void conversions() throws JMSException {
        List<@Nullable Object> values = new ArrayList<>(Arguments.PROPERTY_VALUES);
        values.addAll(Arrays.asList(null, 'c', new byte[] {7}));
        String getters = "(get|read)(Boolean|Bytes?|Short|Char|Int|Long|Float|Double|String|Object)";
        for (Object value : values) {
            String state = "holding " + Outcomes.describe(value);
            for (Class<?> type : List.of(MapMessage.class, StreamMessage.class)) {
                add(type, state, getters + "|itemExists", f -> f.provider.echo(holding(f, type, value)));
            }
            if (value == null || Arguments.PROPERTY_VALUES.contains(value)) {
                String properties = getters + "Property|propertyExists";
                add(Message.class, state, properties, f -> f.provider.echo(holding(f, Message.class, value)));
                add(
                        JMSProducer.class,
                        state,
                        properties,
                        f -> f.provider.sharedContext.createProducer().setProperty(Arguments.KEY, value));
            }
        }
    }

    private static Message empty(Fixture f, Class<?> type) throws ReflectiveOperationException {
        return (Message)
                Session.class.getMethod("create" + type.getSimpleName()).invoke(f.provider.session);
    }

    private static Message holding(Fixture f, Class<?> type, @Nullable Object value) throws Exception {
        Message message = empty(f, type);
        if (message instanceof TextMessage text) {
            text.setText((String) value);
        } else if (message instanceof BytesMessage bytes) {
            bytes.writeObject(value);
        } else if (message instanceof MapMessage map) {
            map.setObject(Arguments.KEY, value);
        } else if (message instanceof StreamMessage stream) {
            stream.writeObject(value);
        } else if (message instanceof ObjectMessage object) {
            object.setObject((Serializable) value);
        } else {
            message.setObjectProperty(Arguments.KEY, value);
        }
        return message;
    }

    private void inEachState(Class<?> type, Fixture.Step<Object> create) {
        openAndClosed(type, create);
        add(type, LISTENER, create);
        add(type, "stopped", f -> {
            Object subject = create.in(f);
            f.stop();
            return subject;
        });
    }

    private void openAndClosed(Class<?> type, Fixture.Step<Object> create) {
        add(type, "open", create);
        add(type, "closed", f -> {
            Object subject = create.in(f);
            f.closeSubject(subject);
            return subject;
        });
    }

    private void add(Class<?> type, String state, Fixture.Step<Object> create) {
        all.add(new Subject(type, state, method -> method.getDeclaringClass() == type, create));
    }

    private void add(Class<?> type, String state, String methodNames, Fixture.Step<Object> create) {
        all.add(new Subject(type, state, named(methodNames), create));
    }

    private static Predicate<Method> named(String regex) {
        return method -> method.getName().matches(regex);
    }
}
