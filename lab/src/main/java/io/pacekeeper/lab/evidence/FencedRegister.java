package io.pacekeeper.lab.evidence;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;

/**
 * A file that remembers the largest fencing token and refuses smaller ones. That is the minimum
 * that a store needs to be safe from late writes of an old activation. Any number of processes may
 * write to one; within a process, one thread at a time.
 */
public final class FencedRegister implements Closeable {
  /** The fixed length of an entry, so that each write replaces the previous one completely. */
  private static final int LENGTH = 60;

  private final FileChannel channel;

  /** The result of a write. */
  public enum Answer {
    /** It was stored. */
    WRITTEN,
    /** The register has seen a larger token. */
    REFUSED,
    /** Another process was writing; nothing was stored. */
    BUSY
  }

  /**
   * The last write.
   *
   * @param token the fencing token of the writer
   * @param nanos when, on the host's monotonic clock
   * @param wallMillis when, on the writer's wall clock
   */
  public record Content(long token, long nanos, long wallMillis) {}

  private FencedRegister(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Opens a register, and creates it if necessary.
   *
   * @throws IOException if that cannot be done
   */
  public static FencedRegister open(Path file) throws IOException {
    return new FencedRegister(
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  /**
   * Writes with a fencing token. The comparison and the write are atomic.
   *
   * @throws IOException if the file cannot be read or written
   */
  public Answer write(long token) throws IOException {
    // Do not wait for the lock: a process that is frozen during a write would block all others.
    try (FileLock lock = channel.tryLock()) {
      if (lock == null) {
        return Answer.BUSY;
      }
      byte[] before = new byte[LENGTH];
      if (channel.read(ByteBuffer.wrap(before), 0) == LENGTH && parse(before).token() > token) {
        return Answer.REFUSED;
      }
      String text =
          String.format(
              Locale.ROOT,
              "%19d %19d %19d\n",
              token,
              System.nanoTime(),
              System.currentTimeMillis());
      channel.write(ByteBuffer.wrap(text.getBytes(US_ASCII)), 0);
      return Answer.WRITTEN;
    } catch (OverlappingFileLockException e) {
      return Answer.BUSY;
    }
  }

  /**
   * Returns what was written last, if anything was.
   *
   * @throws IOException if the file is there and cannot be read
   */
  public static Optional<Content> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    byte[] bytes = Files.readAllBytes(file);
    return bytes.length == LENGTH ? Optional.of(parse(bytes)) : Optional.empty();
  }

  private static Content parse(byte[] bytes) {
    String[] words = new String(bytes, US_ASCII).strip().split(" +");
    return new Content(
        Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
