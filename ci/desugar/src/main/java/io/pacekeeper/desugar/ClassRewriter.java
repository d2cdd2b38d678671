package io.pacekeeper.desugar;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Replaces the instructions {@code invokedynamic} for lambdas and records in a module's classes.
 */
final class ClassRewriter {
  /** Sorted, so that every build numbers the lambdas alike. */
  private final Map<String, ClassNode> classes = new TreeMap<>();

  private final List<ClassNode> lambdas = new ArrayList<>();

  private final Pattern packages;

  private ClassRewriter(Pattern packages) {
    this.packages = packages;
  }

  /**
   * Takes and returns the content of all files, by their paths in the jar.
   *
   * @param packages matches the start of the paths in which lambdas become classes
   */
  static Map<String, byte[]> rewrite(Map<String, byte[]> files, Pattern packages) {
    ClassRewriter module = new ClassRewriter(packages);
    files.forEach(
        (name, content) -> {
          if (name.endsWith(".class")) {
            ClassNode type = new ClassNode();
            new ClassReader(content).accept(type, 0);
            module.classes.put(type.name, type);
          }
        });
    module.classes.values().forEach(module::rewrite);

    Map<String, byte[]> result = new TreeMap<>(files);
    module.classes.values().forEach(type -> result.put(type.name + ".class", bytes(type)));
    module.lambdas.forEach(type -> result.put(type.name + ".class", bytes(type)));
    return result;
  }

  private void rewrite(ClassNode type) {
    // Equal method references share a class.
    Map<List<Object>, String> names = new HashMap<>();
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (!(instruction instanceof InvokeDynamicInsnNode call)) {
          continue;
        }
        if (RecordMethods.replaces(call)) {
          RecordMethods.write(type, method);
        } else if (LambdaClass.replaces(call) && packages.matcher(type.name).lookingAt()) {
          String name =
              names.computeIfAbsent(
                  List.of(call.name, call.desc, List.of(call.bsmArgs)),
                  key -> addLambda(type, names.size(), call));
          method.instructions.set(
              call, new MethodInsnNode(Opcodes.INVOKESTATIC, name, LambdaClass.FACTORY, call.desc));
        }
      }
    }
  }

  /**
   * The new class joins the nest of its owner, because the body of a lambda is a private method.
   */
  private String addLambda(ClassNode owner, int number, InvokeDynamicInsnNode call) {
    ClassNode host =
        owner.nestHostClass == null ? owner : requireNonNull(classes.get(owner.nestHostClass));
    ClassNode lambda = LambdaClass.of(owner.name + "$$Lambda$" + number, owner.version, call);
    lambda.visitNestHost(host.name);
    host.visitNestMember(lambda.name);
    lambdas.add(lambda);
    return lambda.name;
  }

  private static byte[] bytes(ClassNode type) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    return writer.toByteArray();
  }
}
