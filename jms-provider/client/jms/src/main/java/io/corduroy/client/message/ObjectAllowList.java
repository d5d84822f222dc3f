package io.corduroy.client.message;

import java.io.ObjectInputFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The classes that a client deserializes from an ObjectMessage. The sender chooses the classes and deserialization runs
 * their code, so unlisted classes are rejected before they are initialized. Immutable.
 *
 * <p>Patterns are those of {@link ObjectInputFilter.Config#createFilter}: {@code com.acme.Order}, {@code com.acme.*},
 * {@code com.acme.**}, {@code !com.acme.Secret}, {@code java.sql/*}, {@code maxdepth=20}. The first match decides, and the
 * defaults come last. Unlike in the JDK, commas separate patterns too, and a class name includes its nested classes.
 */
public final class ObjectAllowList {
    private static final String IDENTIFIER = "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*";
    private static final String NAME = IDENTIFIER + "(?:\\." + IDENTIFIER + ")*";

    /** The JDK accepts patterns that can never match, such as a wildcard in the middle. */
    private static final Pattern FORMAT = Pattern.compile(
            "max(?:depth|refs|bytes|array)=\\d+|!?(?:" + NAME + "/)?(?:\\*|" + NAME + "(?:\\.\\*{1,2}|\\*)?)");

    private static final List<String> DEFAULT_PATTERNS = List.of(
            "java.lang.*",
            "java.util.*",
            "java.math.*",
            "java.time.*",
            "java.sql.Date",
            "java.sql.Time",
            "java.sql.Timestamp");

    /** Internal classes in the serialized form of Calendar and TimeZone. */
    private static final List<String> CALENDAR_PARTS =
            List.of("sun.util.calendar.ZoneInfo", "sun.util.BuddhistCalendar");

    private static final Pattern PRIMITIVE =
            Pattern.compile("\\[+[ZBSCIJFD]|boolean|byte|short|char|int|long|float|double|void");
    private static final ObjectAllowList DEFAULT = new ObjectAllowList(List.of());

    private final List<String> added;
    private final List<String> jdkPatterns;
    private final ObjectInputFilter filter;

    private ObjectAllowList(List<String> added) {
        this.added = added;
        this.jdkPatterns = Stream.of(added, DEFAULT_PATTERNS, CALENDAR_PARTS, List.of("!*"))
                .flatMap(List::stream)
                .flatMap(ObjectAllowList::withNestedClasses)
                .toList();
        this.filter = ObjectInputFilter.Config.createFilter(String.join(";", jdkPatterns));
    }

    private static Stream<String> withNestedClasses(String pattern) {
        return pattern.endsWith("*") || pattern.contains("=") ? Stream.of(pattern) : Stream.of(pattern, pattern + "$*");
    }

    /**
     * Returns the default list: {@code java.lang}, {@code java.util}, {@code java.math} and {@code java.time} without their
     * subpackages, and the date and time classes of {@code java.sql}.
     */
    public static ObjectAllowList defaults() {
        return DEFAULT;
    }

    /**
     * Returns this list with more patterns.
     *
     * @param patterns separated by commas or semicolons; white space and empty patterns are ignored
     * @throws IllegalArgumentException naming an invalid pattern
     */
    public ObjectAllowList with(String patterns) {
        List<String> more = new ArrayList<>(added);
        for (String part : patterns.split("[,;]", -1)) {
            String pattern = part.strip();
            if (FORMAT.matcher(pattern).matches()) {
                more.add(pattern);
            } else if (!pattern.isEmpty()) {
                throw new IllegalArgumentException("option deserialization has the invalid pattern \"" + pattern
                        + "\", expected com.acme.Order, com.acme.*, com.acme.** or *");
            }
        }
        return more.equals(added) ? this : new ObjectAllowList(List.copyOf(more));
    }

    /**
     * Tests a class name without loading the class, which the JDK's filter cannot do. Patterns with a module do not count.
     *
     * @param className as from {@link Class#getName()}; for an array, its element type decides
     */
    public boolean allows(String className) {
        String name = className.replaceFirst("^\\[+L(.*);$", "$1");
        return PRIMITIVE.matcher(name).matches()
                || jdkPatterns.stream()
                        .filter(pattern -> matches(pattern.replace("!", ""), name))
                        .limit(1)
                        .anyMatch(pattern -> !pattern.startsWith("!"));
    }

    private static boolean matches(String pattern, String name) {
        String prefix = pattern.replace("*", "");
        return pattern.endsWith("*")
                ? name.startsWith(prefix) && (!pattern.endsWith(".*") || name.indexOf('.', prefix.length()) < 0)
                : name.equals(pattern);
    }

    /** The filter that decides during deserialization. */
    ObjectInputFilter filter() {
        return filter;
    }

    /** Returns the patterns in order of precedence, in the form that {@link #with(String)} takes. */
    @Override
    public String toString() {
        return Stream.concat(added.stream(), DEFAULT_PATTERNS.stream()).collect(Collectors.joining(", "));
    }
}
