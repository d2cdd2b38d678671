package io.pacekeeper.benchmarks.days;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** One instance. It carries out each line of its input and repeats it, and ends with that input. */
@EnableAutoConfiguration
public class Application {
  static final String TAKE_POOL = "take";
  static final String RETURN_POOL = "return";

  /** Takes the contender, and then properties of Spring. */
  public static void main(String[] args) throws Exception {
    Class<?>[] sources = {Application.class, Work.class, Contender.valueOf(args[0]).jobs};
    HikariDataSource pool = SpringApplication.run(sources, args).getBean(HikariDataSource.class);
    System.out.println("ready");
    List<Connection> taken = new ArrayList<>();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.equals(TAKE_POOL)) {
        takeAll(pool, taken);
      } else {
        for (Connection connection : taken) {
          connection.close();
        }
      }
      System.out.println(line);
    }
    Runtime.getRuntime().halt(0);
  }

  /** Also waits for the connection of the run that is under way. */
  private static void takeAll(HikariDataSource pool, List<Connection> taken) throws SQLException {
    do {
      taken.add(pool.getConnection());
    } while (taken.size() < pool.getMaximumPoolSize());
  }
}
