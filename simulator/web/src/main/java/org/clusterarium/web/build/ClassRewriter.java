package org.clusterarium.web.build;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.web.jdk.MissingMethods;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Points a class file at stand-ins for what TeaVM's class library lacks. Missing classes have a class of the same name in {@code web.jdk}; missing
 * methods are static methods of {@link MissingMethods}.
 */
final class ClassRewriter {
    private static final String STAND_INS = "org/clusterarium/web/jdk/";
    private static final Remapper TYPES = new SimpleRemapper(Opcodes.ASM9, types());
    private static final String METHODS = Type.getInternalName(MissingMethods.class);

    /** Name and descriptor of every static method that stands in. */
    private static final Set<String> MISSING = Arrays.stream(MissingMethods.class.getDeclaredMethods())
            .map(method -> method.getName() + TYPES.mapMethodDesc(Type.getMethodDescriptor(method)))
            .collect(Collectors.toUnmodifiableSet());

    private ClassRewriter() {}

    private static Map<String, String> types() {
        Map<String, String> types = new HashMap<>();
        types.put("java/util/HexFormat", STAND_INS + "HexFormat");
        types.put("java/util/SplittableRandom", STAND_INS + "SplittableRandom");
        types.put("java/security/MessageDigest", STAND_INS + "MessageDigest");
        types.put("java/util/concurrent/CompletableFuture", STAND_INS + "CompletableFuture");
        types.put("java/util/concurrent/CompletionStage", STAND_INS + "CompletionStage");
        types.put("java/util/concurrent/CompletionException", STAND_INS + "CompletionException");
        types.put("java/lang/invoke/VarHandle", STAND_INS + "VarHandle");
        types.put("java/lang/reflect/RecordComponent", STAND_INS + "RecordComponent");
        types.put("java/lang/reflect/Method", STAND_INS + "Method");
        types.put("java/lang/reflect/Constructor", STAND_INS + "Constructor");
        types.put("java/lang/reflect/ParameterizedType", STAND_INS + "ParameterizedType");
        types.put("java/lang/reflect/Type", "java/lang/Object");
        types.put("java/lang/Module", "java/lang/Object");
        types.put("org/clusterarium/embeddednode/lua/LuaEngine", STAND_INS + "LuaEngine");
        return types;
    }

    static byte[] rewrite(byte[] classFile) {
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile).accept(new ClassRemapper(new Calls(writer), TYPES), 0);
        return writer.toByteArray();
    }

    /** Calls of missing methods become calls of static ones, whose first argument is the object. */
    private static final class Calls extends ClassVisitor {
        Calls(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public MethodVisitor visitMethod(
                int access,
                String name,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            return new MethodVisitor(Opcodes.ASM9, next) {
                @Override
                public void visitMethodInsn(
                        int opcode, String owner, String method, String descriptor, boolean isInterface) {
                    String instead = descriptor(owner, descriptor, opcode == Opcodes.INVOKESTATIC);
                    if (isMissing(owner, method, instead)) {
                        super.visitMethodInsn(Opcodes.INVOKESTATIC, METHODS, method, instead, false);
                    } else {
                        super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
                    }
                }

                @Override
                public void visitInvokeDynamicInsn(
                        String method, String descriptor, Handle bootstrap, Object... arguments) {
                    super.visitInvokeDynamicInsn(
                            method,
                            descriptor,
                            bootstrap,
                            Arrays.stream(arguments).map(Calls::handle).toArray());
                }
            };
        }

        private static Object handle(Object argument) {
            if (argument instanceof Handle handle) {
                String instead =
                        descriptor(handle.getOwner(), handle.getDesc(), handle.getTag() == Opcodes.H_INVOKESTATIC);
                if (isMissing(handle.getOwner(), handle.getName(), instead)) {
                    return new Handle(Opcodes.H_INVOKESTATIC, METHODS, handle.getName(), instead, false);
                }
            }
            return argument;
        }

        private static boolean isMissing(String owner, String method, String descriptor) {
            return owner.startsWith("java/") && MISSING.contains(method + descriptor);
        }

        private static String descriptor(String owner, String descriptor, boolean isStatic) {
            return isStatic ? descriptor : "(L" + owner + ";" + descriptor.substring(1);
        }
    }
}
