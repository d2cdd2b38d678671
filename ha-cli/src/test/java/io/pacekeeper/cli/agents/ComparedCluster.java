package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** What an administrator does to a cluster with the promotable resource db, in its own words. */
interface ComparedCluster {
  void startNode(String host) throws Exception;

  /** Returns the pattern by which pkill finds the process of a node. */
  String process();

  /** Allows one node to run the resource alone. */
  default void needNoMajority() throws Exception {}

  /** Loads a CIB once all nodes are there. */
  void load(Path cib) throws Exception;

  void moveRole(String host) throws Exception;

  void clearMove() throws Exception;

  void setScore(String host, int score) throws Exception;

  void setMaintenance(boolean on) throws Exception;

  void setEnabled(boolean on) throws Exception;

  record Pacekeeper(HostLab lab) implements ComparedCluster {
    @Override
    public void startNode(String host) throws Exception {
      lab.startNode(host, "--lease 10s");
    }

    @Override
    public String process() {
      return "-f 'Pk hos[t] run'";
    }

    @Override
    public void load(Path cib) {
      lab.awaitNodes(HostLab.HOSTS);
      lab.pk("cluster import --force " + cib); // Only the hosts have the agents.
    }

    @Override
    public void moveRole(String host) {
      lab.pk("resource move db " + host + " --promoted --sticky");
    }

    @Override
    public void clearMove() {
      lab.pk("resource clear db");
    }

    @Override
    public void setScore(String host, int score) {
      lab.pk("node attribute " + host + " master-db=" + score);
    }

    @Override
    public void setMaintenance(boolean on) {
      lab.pk("property set maintenance-mode=" + on);
    }

    @Override
    public void setEnabled(boolean on) {
      lab.pk(on ? "resource enable db" : "resource disable db");
    }
  }

  record Pacemaker(HostLab lab) implements ComparedCluster {
    @Override
    public void startNode(String host) throws Exception {
      lab.start(
          host,
          "mkdir -p /run/resource-agents; corosync -c "
              + lab.file("corosync.conf")
              + " && pacemakerd; pkill -x corosync");
    }

    @Override
    public String process() {
      return "-x pacemakerd";
    }

    @Override
    public void load(Path cib) throws Exception {
      lab.eventually(
          () -> assertThat(type("crm_mon -1")).contains("Online: [ host1 host2 host3 ]"));
      type("cibadmin --replace --xml-file " + cib);
    }

    @Override
    public void moveRole(String host) throws Exception {
      type("crm_resource --move -r db-clone --promoted -N " + host);
    }

    @Override
    public void clearMove() throws Exception {
      type("crm_resource --clear -r db-clone");
    }

    @Override
    public void setScore(String host, int score) throws Exception {
      type("crm_attribute -l forever -n master-db -N " + host + " -v " + score);
    }

    @Override
    public void setMaintenance(boolean on) throws Exception {
      type("crm_attribute -n maintenance-mode -v " + on + " && crm_resource --wait");
    }

    @Override
    public void setEnabled(boolean on) throws Exception {
      type(
          "crm_resource -r db-clone --meta "
              + (on ? "-d target-role" : "-p target-role -v Stopped"));
    }

    @Override
    public void needNoMajority() throws Exception {
      type(
          "crm_attribute -n no-quorum-policy -v ignore && crm_attribute -n startup-fencing -v false");
    }

    private String type(String line) throws Exception {
      return lab.on("host2", line);
    }
  }
}
