package io.pacekeeper.agents.host;

import com.google.common.collect.Sets;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.status.UnsupportedCalls;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the promotion scores and node attributes that agents set with Pacemaker's tools. */
final class AgentAttributes {
  private static final Logger LOG = LoggerFactory.getLogger(AgentAttributes.class);
  private static final String SCORE = "master-";

  /** The same limits as for the attributes that an application sets. */
  private static final int MAX_ATTRIBUTES = 100;

  private static final int MAX_LENGTH = 128;

  /** As in Pacemaker, an instance without a score is not promoted. */
  private static final int NO_SCORE = -1;

  private final AgentFolder folder;
  private final BiConsumer<String, @Nullable String> node;
  private Map<String, String> told = Map.of();

  AgentAttributes(AgentFolder folder, BiConsumer<String, @Nullable String> node) {
    this.folder = folder;
    this.node = node;
  }

  int promotionScore(String instance) throws IOException {
    try {
      return AttributeValue.score(read(folder.transientAttributes().resolve(SCORE + instance)));
    } catch (IllegalArgumentException e) {
      return NO_SCORE;
    }
  }

  /** Ends the warning for an instance that is not active. The log keeps the call. */
  synchronized void forgetUnsupportedCall(String instance) throws IOException {
    Path note = folder.unsupportedCall(instance);
    String call = read(note);
    if (Files.deleteIfExists(note)) {
      LOG.warn("the agent of {} has called {}, which is not supported", instance, call);
    }
  }

  /** Tells the node which attributes have changed. */
  synchronized void publish() throws IOException {
    Map<String, String> found = new TreeMap<>();
    // These have a limit of their own, so that they displace nothing that a rule needs.
    Map<String, String> calls = new TreeMap<>();
    for (Path place : List.of(folder.attributes(), folder.transientAttributes())) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(place, "[!.]*")) {
        for (Path file : files) {
          String name = file.getFileName().toString();
          Map<String, String> kind = name.startsWith(UnsupportedCalls.ATTRIBUTE) ? calls : found;
          if (!name.startsWith(SCORE) && kind.size() < MAX_ATTRIBUTES) {
            kind.put(name, read(file));
          }
        }
      }
    }
    found.putAll(calls);
    Set<String> names = Sets.union(told.keySet(), found.keySet());
    for (String name : names) {
      if (!Objects.equals(told.get(name), found.get(name))) {
        node.accept(name, found.get(name));
      }
    }
    told = found;
  }

  private static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_LENGTH), StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      return "";
    }
  }
}
