package io.pacekeeper.cli.demo;

/**
 * A line of the activity log: {@code <CLOCK_MONOTONIC ns> <node> <service> start|stop <token>}.
 *
 * @param nanos the time, by the clock that all processes of this host share
 * @param node the node's name
 * @param service the service's name
 * @param start true if the service began to start, false if it finished stopping
 * @param token the fencing token of the activation
 */
record ActivityEntry(long nanos, String node, String service, boolean start, long token) {
  static ActivityEntry parse(String text) {
    String[] words = text.split(" ", -1);
    return new ActivityEntry(
        Long.parseLong(words[0]),
        words[1],
        words[2],
        words[3].equals("start"),
        Long.parseLong(words[4]));
  }

  @Override
  public String toString() {
    return nanos + " " + node + " " + service + (start ? " start " : " stop ") + token;
  }
}
