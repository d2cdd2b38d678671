package io.pacekeeper.api;

/**
 * The hash that {@link ShardOwner#shardOf} specifies. It encodes the key on the way, so that it
 * allocates nothing. Applications store what follows from it: its results must never change.
 */
final class KeyHash {
  private KeyHash() {}

  static int of(String key) {
    int hash = 0;
    int at = 0;
    // Four characters of ASCII are one block.
    for (; at < key.length() - 3; at += 4) {
      int a = key.charAt(at);
      int b = key.charAt(at + 1);
      int c = key.charAt(at + 2);
      int d = key.charAt(at + 3);
      if ((a | b | c | d) >= 0x80) {
        break;
      }
      hash = add(hash, a | (b << 8) | (c << 16) | (d << 24));
    }

    int bytes = at;
    int block = 0;
    while (at < key.length()) {
      int point = key.codePointAt(at);
      at += Character.charCount(point);
      int rest = utf8(point);
      do {
        block |= (rest & 0xff) << (8 * (bytes & 3));
        bytes++;
        if ((bytes & 3) == 0) {
          hash = add(hash, block);
          block = 0;
        }
        rest >>>= 8;
      } while (rest != 0);
    }

    hash ^= scramble(block) ^ bytes;
    hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
    hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
    return hash ^ (hash >>> 16);
  }

  /** Returns the bytes of a code point, with the first in the lowest bits. */
  private static int utf8(int point) {
    if (point < 0x80) {
      return point;
    } else if (point < 0x800) {
      return 0xc0 | (point >> 6) | (following(point) << 8);
    }
    int lastTwo = following(point >> 6) | (following(point) << 8);
    if (point < 0x10000) {
      return Character.isSurrogate((char) point) ? '?' : 0xe0 | (point >> 12) | (lastTwo << 8);
    }
    return 0xf0 | (point >> 18) | (following(point >> 12) << 8) | (lastTwo << 16);
  }

  private static int following(int bits) {
    return 0x80 | (bits & 0x3f);
  }

  private static int add(int hash, int block) {
    return Integer.rotateLeft(hash ^ scramble(block), 13) * 5 + 0xe6546b64;
  }

  private static int scramble(int block) {
    return Integer.rotateLeft(block * 0xcc9e2d51, 15) * 0x1b873593;
  }
}
