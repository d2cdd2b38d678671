package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.core.status.SchemaWarnings;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.store.NodeConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;

/** Builds the application's node, on whichever store the properties name. */
record NodeFactory(PacekeeperProperties properties, Environment environment, BeanFactory beans) {
  HaNode build() {
    ClusterStore store = ClusterStore.of(properties, beans);
    NodeConnection connection = properties.connection(store, environment);
    List<NodeCustomizer> ofZooKeeper =
        beans.getBeanProvider(NodeCustomizer.class).orderedStream().toList();
    Consumer<NodeBuilder<?>> before = builder -> prepare(builder, store);
    if (!ofZooKeeper.isEmpty()) {
      return ZooKeeperCustomizers.build(connection, before, ofZooKeeper, this::customize);
    }
    NodeBuilder<?> builder = connection.newBuilder();
    before.andThen(this::customize).accept(builder);
    return builder.build();
  }

  private void prepare(NodeBuilder<?> builder, ClusterStore store) {
    // Spring has one, which closes the context and so the node.
    builder.shutdownHook(false);
    DataSourceLogin login = store.login();
    if (login != null) {
      builder.attribute(SchemaWarnings.ATTRIBUTE, schema(login));
    }
    store.warnOfHiddenTls(properties.client());
    properties.applyTo(builder, environment);
    if (properties.cluster() == null) {
      NodeSetup.markClusterAsDefault(builder);
    }
    NodeSetup.judgeLostVariablesBy(builder, new MissedVariables(environment));
  }

  private String schema(DataSourceLogin login) {
    return Optional.ofNullable(
            environment.getProperty("spring.jpa.properties.hibernate.default_schema"))
        .or(login::schema)
        .filter(name -> !name.isBlank())
        .orElse("public");
  }

  private void customize(NodeBuilder<?> builder) {
    beans
        .getBeanProvider(NodeBuilderCustomizer.class)
        .orderedStream()
        .forEach(customizer -> customizer.customize(builder));
  }
}
