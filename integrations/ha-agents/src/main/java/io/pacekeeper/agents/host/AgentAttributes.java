package io.pacekeeper.agents.host;

import com.google.common.collect.Sets;
import io.pacekeeper.core.cib.AttributeValue;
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
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the promotion scores and node attributes that agents set with Pacemaker's tools. */
final class AgentAttributes {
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

  /** Tells the node which attributes have changed. */
  synchronized void publish() throws IOException {
    Map<String, String> found = new TreeMap<>();
    for (Path place : List.of(folder.attributes(), folder.transientAttributes())) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(place, "[!.]*")) {
        for (Path file : files) {
          String name = file.getFileName().toString();
          if (!name.startsWith(SCORE) && found.size() < MAX_ATTRIBUTES) {
            found.put(name, read(file));
          }
        }
      }
    }
    for (String name : Sets.union(told.keySet(), found.keySet())) {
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
