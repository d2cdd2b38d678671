package io.pacekeeper.architecture;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePathScanner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.Modifier;

/**
 * Finds copies of records that call a shorter constructor. It needs only the parser: a call counts
 * as a copy if two of its arguments are the components at their positions, and have one source.
 */
final class RecordCopies {
  private static final String THIS = "this";

  /** The components of all records with a simple name, or with a name like {@code Outer.Inner}. */
  private final ListMultimap<String, List<String>> records = ArrayListMultimap.create();

  private RecordCopies() {}

  /** Returns the place of each such copy. */
  static List<String> withUnnamedResets(List<SourceFile> files) {
    RecordCopies copies = new RecordCopies();
    files.forEach(copies::addRecords);
    return files.stream().flatMap(file -> copies.in(file).stream()).toList();
  }

  private void addRecords(SourceFile file) {
    new TreePathScanner<Void, Void>() {
      @Override
      public Void visitClass(ClassTree type, Void unused) {
        if (type.getKind() == Tree.Kind.RECORD) {
          List<String> components =
              type.getMembers().stream()
                  .filter(VariableTree.class::isInstance)
                  .map(VariableTree.class::cast)
                  .filter(field -> !isStatic(field.getModifiers()))
                  .map(field -> field.getName().toString())
                  .toList();
          records.put(type.getSimpleName().toString(), components);
          if (getCurrentPath().getParentPath().getLeaf() instanceof ClassTree outer) {
            records.put(outer.getSimpleName() + "." + type.getSimpleName(), components);
          }
        }
        return super.visitClass(type, null);
      }
    }.scan(file.unit(), null);
  }

  private List<String> in(SourceFile file) {
    List<String> found = new ArrayList<>();
    // The type of the last variable with each name, unless it is inferred.
    Map<String, String> types = new HashMap<>();
    new TreePathScanner<Void, Void>() {
      @Override
      public Void visitVariable(VariableTree variable, Void unused) {
        types.compute(
            variable.getName().toString(),
            (name, former) -> variable.getType() == null ? null : simpleName(variable.getType()));
        return super.visitVariable(variable, null);
      }

      @Override
      public Void visitMethod(MethodTree method, Void unused) {
        ClassTree owner = (ClassTree) getCurrentPath().getParentPath().getLeaf();
        types.put(THIS, isStatic(method.getModifiers()) ? "" : owner.getSimpleName().toString());
        return super.visitMethod(method, null);
      }

      @Override
      public Void visitNewClass(NewClassTree call, Void unused) {
        int given = call.getArguments().size();
        String name = call.getIdentifier().toString();
        records.get(records.containsKey(name) ? name : simpleName(call.getIdentifier())).stream()
            .filter(components -> components.size() >= given && copied(call, components, types) > 1)
            .max(Comparator.comparingInt(components -> copied(call, components, types)))
            .filter(components -> components.size() > given)
            .ifPresent(
                components -> found.add(file.at(call, "gives " + given + " of " + components)));
        return super.visitNewClass(call, null);
      }
    }.scan(file.unit(), null);
    return found;
  }

  /** Returns how many components a call takes from one instance of its record. */
  private static int copied(NewClassTree call, List<String> components, Map<String, String> types) {
    Map<String, Integer> bySource = new HashMap<>();
    for (int i = 0; i < call.getArguments().size(); i++) {
      Tree argument = call.getArguments().get(i);
      Tree read = argument instanceof MethodInvocationTree get ? get.getMethodSelect() : argument;
      if (read instanceof MemberSelectTree select
          && select.getIdentifier().contentEquals(components.get(i))) {
        bySource.merge(select.getExpression().toString(), 1, Integer::sum);
      } else if (read instanceof IdentifierTree own
          && own.getName().contentEquals(components.get(i))) {
        bySource.merge(THIS, 1, Integer::sum);
      }
    }
    String type = simpleName(call.getIdentifier());
    bySource.keySet().removeIf(source -> !types.getOrDefault(source, type).equals(type));
    return bySource.values().stream().reduce(0, Math::max);
  }

  private static String simpleName(Tree type) {
    return type.toString().replaceAll("<.*|[^<]*[. ]", "");
  }

  private static boolean isStatic(ModifiersTree modifiers) {
    return modifiers.getFlags().contains(Modifier.STATIC);
  }
}
