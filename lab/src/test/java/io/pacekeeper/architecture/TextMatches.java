package io.pacekeeper.architecture;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls that search or edit a sentence. A call counts if it looks for words, as {@code
 * line.startsWith("banned (")} does, or if it looks into something that is named like a message, as
 * {@code remedy.replace(a, b)} does. The sources are only parsed, so names stand in for types.
 */
final class TextMatches {
  private static final Set<String> SEARCHES =
      Set.of(
          "startsWith",
          "endsWith",
          "contains",
          "indexOf",
          "lastIndexOf",
          "matches",
          "split",
          "replace",
          "replaceFirst",
          "replaceAll");

  /** The calls that prepare a search. */
  private static final Set<String> PREPARATIONS = Set.of("Pattern.compile", "Splitter.on");

  private static final Set<String> MESSAGES =
      Set.of(
          "reason",
          "remedy",
          "verdict",
          "summary",
          "cause",
          "what",
          "problem",
          "warning",
          "notice",
          "advice",
          "message",
          "getMessage",
          "waitsFor");

  /** A word beside a space, or the punctuation between two clauses. */
  private static final Pattern PROSE = Pattern.compile("[A-Za-z]{2} | [A-Za-z]{2}|^[;:] $");

  /** The initializers of all constants, by names such as {@code StoredText.DONE}. */
  private final Map<String, ExpressionTree> constants = new HashMap<>();

  TextMatches(List<SourceFile> sources) {
    for (SourceFile source : sources) {
      new TreeScanner<Void, Void>() {
        @Override
        public Void visitVariable(VariableTree variable, Void unused) {
          String name = variable.getName().toString();
          if (variable.getInitializer() != null && name.matches("[A-Z_]+")) {
            constants.put(className(source) + "." + name, variable.getInitializer());
          }
          return super.visitVariable(variable, null);
        }
      }.scan(source.unit(), null);
    }
  }

  static String className(SourceFile source) {
    return source.toString().replaceAll(".*[/\\\\]|\\.java$", "");
  }

  /** Returns the places in one file. */
  List<String> in(SourceFile source) {
    List<String> found = new ArrayList<>();
    new TreeScanner<Void, Void>() {
      @Override
      public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        if (call.getMethodSelect() instanceof MemberSelectTree method
            && !call.getArguments().isEmpty()
            && readsSentence(source, method, call.getArguments().getFirst())) {
          found.add(source.at(call, call.toString()));
        }
        return super.visitMethodInvocation(call, null);
      }
    }.scan(source.unit(), null);
    return found;
  }

  private boolean readsSentence(
      SourceFile source, MemberSelectTree method, ExpressionTree argument) {
    String name = method.getIdentifier().toString();
    if (SEARCHES.contains(name)) {
      return isMessage(method.getExpression()) || isProse(source, className(source), argument);
    }
    return name.equals("matcher")
        ? isMessage(argument)
        : PREPARATIONS.contains(method.toString()) && isProse(source, className(source), argument);
  }

  private static boolean isMessage(ExpressionTree tree) {
    return switch (tree) {
      case IdentifierTree name -> MESSAGES.contains(name.toString());
      case MemberSelectTree member -> MESSAGES.contains(member.getIdentifier().toString());
      case MethodInvocationTree call ->
          isMessage(
              call.getMethodSelect().toString().equals("String.valueOf")
                  ? call.getArguments().getFirst()
                  : call.getMethodSelect());
      default -> false;
    };
  }

  private boolean isProse(SourceFile source, String owner, @Nullable ExpressionTree tree) {
    return switch (tree) {
      case LiteralTree literal ->
          literal.getValue() instanceof String text && PROSE.matcher(text).find();
      case BinaryTree sum ->
          isProse(source, owner, sum.getLeftOperand())
              || isProse(source, owner, sum.getRightOperand());
      case IdentifierTree name ->
          isProseConstant(source, declarer(source, owner, name), name.toString());
      case MemberSelectTree member ->
          isProseConstant(
              source, member.getExpression().toString(), member.getIdentifier().toString());
      case null, default -> false;
    };
  }

  private boolean isProseConstant(SourceFile source, String owner, String name) {
    return isProse(source, owner, constants.get(owner + "." + name));
  }

  /** Returns the class from which a name is imported statically, or else its user. */
  private static String declarer(SourceFile source, String user, IdentifierTree name) {
    return source.imports().stream()
        .filter(one -> one.endsWith("." + name))
        .map(one -> one.replaceFirst(".*\\.(\\w+)\\.\\w+", "$1"))
        .findFirst()
        .orElse(user);
  }
}
