package io.pacekeeper.pacemaker.fuzz;

import java.util.ArrayList;
import java.util.List;

/** Makes up constraints. */
final class RandomConstraints {
  private final Chance chance;
  private final List<String> nodes;
  private final List<RandomResource> tops;
  private final boolean tickets;
  private final StringBuilder xml;

  /** Circles stop most of what is in them, so many clusters have few. */
  private final boolean fewCircles;

  private int ids;

  RandomConstraints(
      Chance chance,
      List<String> nodes,
      List<RandomResource> tops,
      boolean tickets,
      StringBuilder xml) {
    this.chance = chance;
    this.nodes = nodes;
    this.tops = tops;
    this.tickets = tickets;
    this.xml = xml;
    this.fewCircles = chance.percent(50);
  }

  void add() {
    int most = Math.max(3, tops.size());
    for (int i = chance.between(0, most + 1); i > 0; i--) {
      location();
    }
    for (int i = chance.between(0, most); i > 0 && tops.size() > 1; i--) {
      colocation();
    }
    for (int i = chance.between(0, most); i > 0 && tops.size() > 1; i--) {
      order();
    }
    if (tickets) {
      ticket();
    }
  }

  private void open(String element) {
    xml.append('<').append(element);
    attribute("id", "x" + ids++);
  }

  private void attribute(String name, String... choices) {
    xml.append(' ').append(name).append("=\"").append(chance.of(choices)).append('"');
  }

  private void maybe(int percent, String name, String... choices) {
    if (chance.percent(percent)) {
      attribute(name, choices);
    }
  }

  /** Members of a group can be named as well as the group. */
  private String name(RandomResource top) {
    RandomResource primitive = chance.of(top.primitives());
    return primitive.clone0() == null && chance.percent(20) ? primitive.id() : top.id();
  }

  private String score() {
    return chance.percent(35)
        ? chance.of("INFINITY", "INFINITY", "INFINITY", "-INFINITY", "-INFINITY")
        : chance.of("100", "-100", "10", "500", "50", "7", "-3", "1000", "500000", "-200000");
  }

  private void location() {
    RandomResource top = chance.of(tops);
    open("rsc_location");
    attribute("rsc", name(top));
    maybe(8, "resource-discovery", "never", "exclusive", "always");
    if (chance.percent(75)) {
      attribute("node", chance.of(nodes));
      attribute("score", score());
      maybe(8, "role", "Started", top.promotable() ? "Promoted" : "Started");
      xml.append("/>\n");
      return;
    }
    xml.append('>');
    open("rule");
    attribute("score", score());
    maybe(20, "boolean-op", "and", "or");
    maybe(top.promotable() ? 40 : 10, "role", "Promoted");
    xml.append('>');
    open("expression");
    boolean rack = chance.percent(65);
    attribute("attribute", rack ? "rack" : "#uname");
    attribute("operation", "eq", "ne");
    attribute("value", rack ? chance.of("a", "b") : chance.of(nodes));
    xml.append("/></rule></rsc_location>\n");
  }

  /** One resource, and another that depends on it. */
  private record Pair(RandomResource first, RandomResource then) {}

  private Pair pair() {
    int one = chance.between(0, tops.size() - 2);
    int later = chance.between(one + 1, tops.size() - 1);
    return chance.percent(fewCircles ? 92 : 50)
        ? new Pair(tops.get(one), tops.get(later))
        : new Pair(tops.get(later), tops.get(one));
  }

  private void colocation() {
    open("rsc_colocation");
    attribute("score", score());
    if (chance.percent(8) && tops.size() > 2) {
      sets(false);
      xml.append("</rsc_colocation>\n");
      return;
    }
    Pair pair = pair();
    attribute("rsc", name(pair.then()));
    attribute("with-rsc", name(pair.first()));
    maybe(pair.then().promotable() ? 35 : 4, "rsc-role", "Promoted", "Promoted", "Unpromoted");
    maybe(
        pair.first().promotable() ? 55 : 10,
        "with-rsc-role",
        "Promoted",
        "Promoted",
        "Unpromoted",
        "Started");
    maybe(7, "node-attribute", "rack");
    maybe(6, "influence", "true", "false");
    xml.append("/>\n");
  }

  private void order() {
    open("rsc_order");
    if (chance.percent(14) && tops.size() > 2) {
      maybe(20, "kind", "Mandatory", "Optional");
      sets(true);
      xml.append("</rsc_order>\n");
      return;
    }
    Pair pair = pair();
    attribute("first", name(pair.first()));
    attribute("then", name(pair.then()));
    maybe(75, "kind", "Mandatory", "Optional", "Serialize");
    maybe(15, "symmetrical", "false");
    if (pair.first().promotable() && chance.percent(25)) {
      attribute("first-action", "promote");
      attribute("then-action", "start", pair.then().promotable() ? "promote" : "start");
    } else if (chance.percent(15)) {
      attribute("first-action", "promote", "start", "demote", "stop");
      attribute("then-action", "start", "promote", "stop");
    }
    maybe(7, "require-all", "false");
    xml.append("/>\n");
  }

  /** Ends the tag of a constraint, and adds its sets. */
  private void sets(boolean ofOrder) {
    xml.append(">\n");
    List<RandomResource> left = new ArrayList<>(tops);
    for (int i = chance.between(1, 2); i > 0 && !left.isEmpty(); i--) {
      open("resource_set");
      maybe(45, "sequential", "true", "false");
      maybe(ofOrder ? 25 : 0, "require-all", "false");
      xml.append(">\n");
      for (int k = chance.between(1, 3); k > 0 && !left.isEmpty(); k--) {
        RandomResource resource = left.remove(chance.between(0, left.size() - 1));
        xml.append("<resource_ref id=\"").append(resource.id()).append("\"/>\n");
      }
      xml.append("</resource_set>\n");
    }
  }

  private void ticket() {
    RandomResource top = chance.of(tops);
    open("rsc_ticket");
    attribute("rsc", name(top));
    attribute("ticket", "T");
    maybe(85, "loss-policy", "stop", "demote", "freeze", "fence");
    maybe(top.promotable() ? 50 : 0, "rsc-role", "Promoted");
    xml.append("/>\n");
  }
}
