package io.pacekeeper.compatibility.field;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A stored value with its path. */
record Field(JsonPointer path, JsonNode value) {
  static List<Field> allOf(JsonNode json) {
    List<Field> fields = new ArrayList<>();
    add(JsonPointer.empty(), json, fields);
    return fields;
  }

  private static void add(JsonPointer path, JsonNode json, List<Field> fields) {
    if (json.isValueNode()) {
      fields.add(new Field(path, json));
    } else if (json.isArray()) {
      for (int i = 0; i < json.size(); i++) {
        add(path.appendIndex(i), json.get(i), fields);
      }
    } else {
      json.properties()
          .forEach(one -> add(path.appendProperty(one.getKey()), one.getValue(), fields));
    }
  }

  /** Returns a copy that lacks this field. */
  ObjectNode droppedFrom(ObjectNode json) {
    ObjectNode copy = json.deepCopy();
    if (copy.at(path.head()) instanceof ArrayNode array) {
      array.remove(path.last().getMatchingIndex());
    } else {
      copy.withObject(path.head()).remove(path.last().getMatchingProperty());
    }
    return copy;
  }

  /** Returns a copy in which this field has another value of its type. */
  ObjectNode changedIn(ObjectNode json) {
    ObjectNode copy = json.deepCopy();
    if (copy.at(path.head()) instanceof ArrayNode array) {
      array.set(path.last().getMatchingIndex(), another());
    } else {
      copy.withObject(path.head()).set(path.last().getMatchingProperty(), another());
    }
    return copy;
  }

  private JsonNode another() {
    String text = value.asText();
    if (value.isBoolean()) {
      return BooleanNode.valueOf(!value.booleanValue());
    } else if (value.isNumber()) {
      return LongNode.valueOf(value.longValue() + (value.longValue() > 1 ? -1 : 1));
    } else if (text.matches("requested|true")) {
      return TextNode.valueOf(""); // A job's flag is set unless it is empty.
    } else if (text.matches("PT[\\dHMS]+")) {
      return TextNode.valueOf(Duration.parse(text).plusSeconds(1).toString());
    } else if (text.matches("\\d{4}-.*Z")) {
      return TextNode.valueOf(Instant.parse(text).plusSeconds(1).toString());
    }
    return TextNode.valueOf(text + "1");
  }

  @Override
  public String toString() {
    return path + "=" + value.asText();
  }
}
