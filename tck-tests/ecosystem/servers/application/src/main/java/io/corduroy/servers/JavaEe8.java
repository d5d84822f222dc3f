package io.corduroy.servers;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jboss.shrinkwrap.api.Node;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** Rewrites an application for a server of Java EE 8. The tests that drive it keep using {@code jakarta.jms}. */
final class JavaEe8 {

    private JavaEe8() {}

    /** Changes the archive if the profile {@code javax} is active, and returns it. */
    static WebArchive adapt(WebArchive archive) {
        if (!Boolean.getBoolean("server.javax")) {
            return archive;
        }
        for (Node file : List.copyOf(archive.getContent().values())) {
            String path = file.getPath().get();
            if (path.endsWith(".class") || path.endsWith(".xml")) {
                byte[] content = read(file);
                archive.delete(path);
                archive.add(new ByteArrayAsset(path.endsWith(".xml") ? descriptor(content) : type(content)), path);
            }
        }
        return archive;
    }

    private static byte[] read(Node file) {
        try (InputStream content = file.getAsset().openStream()) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] descriptor(byte[] content) {
        return renamed(new String(content, StandardCharsets.UTF_8))
                .replaceAll("<web-app [^>]*>", "<web-app xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='4.0'>")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] type(byte[] content) {
        Remapper names = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String internalName) {
                return renamed(internalName);
            }

            @Override
            public Object mapValue(Object constant) {
                return constant instanceof String text ? renamed(text) : super.mapValue(constant);
            }
        };
        ClassWriter result = new ClassWriter(0);
        new ClassReader(content).accept(new ClassRemapper(result, names), 0);
        return result.toByteArray();
    }

    private static String renamed(String text) {
        return text.replaceAll("jakarta(?=[./](annotation|ejb|inject|jms|servlet|transaction))", "javax");
    }
}
