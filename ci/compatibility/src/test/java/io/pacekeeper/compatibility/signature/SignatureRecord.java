package io.pacekeeper.compatibility.signature;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The signatures of a release as text: a type in a line of its own, its members indented below. */
final class SignatureRecord {

  private static final String INDENT = "  ";

  private SignatureRecord() {}

  /**
   * Returns what a new release promises of the listed types. That is nothing of the internal ones:
   * not themselves, nor members that name them or are inherited from them.
   */
  static List<TypeSignature> of(Collection<Class<?>> listed, Collection<Class<?>> internal) {
    List<Class<?>> offered = listed.stream().filter(type -> !internal.contains(type)).toList();
    Set<String> names = offered.stream().map(Class::getName).collect(toSet());
    var types = new ArrayList<TypeSignature>();
    for (Class<?> type : offered) {
      TypeSignature signature = TypeSignature.of(type).within(names);
      for (Class<?> parent : internal) {
        if (parent.isAssignableFrom(type)) {
          signature = signature.without(TypeSignature.of(parent));
        }
      }
      types.add(signature);
    }
    return types;
  }

  static String write(Collection<TypeSignature> types) {
    var text = new StringBuilder();
    for (TypeSignature type : types) {
      text.append(type.kind()).append(' ').append(type.name()).append('\n');
      type.lines().forEach(line -> text.append(INDENT).append(line).append('\n'));
    }
    return text.toString();
  }

  static List<TypeSignature> read(List<String> text) {
    var types = new ArrayList<TypeSignature>();
    for (String line : text) {
      if (line.startsWith(INDENT)) {
        types.get(types.size() - 1).lines().add(line.substring(INDENT.length()));
      } else {
        var space = line.lastIndexOf(' ');
        types.add(
            new TypeSignature(
                line.substring(space + 1), line.substring(0, space), new TreeSet<>()));
      }
    }
    return types;
  }
}
