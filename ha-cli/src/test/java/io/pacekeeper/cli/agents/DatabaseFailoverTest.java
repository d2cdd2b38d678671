package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL, active/passive, with its address and a disk that all hosts can mount. */
@Tag("thorough")
class DatabaseFailoverTest {
  @TempDir Path folder;

  private final List<String> confirmed = new CopyOnWriteArrayList<>();
  private volatile boolean writing = true;

  @Test
  void noConfirmedNumberIsLostInThreeFailovers() throws Exception {
    try (HostLab lab = new HostLab(folder, "/usr/lib/postgresql", "/dev/loop-control")) {
      String disk =
          HostLab.shell(
              "truncate -s 256M %1$s && mkfs.ext4 -q %1$s && losetup --find --show %1$s"
                  .formatted(lab.file("disk")));
      ExecutorService client = Executors.newSingleThreadExecutor();
      try {
        setUp(lab, disk);
        Future<?> writes = client.submit(() -> write(lab));

        String first = awaitWrites(lab, 1);
        lab.killJvm(first);
        String second = awaitWrites(lab, 2);
        lab.startNode(first, "--lease 10s");
        lab.awaitNodes(HostLab.HOSTS);
        lab.lose(second);
        lab.pk("node standby " + awaitWrites(lab, 3));
        awaitWrites(lab, 4);
        writing = false;
        writes.get(1, TimeUnit.MINUTES);

        assertThat(HostLab.shell(sql(lab, "select n from numbers")).lines()).containsAll(confirmed);
        System.out.println(confirmed.size() + " numbers were confirmed, and none was lost");
      } finally {
        client.shutdownNow();
        HostLab.shell("losetup --detach " + disk);
      }
    }
  }

  private static void setUp(HostLab lab, String disk) throws Exception {
    for (String host : HostLab.HOSTS) {
      lab.startNode(host, "--lease 10s");
    }
    String bin = HostLab.shell("ls -d /usr/lib/postgresql/*/bin | tail -1");
    lab.on(
        "host1",
        """
        set -e
        mkdir /run/disk; mount %s /run/disk; chown postgres /run/disk
        runuser -u postgres -- %s/initdb --no-sync --no-locale /run/disk/data
        echo "listen_addresses = '*'" >>/run/disk/data/postgresql.conf
        echo "host all all samenet trust" >>/run/disk/data/pg_hba.conf
        umount /run/disk
        """
            .formatted(disk, bin));
    lab.awaitNodes(HostLab.HOSTS);
    lab.pk("fence device create power fence_lab --force lab=" + lab.file(""));
    lab.pk(
        "resource create disk Filesystem directory=/run/disk fstype=ext4 --group db device="
            + disk);
    lab.pk(
        "resource create postgres pgsql pgdata=/run/disk/data socketdir=/run/postgresql pgctl=%1$s/pg_ctl psql=%1$s/psql op monitor interval=2s --group db"
            .formatted(bin));
    lab.pk("resource create address IPaddr2 --group db ip=" + lab.address());
    lab.eventually(() -> HostLab.shell(sql(lab, "create table if not exists numbers (n int)")));
  }

  private int write(HostLab lab) throws Exception {
    int number = 0;
    while (writing) {
      if (HostLab.succeeds(sql(lab, "insert into numbers values (" + ++number + ")"))) {
        confirmed.add(Integer.toString(number));
      }
    }
    return number;
  }

  /**
   * Waits until the address has had so many hosts and the last has confirmed writes. Returns that
   * one.
   */
  private String awaitWrites(HostLab lab, int hosts) throws IOException {
    lab.eventually(() -> assertThat(lab.holders()).hasSize(hosts));
    int before = confirmed.size();
    lab.eventually(() -> assertThat(confirmed).hasSizeGreaterThan(before + 20));
    return lab.holders().get(hosts - 1);
  }

  private static String sql(HostLab lab, String statement) {
    return "timeout 3 psql -h %s -U postgres -Atc '%s'".formatted(lab.address(), statement);
  }
}
