package io.pacekeeper.pacemaker.input;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The XmlText is the text of an XML document in the encoding that its first bytes or its
 * declaration name. What is not in that encoding is an error, and is not replaced.
 */
public final class XmlText {
  private static final int MAX_DECLARATION = 256;
  private static final Pattern DECLARED =
      Pattern.compile("^<\\?xml\\s[^>]*encoding\\s*=\\s*[\"']([A-Za-z0-9._:-]+)[\"']");

  private XmlText() {}

  /**
   * Returns a document as text, without a byte order mark.
   *
   * @throws UnsupportedEncodingException if it names an encoding that is unknown here
   * @throws IOException if the stream fails
   */
  public static Reader of(InputStream in) throws IOException {
    BufferedInputStream buffered = new BufferedInputStream(in);
    buffered.mark(MAX_DECLARATION);
    byte[] start = buffered.readNBytes(MAX_DECLARATION);
    buffered.reset();
    int first = start.length < 2 ? 0 : (start[0] & 0xFF) << 8 | (start[1] & 0xFF);
    switch (first) {
      case 0xFEFF, 0xFFFE -> buffered.skipNBytes(2);
      case 0xEFBB -> buffered.skipNBytes(3);
      default -> {
        // has no byte order mark
      }
    }
    Charset charset =
        switch (first) {
          case 0xFEFF, 0x003C -> StandardCharsets.UTF_16BE;
          case 0xFFFE, 0x3C00 -> StandardCharsets.UTF_16LE;
          case 0xEFBB -> StandardCharsets.UTF_8;
          default -> declared(new String(start, StandardCharsets.ISO_8859_1));
        };
    return new InputStreamReader(
        buffered,
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT));
  }

  private static Charset declared(String start) throws UnsupportedEncodingException {
    Matcher declaration = DECLARED.matcher(start);
    if (!declaration.find()) {
      return StandardCharsets.UTF_8;
    }
    String name = declaration.group(1);
    try {
      return Charset.forName(name);
    } catch (IllegalArgumentException e) {
      throw new UnsupportedEncodingException(name);
    }
  }
}
