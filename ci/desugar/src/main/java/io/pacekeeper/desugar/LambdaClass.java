package io.pacekeeper.desugar;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Writes the class that {@link java.lang.invoke.LambdaMetafactory#metafactory} would generate. The
 * body of the lambda stays where it is, with its line numbers.
 */
final class LambdaClass {
  /** The static method that takes the captured values, and returns an instance. */
  static final String FACTORY = "of";

  private static final String INSTANCE = "INSTANCE";
  private static final Type OBJECT = Type.getType(Object.class);

  private final ClassNode type = new ClassNode();
  private final InvokeDynamicInsnNode call;
  private final Type self;
  private final Type[] captured;
  private final Method constructor;

  private LambdaClass(String name, InvokeDynamicInsnNode call) {
    this.call = call;
    this.self = Type.getObjectType(name);
    this.captured = Type.getArgumentTypes(call.desc);
    this.constructor = new Method("<init>", Type.VOID_TYPE, captured);
  }

  /** Serializable lambdas have another factory, and only a class itself can use invokespecial. */
  static boolean replaces(InvokeDynamicInsnNode call) {
    return call.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && call.bsm.getName().equals("metafactory")
        && ((Handle) call.bsmArgs[1]).getTag() != Opcodes.H_INVOKESPECIAL;
  }

  static ClassNode of(String name, int version, InvokeDynamicInsnNode call) {
    LambdaClass lambda = new LambdaClass(name, call);
    String[] interfaces = {Type.getReturnType(call.desc).getInternalName()};
    lambda.type.visit(
        version,
        ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC,
        name,
        null,
        OBJECT.getInternalName(),
        interfaces);
    lambda.writeConstructor();
    lambda.writeFactory();
    lambda.writeMethod((Type) call.bsmArgs[0], (Handle) call.bsmArgs[1], (Type) call.bsmArgs[2]);
    return lambda.type;
  }

  private void writeConstructor() {
    GeneratorAdapter code = method(ACC_PRIVATE, constructor);
    code.loadThis();
    code.invokeConstructor(OBJECT, Method.getMethod("void <init>()"));
    for (int i = 0; i < captured.length; i++) {
      type.visitField(ACC_PRIVATE | ACC_FINAL, field(i), captured[i].getDescriptor(), null, null);
      code.loadThis();
      code.loadArg(i);
      code.putField(self, field(i), captured[i]);
    }
    code.returnValue();
  }

  /**
   * A lambda that captures nothing keeps its instance. A static initializer would not do: if a full
   * heap let it fail once, the class would stay unusable.
   */
  private void writeFactory() {
    MethodNode method = new MethodNode(ACC_STATIC, FACTORY, call.desc, null, null);
    type.methods.add(method);
    GeneratorAdapter code = new GeneratorAdapter(method, ACC_STATIC, FACTORY, call.desc);
    if (captured.length > 0) {
      create(code);
    } else {
      // Threads that race here may each create an instance, which does no harm.
      type.visitField(ACC_PRIVATE | ACC_STATIC, INSTANCE, self.getDescriptor(), null, null);
      Label exists = code.newLabel();
      code.getStatic(self, INSTANCE, self);
      code.dup();
      code.ifNonNull(exists);
      code.pop();
      create(code);
      code.dup();
      code.putStatic(self, INSTANCE, self);
      code.mark(exists);
      method.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {self.getInternalName()});
    }
    code.returnValue();
  }

  private void create(GeneratorAdapter code) {
    code.newInstance(self);
    code.dup();
    code.loadArgs();
    code.invokeConstructor(self, constructor);
  }

  /**
   * Writes the method of the interface.
   *
   * @param erased its signature in the interface
   * @param exact its signature with the type arguments of this lambda
   */
  private void writeMethod(Type erased, Handle body, Type exact) {
    GeneratorAdapter code = method(ACC_PUBLIC, new Method(call.name, erased.getDescriptor()));
    Type owner = Type.getObjectType(body.getOwner());
    List<Type> wanted = new ArrayList<>(List.of(Type.getArgumentTypes(body.getDesc())));
    Type result = Type.getReturnType(body.getDesc());
    if (body.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
      code.newInstance(owner);
      code.dup();
      result = owner;
    } else if (body.getTag() != Opcodes.H_INVOKESTATIC) {
      wanted.add(0, owner);
    }
    for (int i = 0; i < captured.length; i++) {
      code.loadThis();
      code.getField(self, field(i), captured[i]);
    }
    for (int i = 0; i < erased.getArgumentCount(); i++) {
      code.loadArg(i);
      convert(code, erased.getArgumentTypes()[i], exact.getArgumentTypes()[i]);
      convert(code, exact.getArgumentTypes()[i], wanted.get(captured.length + i));
    }
    code.visitMethodInsn(
        opcode(body), body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
    if (erased.getReturnType().getSort() != Type.VOID) {
      convert(code, result, erased.getReturnType());
    }
    code.returnValue();
  }

  private static int opcode(Handle body) {
    return switch (body.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
      case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
      case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
      default -> throw new IllegalArgumentException(body + " cannot be the body of a lambda");
    };
  }

  /** Casts, widens, boxes or unboxes the value on the stack. */
  private static void convert(GeneratorAdapter code, Type from, Type to) {
    if (from.equals(to)) {
      return;
    }
    if (isPrimitive(from) && isPrimitive(to)) {
      code.cast(from, to);
    } else if (isPrimitive(from)) {
      code.valueOf(from);
    } else if (!isPrimitive(to)) {
      code.checkCast(to);
    } else if (from.equals(Type.getType(Character.class))) {
      code.unbox(Type.CHAR_TYPE); // The other wrappers are numbers, which widen themselves.
      code.cast(Type.CHAR_TYPE, to);
    } else {
      code.unbox(to);
    }
  }

  private static boolean isPrimitive(Type type) {
    return type.getSort() < Type.ARRAY;
  }

  private static String field(int index) {
    return "captured" + index;
  }

  private GeneratorAdapter method(int access, Method method) {
    return new GeneratorAdapter(access, method, null, null, type);
  }
}
