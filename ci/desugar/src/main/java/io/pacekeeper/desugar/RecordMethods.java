package io.pacekeeper.desugar;

import java.util.List;
import java.util.Objects;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.RecordComponentNode;

/** Writes the methods of a record, with the results of {@link java.lang.runtime.ObjectMethods}. */
final class RecordMethods {
  private static final Type OBJECT = Type.getType(Object.class);
  private static final Type OBJECTS = Type.getType(Objects.class);
  private static final Type BUILDER = Type.getType(StringBuilder.class);
  private static final Type STRING = Type.getType(String.class);

  private final Type self;
  private final List<RecordComponentNode> components;
  private final GeneratorAdapter code;

  private RecordMethods(ClassNode record, MethodNode method) {
    this.self = Type.getObjectType(record.name);
    this.components = Objects.requireNonNullElse(record.recordComponents, List.of());
    this.code = new GeneratorAdapter(method, method.access, method.name, method.desc);
  }

  static boolean replaces(InvokeDynamicInsnNode call) {
    return call.bsm.getOwner().equals("java/lang/runtime/ObjectMethods");
  }

  /** Replaces the code of {@code equals}, {@code hashCode} or {@code toString}. */
  static void write(ClassNode record, MethodNode method) {
    method.instructions.clear();
    method.localVariables = null;
    RecordMethods writer = new RecordMethods(record, method);
    switch (method.name) {
      case "equals" -> writer.writeEquals(method);
      case "hashCode" -> writer.writeHashCode();
      case "toString" -> writer.writeToString(simpleName(record));
      default -> throw new IllegalArgumentException(record.name + " generates " + method.name);
    }
    writer.code.returnValue();
  }

  private void writeEquals(MethodNode method) {
    Label equal = code.newLabel();
    Label different = code.newLabel();
    code.loadThis();
    code.loadArg(0);
    code.ifCmp(OBJECT, GeneratorAdapter.EQ, equal);
    code.loadArg(0);
    code.instanceOf(self);
    code.ifZCmp(GeneratorAdapter.EQ, different);
    for (RecordComponentNode component : components) {
      Type type = loadOwn(component);
      code.loadArg(0);
      code.checkCast(self);
      code.getField(self, component.name, type);
      if (isPrimitive(type)) {
        code.invokeStatic(
            wrapper(type), new Method("compare", Type.INT_TYPE, new Type[] {type, type}));
        code.ifZCmp(GeneratorAdapter.NE, different);
      } else {
        code.invokeStatic(OBJECTS, Method.getMethod("boolean equals(Object, Object)"));
        code.ifZCmp(GeneratorAdapter.EQ, different);
      }
    }
    code.mark(equal);
    method.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    code.push(true);
    code.returnValue();
    code.mark(different);
    method.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    code.push(false);
  }

  private void writeHashCode() {
    code.push(0);
    for (RecordComponentNode component : components) {
      code.push(31);
      code.math(GeneratorAdapter.MUL, Type.INT_TYPE);
      Type type = loadOwn(component);
      if (isPrimitive(type)) {
        code.invokeStatic(wrapper(type), new Method("hashCode", Type.INT_TYPE, new Type[] {type}));
      } else {
        code.invokeStatic(OBJECTS, Method.getMethod("int hashCode(Object)"));
      }
      code.math(GeneratorAdapter.ADD, Type.INT_TYPE);
    }
  }

  private void writeToString(String name) {
    code.newInstance(BUILDER);
    code.dup();
    code.push(name + "[");
    code.invokeConstructor(BUILDER, Method.getMethod("void <init>(String)"));
    String separator = "";
    for (RecordComponentNode component : components) {
      code.push(separator + component.name + "=");
      append(STRING);
      Type type = loadOwn(component);
      append(
          switch (type.getSort()) {
            case Type.BYTE, Type.SHORT -> Type.INT_TYPE;
            case Type.ARRAY, Type.OBJECT -> OBJECT;
            default -> type;
          });
      separator = ", ";
    }
    code.push("]");
    append(STRING);
    code.invokeVirtual(BUILDER, Method.getMethod("String toString()"));
  }

  private void append(Type type) {
    code.invokeVirtual(BUILDER, new Method("append", BUILDER, new Type[] {type}));
  }

  private Type loadOwn(RecordComponentNode component) {
    Type type = Type.getType(component.descriptor);
    code.loadThis();
    code.getField(self, component.name, type);
    return type;
  }

  private static String simpleName(ClassNode record) {
    return record.innerClasses.stream()
        .filter(inner -> inner.name.equals(record.name))
        .map(inner -> inner.innerName)
        .findFirst()
        .orElse(record.name.substring(record.name.lastIndexOf('/') + 1));
  }

  private static boolean isPrimitive(Type type) {
    return type.getSort() < Type.ARRAY;
  }

  private static Type wrapper(Type primitive) {
    return Type.getType(
        switch (primitive.getSort()) {
          case Type.BOOLEAN -> Boolean.class;
          case Type.CHAR -> Character.class;
          case Type.LONG -> Long.class;
          case Type.FLOAT -> Float.class;
          case Type.DOUBLE -> Double.class;
          case Type.SHORT -> Short.class;
          case Type.BYTE -> Byte.class;
          default -> Integer.class;
        });
  }
}
