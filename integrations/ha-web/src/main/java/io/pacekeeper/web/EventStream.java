package io.pacekeeper.web;

import com.google.common.collect.Sets;
import io.pacekeeper.api.HaException;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonTrees;
import io.pacekeeper.store.json.StatusJson;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/**
 * Sends one viewer what changes, as server-sent events: at first every part, then those that
 * differ.
 */
record EventStream(ClusterFeed feed, Session session, PageSettings settings) {
  /** The page notices a silent connection by missing events. */
  private static final Duration HEARTBEAT = Duration.ofSeconds(1);

  /** How soon a viewer whose role was revoked is logged out. */
  private static final Duration CHECK_EVERY = Duration.ofSeconds(30);

  void send(HttpServletResponse response) throws InterruptedException {
    response.setContentType("text/event-stream;charset=UTF-8");
    response.setHeader("X-Accel-Buffering", "no");
    feed.follow();
    ClusterFeed.Snapshot sent = new ClusterFeed.Snapshot(-1, null, Map.of(), null);
    try {
      OutputStream out = response.getOutputStream();
      while (!feed.isClosed()) {
        ClusterFeed.Snapshot next = feed.await(sent.number(), HEARTBEAT);
        if (next.problem() == null) {
          session.check(CHECK_EVERY);
        }
        if (session.isOver(settings)) {
          return;
        }
        out.write(("data: " + event(sent, next) + "\n\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
        session.use();
        sent = next;
      }
    } catch (IOException | HaException e) {
      // The viewer is gone, or the store cannot confirm the login. The page connects again.
    }
  }

  private static String event(ClusterFeed.Snapshot sent, ClusterFeed.Snapshot next) {
    JsonObject event =
        new JsonObject().put("now", System.currentTimeMillis()).put("problem", next.problem());
    JsonObject parts = event.putObject("parts");
    if (sent.number() != next.number()) {
      next.parts()
          .forEach((key, json) -> {
            if (!json.equals(sent.parts().get(key))) {
              parts.put(key, new JsonTrees.Raw(json));
            }
          });
      Sets.difference(sent.parts().keySet(), next.parts().keySet())
          .forEach(key -> parts.put(key, null));
    }
    return StatusJson.line(event);
  }
}
