package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.testkit.junit.ServiceRecord.Subject;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceRecordTest {
  private final ServiceRecord record = new ServiceRecord(Clock.system());

  @ParameterizedTest
  @CsvSource({"mail, mail", "mail:1, mail:1", "mail, mail:1", "mail:1, mail"})
  void aServiceExcludesItselfAndEachOfItsNumbers(String first, String second) {
    record.begin(new Subject(first, false), "node1", null);
    record.begin(new Subject(second, false), "node2", null);

    assertThatThrownBy(() -> record.throwDoubles(List.of()))
        .hasMessageContaining(second + " was active on node1");
  }

  @Test
  void otherNumbersReplicasAndEndedRunsAreNoDoubles() {
    record.end(record.begin(new Subject("mail:1", false), "node1", null));
    assertThat(record.isActive("mail", "node1")).isFalse();
    record.begin(new Subject("mail:1", false), "node2", null);
    record.begin(new Subject("mail:2", false), "node1", null);
    record.begin(new Subject("db:0", true), "node1", null);
    record.begin(new Subject("db", false), "node1", null);
    record.begin(new Subject("db:1", true), "node2", null);

    record.throwDoubles(List.of());
    assertThat(record.isActive("mail", "node1")).isTrue();
    assertThat(record.isActive("db", "node2")).isFalse();
  }

  @Test
  void aStartAllocatesNoMoreAmongManyShards() {
    long first = bytesOfStarts(0, 200);
    bytesOfStarts(200, 2000);

    assertThat(bytesOfStarts(2000, 2200)).isLessThan(2 * first);
  }

  private long bytesOfStarts(int from, int until) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int shard = from; shard < until; shard++) {
      record.begin(new Subject("mail:" + shard, false), "node1", null);
    }
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
