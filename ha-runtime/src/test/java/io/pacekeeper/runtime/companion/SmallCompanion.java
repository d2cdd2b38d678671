package io.pacekeeper.runtime.companion;

import org.slf4j.LoggerFactory;

/** The main class of a companion that reports nothing to a store. */
final class SmallCompanion {
  private SmallCompanion() {}

  public static void main(String[] args) {
    CompanionProgram.run(settings ->
        new DeathReporter() {
          @Override
          public void open(Log log) {
            log.obstacle("");
            log.say("it was told " + settings.get("told"));
            log.say("it logs to " + LoggerFactory.getILoggerFactory().getClass().getName());
          }

          @Override
          public String confirm(String incarnation, long giveUpAtNanos) {
            return "nothing";
          }

          @Override
          public void close() {}
        });
  }
}
