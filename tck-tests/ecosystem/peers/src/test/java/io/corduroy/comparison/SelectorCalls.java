package io.corduroy.comparison;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Generates selectors. Each browses the same three messages, so the broker parses and evaluates it. */
final class SelectorCalls {
    private static final String QUEUE = "selected";
    private static final int RANDOM_COUNT = 300;

    private static final List<String> NUMBERS = List.of("byte", "int", "long", "float", "double", "2", "2.5");
    private static final List<String> STRINGS = List.of("text", "'2'");
    private static final List<String> BOOLEANS = List.of("flag", "TRUE");
    private static final List<String> NULLS = List.of("unset", "NULL");
    private static final List<String> RELATIONS = List.of("=", "<>", "<", "<=", ">", ">=");
    private static final List<String> PREDICATES = List.of(
            "IS NULL",
            "IS NOT NULL",
            "BETWEEN 1 AND 3",
            "NOT BETWEEN 1 AND 3",
            "BETWEEN 'a' AND 'b'",
            "IN ('2', 'a')",
            "NOT IN ('2', 'a')",
            "IN (2, 3)",
            "LIKE '2%'",
            "NOT LIKE '2%'");
    private static final List<String> LITERALS = List.of(
            "2L",
            "02",
            "08",
            "0x2",
            "0x2L",
            "0b10",
            "0_2",
            "2.",
            ".2e1",
            "2E0",
            "2f",
            "2.0d",
            "+2",
            "- -2",
            "--2",
            "1e999",
            "2147483648",
            "9223372036854775807",
            "9223372036854775808",
            "-9223372036854775808",
            "\"2\"");
    private static final List<String> PATTERNS = List.of(
            "''",
            "'%'",
            "'_'",
            "'a_b'",
            "'A%'",
            "'a.b'",
            "'[a]%'",
            "'a!_b' ESCAPE '!'",
            "'a\\_b' ESCAPE '\\'",
            "'a\\_b'",
            "'!a%' ESCAPE '!'",
            "'a!' ESCAPE '!'",
            "'a' ESCAPE ''",
            "'a' ESCAPE '!!'",
            "text");
    private static final List<String> HEADERS = List.of(
            "JMSPriority = 4",
            "JMSDeliveryMode = 'PERSISTENT'",
            "JMSDeliveryMode = 2",
            "JMSTimestamp > 0",
            "JMSExpiration = 0",
            "JMSMessageID LIKE 'ID:%'",
            "JMSType = 'a'",
            "JMSType IS NULL",
            "JMSCorrelationID = 'a'",
            "JMSCorrelationID IS NULL",
            "JMSXGroupID = '7'",
            "JMSXGroupID = 7",
            "JMSXGroupID IS NULL",
            "JMSXGroupSeq = 0",
            "JMSXGroupSeq = 1",
            "JMSXGroupSeq IS NULL",
            "JMSXDeliveryCount = 1",
            "JMSXUserID IS NULL",
            "JMSXAppID = 'a'",
            "JMSRedelivered = FALSE",
            "JMSDestination IS NULL",
            "JMSReplyTo IS NULL",
            "JMSDeliveryTime > 0",
            "JMSOther = 'a'",
            "JMS_Other IS NULL");
    private static final List<String> SYNTAX = List.of(
            " ",
            "()",
            "int != 2",
            "int == 2",
            "int = 2;",
            "int = 2 AND",
            "int = 2 && flag",
            "int = 2 -- note",
            "int = 2 -- note\n",
            "int = -- note\n 2",
            "int = 2 /* note */",
            "int\t=\r\n2",
            "int = 2and flag",
            "int between 1 and 3",
            "INT = 2",
            "\"int\" = 2",
            "a.b = 2",
            "a-b = 2",
            "$a IS NULL",
            "é IS NULL",
            "text = 'it''s'",
            "text = 'a",
            "text IN ()",
            "NOT NOT flag",
            "NOT int = 2",
            "NOT text LIKE 'a%'",
            "NOT unset IS NULL",
            "int = 2 = TRUE",
            "(int = 2) = flag",
            "1 < int < 3",
            "int + 1 IS NULL",
            "(text) LIKE 'a%'",
            "text + 'b' = 'ab'",
            "UPPER(text) = 'A'");
    private static final List<String> EXTENSIONS = List.of(
            "text + '-' + int = 'a-5'",
            "'' + long + flag = '2true'",
            "'' + double = '5.25'",
            "'' + float = '1.0'",
            "'n' + (int + 1) = 'n3'",
            "'n' + int * 2 = 'n4'",
            "text + text = 'aa'",
            "text + text + '' = 'aa'",
            "(text + text) + '' = 'aa'",
            "'' + (text + text) = 'aa'",
            "text + 'b' LIKE 'a%'",
            "text + 'b' IN ('ab')",
            "'a' + unset IS NULL",
            "'a' + '_b' = text",
            "int + 1 LIKE '3'",
            "int > 2 = flag",
            "int = 2 <> TRUE = FALSE",
            "text LIKE 'a%' = TRUE",
            "unset IS NULL = flag",
            "flag = int > 2",
            "int = 2 IS NULL",
            "int BETWEEN 1AND 3or flag",
            "int = 2Lor int = 5.and TRUE",
            "int = 3 -- 2",
            "int < 1e999",
            "int > 1e-999",
            "int < 9223372036854775808",
            "text LIKE 'a_b' ESCAPE 'b'",
            "text LIKE 'a_' ESCAPE '_'",
            "flag OR NULL",
            "JMSReplyTo IS NOT NULL",
            "JMSReplyTo = 'queue://replies'",
            "JMSReplyTo = 'topic://replies'",
            "JMSDeliveryTime IS NULL");

    private final Map<String, Call> calls = new LinkedHashMap<>();
    private final Random random = new Random(1);

    private SelectorCalls() {}

    /** Sends the messages, whose bodies are their numbers. */
    static void fill(Session session) throws JMSException {
        MessageProducer producer = session.createProducer(session.createQueue(QUEUE));
        for (int i = 0; i < 3; i++) {
            Message message = session.createTextMessage(String.valueOf(i + 1));
            int value = List.of(2, 5, -3).get(i);
            message.setByteProperty("byte", (byte) value);
            message.setIntProperty("int", value);
            message.setLongProperty("long", value * (i + 1L));
            message.setFloatProperty("float", value / 2f);
            message.setDoubleProperty("double", value + i / 4.0);
            message.setStringProperty("text", List.of("2", "a", "a_b").get(i));
            message.setBooleanProperty("flag", i == 0);
            if (i == 0) {
                message.setJMSType("a");
                message.setJMSReplyTo(session.createQueue("replies"));
                message.setJMSCorrelationID("a");
                message.setStringProperty("JMSXGroupID", "7");
                message.setIntProperty("JMSXGroupSeq", 1);
                message.setStringProperty("JMSXAppID", "a");
                message.setStringProperty("JMSOther", "a");
            } else if (i == 1) {
                message.setJMSCorrelationIDAsBytes(new byte[] {'a'});
                message.setJMSReplyTo(session.createTopic("replies"));
            }
            producer.send(message);
        }
    }

    static List<Call> all() {
        SelectorCalls selectors = new SelectorCalls();
        selectors.operators();
        LITERALS.forEach(literal -> selectors.add("int = " + literal, "literal"));
        PATTERNS.forEach(pattern -> selectors.add("text LIKE " + pattern, "pattern"));
        HEADERS.forEach(selector -> selectors.add(selector, "header"));
        SYNTAX.forEach(selector -> selectors.add(selector, "syntax"));
        EXTENSIONS.forEach(selector -> selectors.add(selector, "extension"));
        for (int i = 0; i < RANDOM_COUNT; i++) {
            selectors.add(selectors.condition(3), "random");
        }
        return List.copyOf(selectors.calls.values());
    }

    /** Each operator on each pair of types. The negation tells false from unknown. */
    private void operators() {
        List<String> operands = Stream.of(NUMBERS, STRINGS, BOOLEANS, NULLS)
                .flatMap(List::stream)
                .toList();
        for (String left : operands) {
            addWithNegation(left, kindOf(left, "flag"));
            PREDICATES.forEach(predicate -> addWithNegation(left + " " + predicate, kindOf(left, left)));
            for (String right : operands) {
                for (String relation : List.of("=", "<>", "<")) {
                    addWithNegation(left + " " + relation + " " + right, kindOf(left, right));
                }
            }
            for (String right : NUMBERS.contains(left) ? List.of("int", "2", "2.5", "0") : List.of("2")) {
                for (String operator : List.of("+", "-", "*", "/", "%")) {
                    String result = operator.equals("%") ? " = 1" : " > 2";
                    add(left + " " + operator + " " + right + result, kindOf(left, "2"));
                }
            }
        }
    }

    private static String kindOf(String left, String right) {
        List<String> both = List.of(left, right);
        if (both.contains("NULL")) {
            return "NULL";
        } else if (both.contains("unset")) {
            return "unset";
        } else if (NUMBERS.containsAll(both)) {
            return "numbers";
        } else if (STRINGS.containsAll(both)) {
            return "strings";
        }
        return BOOLEANS.containsAll(both) ? "booleans" : "unlike types";
    }

    /** A well-typed condition. */
    private String condition(int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 9)) {
            case 0 -> number(2) + " " + oneOf(RELATIONS) + " " + number(2);
            case 1 -> number(1) + oneOf(List.of(" ", " NOT ")) + "BETWEEN " + number(1) + " AND " + number(1);
            case 2 -> "text " + oneOf(List.of("= 'a'", "<> 'a'", "LIKE 'a%'", "NOT LIKE '_'", "IN ('2', 'a')"));
            case 3 -> oneOf(List.of("flag", "flag = FALSE", "unset IS NULL", "unset > 2", "TRUE"));
            case 4 -> "NOT (" + condition(depth - 1) + ")";
            case 5, 6 -> condition(depth - 1) + " AND " + condition(depth - 1);
            default -> "(" + condition(depth - 1) + " OR " + condition(depth - 1) + ")";
        };
    }

    private String number(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 0 -> oneOf(List.of("int", "long", "double", "2", "2.5"));
            case 1 -> "-(" + number(depth - 1) + ")";
            case 2 -> number(depth - 1) + oneOf(List.of(" % 2", " % 3", " / 2.0"));
            default -> number(depth - 1) + oneOf(List.of(" + ", " - ", " * ")) + number(depth - 1);
        };
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void addWithNegation(String selector, String kind) {
        add(selector, kind);
        add("NOT (" + selector + ")", kind);
    }

    private void add(String selector, String kind) {
        String shown = selector.isBlank()
                ? "(blank)"
                : selector.replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t");
        calls.put(selector, new Call("selector " + shown + " [" + kind + "]", false, f -> {
            Session session = f.provider.session;
            Set<String> selected = new TreeSet<>();
            Enumeration<?> messages = f.closing(session.createBrowser(session.createQueue(QUEUE), selector))
                    .getEnumeration();
            return f.unlessBlocked(() -> {
                while (messages.hasMoreElements()) {
                    selected.add(((TextMessage) messages.nextElement()).getText());
                }
                return "selects " + (selected.isEmpty() ? "none" : String.join(" ", selected));
            });
        }));
    }
}
