package io.corduroy.tck.container;

import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The two things that a deployment needs and descriptors cannot say. */
final class Bytecode {

    static final String LAUNCHER = "io/corduroy/tck/container/Launcher";

    private static final Pattern DEFINITION = Pattern.compile("Ljakarta/jms/JMS\\w+Definition;");

    private Bytecode() {}

    /**
     * Adds the adapter's name to the resource definitions of a class; its code stays as it is.
     *
     * @param beans told the name of an annotated message-driven bean
     */
    static byte[] withAdapter(byte[] original, Consumer<String> beans) {
        ClassReader reader = new ClassReader(original);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public AnnotationVisitor visitAnnotation(String type, boolean visible) {
                        return new Annotation(type, super.visitAnnotation(type, visible), beans);
                    }
                },
                0);
        return writer.toByteArray();
    }

    private static final class Annotation extends AnnotationVisitor {
        private final String type;
        private final Consumer<String> beans;

        Annotation(String type, AnnotationVisitor next, Consumer<String> beans) {
            super(Opcodes.ASM9, next);
            this.type = type;
            this.beans = beans;
        }

        @Override
        public void visit(String name, Object value) {
            if (type.equals("Ljakarta/ejb/MessageDriven;") && "name".equals(name)) {
                beans.accept(value.toString());
            }
            super.visit(name, value);
        }

        @Override
        public AnnotationVisitor visitArray(String name) {
            return new Annotation("", super.visitArray(name), beans);
        }

        @Override
        public AnnotationVisitor visitAnnotation(String name, String nested) {
            return new Annotation(nested, super.visitAnnotation(name, nested), beans);
        }

        @Override
        public void visitEnd() {
            if (DEFINITION.matcher(type).matches()) {
                super.visit("resourceAdapter", Shard.ADAPTER);
            }
            super.visitEnd();
        }
    }

    /** A main class that calls {@link ClientMain}. It extends the test's, whose annotations the container must still process. */
    static byte[] launcherOf(Class<?> tests) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, LAUNCHER, null, Type.getInternalName(tests), null);
        String signature = "([Ljava/lang/String;)V";
        MethodVisitor main = writer.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "main", signature, null, null);
        main.visitVarInsn(Opcodes.ALOAD, 0);
        main.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(ClientMain.class), "main", signature, false);
        main.visitInsn(Opcodes.RETURN);
        main.visitMaxs(0, 0);
        return writer.toByteArray();
    }
}
