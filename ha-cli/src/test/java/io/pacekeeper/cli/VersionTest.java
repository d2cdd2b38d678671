package io.pacekeeper.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.tools.ant.Project;
import org.apache.tools.ant.ProjectHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code pk --version}, and the step of the build that finds the commit in real repositories. */
@Tag("slow")
class VersionTest {
  private static final String PLAIN = "pk 1.2";

  @TempDir private Path folder;

  @Test
  void pkShowsWhatThisBuildHasWritten() throws IOException {
    String written = Files.readString(Path.of("target/classes/io/pacekeeper/cli/commit.txt"));

    assertThat(written).matches("(\\p{XDigit}{40,}( changed)?)?\n");
    assertThat(PkCall.pk(Map.of(), "--version").out().lines())
        .containsExactly(Version.line(null, written));
  }

  @Test
  void eachBuildShowsItsOwnCommit() throws Exception {
    Path clone = repository();
    assertThat(build(clone)).isEqualTo(PLAIN + " (commit " + head(clone) + ")");

    commit(clone, "second");
    assertThat(build(clone)).isEqualTo(PLAIN + " (commit " + head(clone) + ")");
  }

  @Test
  void aChangeOfAFileThatGitKnowsIsMarked() throws Exception {
    Path clone = repository();
    Files.writeString(clone.resolve("notes.txt"), "not added");
    assertThat(build(clone)).doesNotContain("uncommitted");

    Files.writeString(clone.resolve("pom.xml"), "edited");
    assertThat(build(clone)).endsWith(head(clone) + ", with uncommitted changes)");
  }

  @Test
  void aWorktreeShowsItsCommitAndNotThatOfTheMainCheckout() throws Exception {
    Path clone = repository();
    Path worktree = folder.resolve("work tree");
    git(clone, "worktree", "add", "--detach", worktree.toString());
    commit(worktree, "second");

    assertThat(build(worktree)).endsWith(head(worktree) + ")").doesNotContain(head(clone));
  }

  @Test
  void aShallowCloneShowsItsCommit() throws Exception {
    Path clone = repository();
    commit(clone, "second");
    git(folder, "clone", "--depth=1", clone.toUri().toString(), "shallow");

    assertThat(build(folder.resolve("shallow"))).endsWith(head(clone) + ")");
  }

  @Test
  void sourcesInsideAnotherRepositoryShowNoCommit() throws Exception {
    Path other = repository();
    build(other);
    Path sources = Files.createDirectory(other.resolve("unpacked"));
    assertThat(build(sources)).isEqualTo(PLAIN);

    Files.createDirectory(sources.resolve(".git"));
    assertThat(build(sources)).as("with a repository that is damaged").isEqualTo(PLAIN);
  }

  @Test
  void withoutTheProgramGitThereIsNoCommit() throws Exception {
    assertThat(build(repository(), Map.of("env.PATH", "none", "env.Path", "none")))
        .isEqualTo(PLAIN);
  }

  @Test
  void aSecondBuildOfACommitLeavesTheFileAlone() throws Exception {
    Path clone = repository();
    build(clone);
    FileTime old = FileTime.fromMillis(1_000_000);
    Files.setLastModifiedTime(written(), old);

    build(clone);

    assertThat(Files.getLastModifiedTime(written())).isEqualTo(old);
  }

  private String build(Path sources) throws IOException {
    return build(sources, Map.of());
  }

  /** Runs the step of the build, and returns what pk would show. */
  private String build(Path sources, Map<String, String> properties) throws IOException {
    Project ant = new Project();
    ant.init();
    ant.setUserProperty("sources", sources.toString());
    ant.setUserProperty("work", folder.resolve("work").toString());
    ant.setUserProperty("classes", written().getParent().toString());
    properties.forEach(ant::setUserProperty);
    ProjectHelper.configureProject(ant, Path.of("src/main/ant/commit.xml").toFile());
    ant.executeTarget(ant.getDefaultTarget());
    return Version.line("1.2", Files.readString(written()));
  }

  private Path written() {
    return folder.resolve("classes/commit.txt");
  }

  private Path repository() throws Exception {
    Path clone = Files.createDirectory(folder.resolve("a clone"));
    git(clone, "init");
    commit(clone, "first");
    return clone;
  }

  private void commit(Path clone, String content) throws Exception {
    Files.writeString(clone.resolve("pom.xml"), content);
    git(clone, "add", "pom.xml");
    git(clone, "-c", "user.name=Ann", "-c", "user.email=ann@example.com", "commit", "-m", content);
  }

  private String head(Path clone) throws Exception {
    return git(clone, "rev-parse", "--short=12", "HEAD");
  }

  private String git(Path directory, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    Path output = folder.resolve("git.out");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    // In a hook of git, these variables name the developer's repository. Their settings may sign.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_NOSYSTEM", "1");
    builder.environment().put("GIT_CONFIG_GLOBAL", folder.resolve("no settings").toString());
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      return abort("git is not installed");
    }
    try {
      assertThat(process.waitFor(30, SECONDS)).as("%s has ended", command).isTrue();
    } finally {
      process.destroyForcibly();
    }
    String text = Files.readString(output).strip();
    assertThat(process.exitValue()).as(text).isZero();
    return text;
  }
}
