package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The first release promised all of its public types, also those that are internal today. This quick check needs no git history;
 * {@code PublicApiTest} compares the releases in full.
 */
class FirstReleaseTest {
    private static final Path SIGNATURES = Path.of("src/test/resources/first-release.txt");

    @Test
    void itsPublicTypesAndMembersRemain() throws IOException {
        List<String> lines = Files.readAllLines(SIGNATURES);

        assertThat(lines).contains("io.corduroy.client.CorduroyConnectionFactory");
        assertThat(missingOf(lines)).as("promised in " + SIGNATURES).isEmpty();
    }

    @Test
    void aChangedOrHiddenSignatureCountsAsMissing() {
        List<String> lines = List.of(
                "java.lang.StringBuilder",
                " length()I",
                " length()J",
                " static length()I",
                " <init>()V",
                " count:I",
                "io.corduroy.Gone");

        assertThat(missingOf(lines))
                .containsExactly(
                        "java.lang.StringBuilder length()J",
                        "java.lang.StringBuilder static length()I",
                        "java.lang.StringBuilder count:I",
                        "io.corduroy.Gone");
    }

    /** A line names a type, or after a space one of its members. */
    private static List<String> missingOf(List<String> lines) {
        List<String> missing = new ArrayList<>();
        String type = "";
        Set<String> members = Set.of();
        for (String line : lines) {
            if (line.startsWith(" ")) {
                if (!members.contains(line.substring(1))) {
                    missing.add(type + line);
                }
            } else if (!line.startsWith("#")) {
                type = line;
                try {
                    Class<?> found = Class.forName(type, false, FirstReleaseTest.class.getClassLoader());
                    members = membersOf(found);
                    if (!isVisible(found.getModifiers())) {
                        missing.add(type);
                    }
                } catch (ClassNotFoundException e) {
                    members = Set.of();
                    missing.add(type);
                }
            }
        }
        return missing;
    }

    private static Set<String> membersOf(Class<?> type) {
        Set<String> members = new HashSet<>();
        Stream.<Member[]>of(
                        type.getDeclaredConstructors(),
                        type.getDeclaredMethods(),
                        type.getMethods(),
                        type.getDeclaredFields(),
                        type.getFields())
                .flatMap(Stream::of)
                .filter(member -> isVisible(member.getModifiers()))
                .forEach(member -> members.add(signatureOf(member)));
        return members;
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    /** The JVM's descriptor, without the project's root package. */
    private static String signatureOf(Member member) {
        String signature;
        if (member instanceof Method method) {
            signature = method.getName()
                    + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                            .descriptorString();
        } else if (member instanceof Constructor<?> constructor) {
            signature = "<init>"
                    + MethodType.methodType(void.class, constructor.getParameterTypes())
                            .descriptorString();
        } else {
            signature = member.getName() + ":" + ((Field) member).getType().descriptorString();
        }
        return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + signature.replace("io/corduroy/", "");
    }
}
