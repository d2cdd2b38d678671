package io.pacekeeper.examples.billing;

import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.jobs.HaJob;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** An application with the manual's two recipes for placing jobs, and a job without a schedule. */
@EnableAutoConfiguration
@Import({
  BackOffice.Journal.class,
  BackOffice.Exports.class,
  BackOffice.Mails.class,
  BackOffice.Repairs.class
})
public class BackOffice {
  static final String SCHEMA = "create table run (number serial, job text, node text)";

  record Journal(JdbcTemplate db, Environment settings) {
    void add(String job) {
      db.update(
          "insert into run (job, node) values (?, ?)",
          job,
          settings.getRequiredProperty("pacekeeper.node"));
    }
  }

  @Location(rule = "#uname ne node1 and #uname ne node2", score = -Score.INFINITY)
  static class Exports {
    private final Journal journal;

    Exports(Journal journal) {
      this.journal = journal;
    }

    @Transactional
    @HaJob(value = "export", cron = "* * * * * *")
    public void write() {
      journal.add("export");
    }
  }

  @Location(rule = "role eq web", score = -Score.INFINITY)
  interface NotOnWeb {}

  /** Unlike the other beans with jobs, it has no proxy. */
  static class Mails implements NotOnWeb {
    private final Journal journal;

    Mails(Journal journal) {
      this.journal = journal;
    }

    @HaJob(value = "mail", cron = "* * * * * *")
    public void send() {
      journal.add("mail");
    }
  }

  static class Repairs implements NotOnWeb {
    private final Journal journal;

    Repairs(Journal journal) {
      this.journal = journal;
    }

    @Transactional
    @HaJob(value = "repair", cron = "@manual", timeout = "1min")
    public void repair() {
      journal.add("repair");
    }
  }

  public static void main(String[] arguments) {
    SpringApplication.run(BackOffice.class, arguments);
  }
}
