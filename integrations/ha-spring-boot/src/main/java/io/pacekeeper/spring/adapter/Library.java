package io.pacekeeper.spring.adapter;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.util.ReflectionUtils;

/**
 * The messaging libraries that have annotated listeners. This class loads even if a library is not
 * on the class path.
 *
 * <p>For Rabbit and JMS, only some container classes are supported. An annotated listener with any
 * other container is refused. A resource can still list such a container in its property {@code
 * beans}. The cluster then starts and stops it like any other {@code SmartLifecycle} bean.
 */
enum Library {
  KAFKA(
      "Kafka",
      "spring-kafka",
      "org.springframework.kafka",
      "org.apache.kafka.clients.consumer.Consumer"),
  RABBIT(
      "Rabbit", "spring-rabbit", "org.springframework.amqp.rabbit", "com.rabbitmq.client.Channel"),
  JMS("Jms", "spring-jms", "org.springframework.jms", "jakarta.jms.Message");

  private final String prefix;
  private final String artifact;
  private final String annotations;
  private final boolean present;

  Library(String prefix, String artifact, String root, String client) {
    this.prefix = prefix;
    this.artifact = artifact;
    this.annotations = root + ".annotation." + prefix;
    this.present = Part.has(annotations + "Listener") && Part.has(client);
  }

  static List<Library> present() {
    return Stream.of(values()).filter(library -> library.present).toList();
  }

  /** Returns what messages call a listener of this library. */
  String listener() {
    return (this == JMS ? name() : prefix) + " listener";
  }

  /** Guards an object if it is a container whose calls can be guarded. */
  Optional<ListenerContainer> guard(String name, Object object, Gate gate) {
    return switch (this) {
      case KAFKA -> KafkaContainer.guard(name, object, gate);
      case RABBIT -> RabbitContainer.guard(name, object, gate);
      case JMS -> JmsContainer.guard(name, object, gate);
    };
  }

  /** Returns the containers of all listeners, by their ids. */
  Map<String, SmartLifecycle> containers(ListableBeanFactory factory) {
    if (!present) {
      return Map.of();
    }
    return switch (this) {
      case KAFKA -> KafkaContainer.registered(factory);
      case RABBIT -> RabbitContainer.registered(factory);
      case JMS -> JmsContainer.registered(factory);
    };
  }

  /** Returns the type of the beans that start and stop all containers with the context. */
  Class<?> registry() {
    return switch (this) {
      case KAFKA -> KafkaListenerEndpointRegistry.class;
      case RABBIT -> RabbitListenerEndpointRegistry.class;
      case JMS -> JmsListenerEndpointRegistry.class;
    };
  }

  /** Returns the parts that make up a listener. */
  List<Part> parts(ListableBeanFactory factory, String id) {
    if (!present) {
      throw new IllegalArgumentException(
          "a %s needs %s: add that dependency".formatted(listener(), artifact));
    }
    Map<String, SmartLifecycle> all = containers(factory);
    List<Part> parts = new ArrayList<>();
    all.forEach((other, container) -> {
      if (other.equals(id)) {
        parts.add(part(other, container));
      } else if (this == KAFKA && RetryTopics.belongsTo(id, container)) {
        Part part = part(other, container);
        part.startsByHand = RetryTopics.isTurnedOff(factory, id, container);
        parts.add(part);
      }
    });
    if (parts.isEmpty()) {
      throw new IllegalArgumentException(
          "no %s has the id '%s': name one of %s, or make its bean not lazy"
              .formatted(listener(), id, all.keySet()));
    }
    return parts;
  }

  private Part part(String id, SmartLifecycle container) {
    Part part = Part.of("the " + listener() + " " + id, container);
    if (!(part instanceof ListenerPart)) {
      throw unknown(part.name, container);
    }
    return part;
  }

  static IllegalArgumentException unknown(String name, Object container) {
    return new IllegalArgumentException(
        "%s has a %s, whose end cannot be checked: write a service with @Start and @Stop for it"
            .formatted(name, container.getClass().getSimpleName()));
  }

  static IllegalArgumentException asynchronous(String name) {
    return new IllegalArgumentException(
        name
            + " is asynchronous, so its work could go on after the stop: let the method wait for its result");
  }

  /** Returns the ids of the listeners that a class declares, with their placeholders. */
  List<String> idsIn(Class<?> type) {
    List<String> ids =
        Stream.<AnnotatedElement>concat(
                Stream.of(type),
                Stream.of(
                    ReflectionUtils.getUniqueDeclaredMethods(
                        type, ReflectionUtils.USER_DECLARED_METHODS)))
            .flatMap(this::idsOn)
            .toList();
    if (ids.contains("")) {
      throw new IllegalArgumentException(
          "%s has @HaResource and a @%sListener without an id: give it one%s"
              .formatted(
                  type.getName(),
                  prefix,
                  this == KAFKA ? ", with idIsGroup = false to keep its consumer group" : ""));
    }
    return ids;
  }

  /** Returns the ids of the listeners that call a method. */
  Stream<String> idsThatCall(Method method) {
    boolean handler =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
            .isPresent(annotations + "Handler");
    return idsOn(handler ? method.getDeclaringClass() : method);
  }

  Stream<String> idsOn(AnnotatedElement place) {
    return MergedAnnotations.from(place, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream(
            annotations + "Listener")
        .map(listener -> listener.getString("id"));
  }
}
