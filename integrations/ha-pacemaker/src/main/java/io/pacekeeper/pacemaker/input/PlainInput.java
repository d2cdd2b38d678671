package io.pacekeeper.pacemaker.input;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;

/**
 * A PlainInput is what people mean by a file: the content if it is compressed with gzip or bzip2,
 * and {@code cib.xml} if it is an archive, as {@code crm_report} makes them.
 */
public final class PlainInput {
  /** An archive is compressed, and so may be what is in it. */
  private static final int MAX_LAYERS = 4;

  /** The header of an archive. */
  private static final int MAX_SIGN = 512;

  private static final String WANTED = "cib.xml";

  private PlainInput() {}

  /**
   * Returns the content of a stream. Closing it closes nothing.
   *
   * @throws IOException if the stream fails, or is compressed in a way that cannot be read
   */
  public static InputStream of(InputStream file) throws IOException {
    BufferedInputStream plain = buffered(file);
    for (int layer = 0; layer < MAX_LAYERS; layer++) {
      byte[] start = start(plain);
      if (begins(start, 0x1F, 0x8B)) {
        plain = unpacked("gzip", plain, GZIPInputStream::new);
      } else if (begins(start, 'B', 'Z', 'h')) {
        // Parallel versions of bzip2 write several streams one after the other.
        plain = unpacked("bzip2", plain, in -> new BZip2CompressorInputStream(in, true));
      } else if (TarArchiveInputStream.matches(start, start.length)) {
        plain = buffered(wanted(new TarArchiveInputStream(plain)));
      } else {
        refuse(start);
        break;
      }
    }
    return plain;
  }

  /** A program whose data can be read. */
  private interface Unpacker {
    InputStream open(InputStream packed) throws IOException;
  }

  private static BufferedInputStream unpacked(String program, InputStream packed, Unpacker unpacker)
      throws IOException {
    try {
      return buffered(new UnpackedInput(program, unpacker.open(packed)));
    } catch (IOException | RuntimeException e) {
      throw damaged(program, e);
    }
  }

  private static IOException damaged(String program, Exception cause) {
    return new IOException("the " + program + " data are damaged or cut off", cause);
  }

  private static BufferedInputStream buffered(InputStream in) {
    return new BufferedInputStream(in, 1 << 16);
  }

  private static byte[] start(BufferedInputStream in) throws IOException {
    in.mark(MAX_SIGN);
    byte[] start = in.readNBytes(MAX_SIGN);
    in.reset();
    return start;
  }

  private static boolean begins(byte[] start, int... sign) {
    if (start.length < sign.length) {
      return false;
    }
    for (int i = 0; i < sign.length; i++) {
      if ((start[i] & 0xFF) != sign[i]) {
        return false;
      }
    }
    return true;
  }

  private static void refuse(byte[] start) throws IOException {
    String program =
        begins(start, 0xFD, '7', 'z', 'X', 'Z')
            ? "xz"
            : begins(start, 0x28, 0xB5, 0x2F, 0xFD)
                ? "zstd"
                : begins(start, 'P', 'K', 3, 4) ? "zip" : "";
    if (!program.isEmpty()) {
      throw new IOException(
          "it is compressed with "
              + program
              + ", and only gzip and bzip2 are supported: unpack it");
    }
  }

  /** Returns an archive at the first file that is wanted, in whatever folder that is. */
  private static InputStream wanted(TarArchiveInputStream archive) throws IOException {
    TarArchiveEntry entry = archive.getNextEntry();
    while (entry != null && !isWanted(entry)) {
      entry = archive.getNextEntry();
    }
    if (entry == null) {
      throw new IOException("the archive has no " + WANTED + ": unpack it and name the file");
    }
    return archive;
  }

  private static boolean isWanted(TarArchiveEntry entry) {
    String name = entry.getName();
    return entry.isFile()
        && entry.getSize() > 0
        && name.substring(name.lastIndexOf('/') + 1).equals(WANTED);
  }

  /** An UnpackedInput says in plain words that what it unpacks is damaged. */
  private static final class UnpackedInput extends FilterInputStream {
    private final String program;

    UnpackedInput(String program, InputStream in) {
      super(in);
      this.program = program;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      try {
        return super.read(buffer, offset, length);
      } catch (IOException | RuntimeException e) {
        throw damaged(program, e);
      }
    }
  }
}
