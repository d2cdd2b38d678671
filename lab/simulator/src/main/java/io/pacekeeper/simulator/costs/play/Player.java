package io.pacekeeper.simulator.costs.play;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.simulator.costs.draw.Draw;
import io.pacekeeper.simulator.costs.tally.Costs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The program that plays on one build. Without arguments it answers each seed on its input with a
 * line of costs. With a seed, and optionally the number of an incident, it prints a trace.
 */
public final class Player {
  /** In real time. A play needs seconds, unless the build runs in circles. */
  private static final int MINUTES_FOR_A_PLAY = 5;

  private Player() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length > 0) {
      Draw draw = Draw.of(Long.parseLong(args[0]));
      Draw chosen = args.length > 1 ? draw.withOnlyIncident(Integer.parseInt(args[1])) : draw;
      System.out.println(chosen);
      System.out.println("costs: " + play(chosen, System.out::println));
    } else {
      BufferedReader seeds = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String seed = seeds.readLine(); seed != null; seed = seeds.readLine()) {
        System.out.println(play(Draw.of(Long.parseLong(seed)), line -> {}));
      }
    }
  }

  private static Costs play(Draw draw, Consumer<String> trace) throws InterruptedException {
    FutureTask<Costs> play = new FutureTask<>(() -> Play.costsOf(draw, trace));
    Thread.ofPlatform().name("play").daemon().start(play);
    try {
      return play.get(MINUTES_FOR_A_PLAY, TimeUnit.MINUTES);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the play has not come to its end: " + draw, e);
    }
  }
}
