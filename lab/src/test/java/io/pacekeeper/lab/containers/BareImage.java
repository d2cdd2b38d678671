package io.pacekeeper.lab.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.programs.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * A read-only root folder with only a JRE, its libraries, and the application where Jib puts it. It
 * runs as {@code nobody}: either Jib's entry point with a pod's {@code /dev/shm}, or the commands
 * of {@code without-shell.yaml} with a volume at {@code /tmp}.
 */
final class BareImage {
  private static final Path RECIPE = Path.of("../ha-examples/kubernetes/without-shell.yaml");

  /** Its arguments are the command of the init container. */
  private static final String BUILD =
      """
      umask 022
      mkdir -p init/bin init/script root/jre/bin root/app root/dev/shm root/etc root/proc root/tmp
      mkdir -m 777 init/guard
      for name in cp sh sleep; do cp "$(command -v busybox)" init/bin/$name; done
      install -m 644 "$SCRIPT" init/script
      PATH=/bin "$(command -v chroot)" --userspec=65534:65534 init "$@"
      mv init/guard root

      cd root
      cp "$JRE/bin/java" jre/bin
      (cd "$JRE" && find -L lib conf -type f ! -name src.zip -exec cp -L --parents -t "$OLDPWD/jre" {} +)
      ldd jre/bin/java jre/lib/server/libjvm.so jre/lib/libnio.so jre/lib/libzip.so |
        grep -oE '[[:space:]](/usr)?/lib[^ ]*' | sort -u | xargs cp -L --parents -t .
      touch dev/null dev/random dev/urandom
      echo "127.0.0.1 localhost $(uname -n)" >etc/hosts
      IFS=: count=0 paths=
      for entry in $ENTRIES; do
        [ -e "$entry" ] || continue
        count=$((count + 1))
        cp -r "$entry" "app/$count-${entry##*/}"
        paths=$paths:/app/$count-${entry##*/}
      done
      echo "${paths#:}" >app/jib-classpath-file
      echo "$MAIN" >app/jib-main-class-file
      chmod -R a+rX .
      """;

  /** Its arguments are the root folder, the volume, its place and the command. */
  private static final String ENTER =
      """
      root=$0 chroot=$(command -v chroot)
      mount --bind -o ro "$root" "$root"
      chmod 777 "$1"
      mount --bind "$1" "$root$2"
      mount -t proc proc "$root/proc"
      for name in null random urandom; do mount --bind /dev/$name "$root/dev/$name"; done
      shift 2
      exec env -i PATH=/jre/bin "JAVA_TOOL_OPTIONS=$JAVA_TOOL_OPTIONS" "$chroot" --userspec=65534:65534 "$root" "$@"
      """;

  private final Path folder;

  BareImage(Path folder) {
    this.folder = folder;
  }

  void build() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("sh", "-ec", BUILD, "build"));
    command.addAll(words("command:", 0));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(Files.createDirectory(folder).toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "SCRIPT",
                Layout.SCRIPT.toString(),
                "JRE",
                System.getProperty("java.home"),
                "ENTRIES",
                System.getProperty("java.class.path"),
                "MAIN",
                ContainedShop.class.getName()));
    ChildJvm.Ended built = ChildJvm.run(folder.resolve("output"), builder);
    assertThat(built.status()).as(built.output()).isZero();
  }

  List<String> command(Layout layout, Path volume) throws IOException {
    boolean guarded = layout.has("pk-guard");
    return Stream.of(
            List.of("sh", "-ec", ENTER, folder.resolve("root").toString(), volume.toString()),
            List.of(guarded ? "/tmp" : "/dev/shm"),
            guarded ? words("command:", 1) : List.<String>of(),
            words("# args:", 0))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the list in one of the recipe's lines with this key. */
  private static List<String> words(String key, int index) throws IOException {
    List<String> lines =
        Files.readAllLines(RECIPE).stream()
            .map(String::strip)
            .filter(line -> line.startsWith(key))
            .toList();
    return new Yaml().load(lines.get(index).substring(key.length()));
  }
}
