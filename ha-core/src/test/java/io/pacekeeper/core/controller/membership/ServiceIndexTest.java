package io.pacekeeper.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ForwardingMap;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ServiceIndexTest {
  private final Map<String, ResourceDefinition> definitions = new TreeMap<>();
  private final List<ActiveInstance> instances = new ArrayList<>();
  private int scans;

  private void member(String id, String group, int position) {
    definitions.put(
        id,
        Resource.whileOpen(id, activation -> () -> {}).group(group, position).build().definition());
    instances.add(new ActiveInstance(id, 0, "node1", Role.STARTED, 1, Map.of("port", "80")));
  }

  private Effect.Located located() {
    Map<String, ResourceDefinition> counted =
        new ForwardingMap<>() {
          @Override
          protected Map<String, ResourceDefinition> delegate() {
            return definitions;
          }

          @Override
          public Set<Entry<String, ResourceDefinition>> entrySet() {
            scans++;
            return definitions.entrySet();
          }
        };
    return new Effect.Located(instances, Map.of(), counted, true, null, Map.of(), Map.of());
  }

  @Test
  void itAnswersAsTheDirectoryDoes() {
    member("site", "web", 0);
    member("address", "web", 1);
    member("spool", "site", 0);
    ServiceIndex index = new ServiceIndex(located());

    assertThat(index.find("web")).extracting(ActiveInstance::resource).containsExactly("address");
    for (String name : List.of("web", "site", "address", "spool", "unknown")) {
      assertThat(index.find(name)).as(name).isEqualTo(ServiceDirectory.find(located(), name));
    }
  }

  @Test
  void anyNumberOfQuestionsTakesOnePassOverTheResources() {
    for (int i = 0; i < 100; i++) {
      member("service" + i, "group" + i, 0);
    }
    ServiceIndex index = new ServiceIndex(located());

    for (int i = 0; i < 100; i++) {
      assertThat(index.find("group" + i)).containsExactly(instances.get(i));
      assertThat(index.find("unknown" + i)).isEmpty();
    }
    assertThat(scans).isEqualTo(1);
  }
}
