package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.json.CodeList;
import io.pacekeeper.zookeeper.json.DocumentChunks;
import io.pacekeeper.zookeeper.json.DocumentParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Reads documents without blocking or throwing. A malformed document becomes a {@link Stored} that
 * describes the problem.
 *
 * <p>A split document is read with all its parts in one request, which a server answers atomically.
 * The parts can still disagree if a write has just changed their number; the document is then read
 * again.
 *
 * <p>Every node reads all member documents, so a join costs about 2N reads among N nodes, and each
 * resync costs N. The estimate in {@code docs/configuration.md} assumes 400 bytes for a request and
 * its answer. A read of a member can be larger, because it can carry the ids of up to 1,000
 * resources.
 */
public final class DocumentReader {
  /** How often a document with inconsistent parts is read before it counts as unreadable. */
  private static final int MAX_ATTEMPTS = 5;

  private final ZnodePaths paths;
  private final LastReadings lastReadings;
  private final @Nullable CodeLists codeLists;

  /** Creates a reader that leaves code lists out. A companion has no use and no memory for them. */
  public DocumentReader(ZnodePaths paths, LastReadings lastReadings) {
    this(paths, lastReadings, null);
  }

  DocumentReader(ZnodePaths paths, LastReadings lastReadings, @Nullable CodeLists codeLists) {
    this.paths = paths;
    this.lastReadings = lastReadings;
    this.codeLists = codeLists;
  }

  /** Records that a chunk was overwritten, which only happens through damage or its repair. */
  void chunkChanged(DocumentKey key) {
    lastReadings.distrust(key);
  }

  /** Records that the server has just listed these documents of a kind. */
  void listed(DocumentKey.Kind kind, List<String> names) {
    lastReadings.retain(kind, Set.copyOf(names));
  }

  /** Serializes and parses a document, to warm up the code that reads it. */
  static void rehearse(DocumentKey key, Document document) {
    JsonObject json = DocumentFormat.parse(DocumentFormat.bytes(DocumentFormat.write(document)));
    DocumentFormat.read(key.kind(), JsonReader.of(json));
  }

  /** Receives the result of a read. One of its methods is called once, on any thread. */
  public interface Answer {
    void found(Stored stored);

    void absent();

    /** The read failed, so the document's state is unknown. */
    void failed(Code code);
  }

  /** Reads a document. */
  public void read(ZooKeeper zooKeeper, DocumentKey key, Answer answer) {
    new Reading(zooKeeper, key, answer).begin();
  }

  /** The reading of one document. */
  private final class Reading {
    private final ZooKeeper zooKeeper;
    private final DocumentKey key;
    private final String path;
    private final Answer answer;

    /** The parts or chunks that the document needs. */
    private final Map<String, byte[]> children = new ConcurrentHashMap<>();

    /** The names of all existing parts and chunks. */
    private Set<String> present = Set.of();

    private @Nullable String mark;
    private Stat stat = new Stat();
    private byte[] own = new byte[0];
    private int failures;

    Reading(ZooKeeper zooKeeper, DocumentKey key, Answer answer) {
      this.zooKeeper = zooKeeper;
      this.key = key;
      this.path = paths.of(key);
      this.answer = answer;
    }

    void begin() {
      if (key.kind() == DocumentKey.Kind.LEASE && lastReadings.newest(key) == null) {
        // Read the lease and its mark in one request, or a new node's member document would arrive
        // before its lease.
        readWithParts(0);
        return;
      }
      zooKeeper.getData(
          path,
          false,
          (rc, p, ctx, data, read) -> {
            if (rc != Code.OK.intValue() || read == null) {
              notRead(Code.get(rc));
              return;
            }
            take(read, data, List.of());
            StoredForm last = lastForm();
            if (stat.getNumChildren() == 0 || takeKnownMark()) {
              finish();
            } else {
              readWithParts(
                  last != null && !last.hasChunks() && failures == 0
                      ? last.children().size()
                      : parts());
            }
          },
          null);
    }

    /** Reuses the known mark, which never changes, so that reading a renewal takes one request. */
    private boolean takeKnownMark() {
      LastReadings.Reading last = lastReadings.newest(key);
      if (last != null && last.created() == stat.getCzxid() && stat.getPzxid() == stat.getCzxid()) {
        mark = last.mark();
      }
      return mark != null;
    }

    private void take(Stat read, byte @Nullable [] data, List<String> names) {
      if (read.getMzxid() != stat.getMzxid()) {
        failures = Math.min(failures, 1); // A concurrent write is not damage.
      }
      stat = read;
      own = data == null ? new byte[0] : data;
      children.clear();
      mark = key.kind() == DocumentKey.Kind.LEASE ? LeaseIdentity.find(names) : null;
      present =
          names.isEmpty()
              ? Set.of()
              : Set.copyOf(names.stream().filter(DocumentParts::isPartOrChunk).toList());
    }

    private @Nullable StoredForm lastForm() {
      LastReadings.Reading last = lastReadings.newest(key);
      return last == null ? null : last.form();
    }

    private int parts() {
      try {
        DocumentParts.Header header = DocumentParts.takeHeader(DocumentFormat.parse(own));
        return header == null ? 0 : header.count();
      } catch (IllegalArgumentException e) {
        return 0; // The next step reports the error.
      }
    }

    /** Reads the document's own znode, the names of its children and {@code count} parts. */
    private void readWithParts(int count) {
      List<Op> operations = new ArrayList<>(List.of(Op.getData(path), Op.getChildren(path)));
      for (int part = 0; part < count; part++) {
        operations.add(Op.getData(path + "/" + DocumentParts.name(part)));
      }
      zooKeeper.multi(
          operations,
          (rc, p, ctx, results) -> {
            if (results == null || results.size() != operations.size()) {
              notRead(Code.get(rc));
            } else if (results.get(0) instanceof OpResult.GetDataResult read
                && results.get(1) instanceof OpResult.GetChildrenResult names) {
              take(read.getStat(), read.getData(), names.getChildren());
              for (int part = 0; part < count; part++) {
                if (results.get(part + 2) instanceof OpResult.GetDataResult content) {
                  put(DocumentParts.name(part), content.getData());
                }
              }
              readChunks();
            } else {
              notRead(codeOf(results.get(0)));
            }
          },
          null);
    }

    /**
     * Reads each new chunk with its own request, because together they may exceed a reply's limit.
     */
    private void readChunks() {
      StoredForm last = lastForm();
      PendingReplies tally =
          new PendingReplies(
              1,
              code -> {
                if (code == Code.OK) {
                  finish();
                } else {
                  answer.failed(code);
                }
              });
      for (String name : present.stream().filter(DocumentChunks::isName).toList()) {
        byte[] known = last == null ? null : last.children().get(name);
        put(name, known);
        if (known == null) {
          tally.expect();
          zooKeeper.getData(
              path + "/" + name,
              false,
              (rc, p, ctx, data, read) -> {
                put(name, data);
                tally.arrived(Code.get(rc));
              },
              null);
        }
      }
      tally.arrived(Code.OK);
    }

    private void put(String name, byte @Nullable [] content) {
      children.put(name, content == null ? new byte[0] : content);
    }

    private void notRead(Code code) {
      if (code == Code.NONODE) {
        lastReadings.forget(key);
        answer.absent();
      } else {
        answer.failed(code);
      }
    }

    /** Builds the document from the data that was read. */
    private void finish() {
      LastReadings.Reading last = lastReadings.newest(key);
      StoredForm form = last == null ? null : last.form();
      UnknownFields extras = last == null ? UnknownFields.NONE : last.extras();
      StoredForm same =
          key.kind() == DocumentKey.Kind.DECLARED ? lastReadings.declarations(own, children) : null;
      if (same != null) {
        form = same;
        extras = UnknownFields.NONE;
      } else if (form == null || !form.holds(own, children)) {
        try {
          JsonObject json = joined();
          String codeList = key.kind() == DocumentKey.Kind.MEMBER ? CodeList.takeName(json) : null;
          JsonReader fields = JsonReader.of(json);
          form =
              new StoredForm(
                  own, Map.copyOf(children), codeList, DocumentFormat.read(key.kind(), fields));
          extras = fields.extras();
        } catch (RuntimeException e) {
          unreadable(DocumentFormat.problem(e), !present.isEmpty());
          return;
        }
      }
      if (mark != null && !mark.equals(LeaseIdentity.named(extras))) {
        unreadable("it was written for an earlier lease of that name", false);
      } else {
        addCode(form, extras);
      }
    }

    private JsonObject joined() {
      JsonObject json = DocumentFormat.parse(own);
      List<String> chunks = json.has("chunks") ? DocumentChunks.names(json) : List.of();
      if (!chunks.isEmpty()) {
        children.keySet().retainAll(Set.copyOf(chunks));
        return DocumentFormat.parse(DocumentChunks.join(chunks, children));
      }
      children.keySet().removeIf(DocumentChunks::isName);
      DocumentParts.Header header = DocumentParts.takeHeader(json);
      for (int part = 0; header != null && part < header.count(); part++) {
        DocumentParts.join(json, header, part, content(part));
      }
      return json;
    }

    private JsonObject content(int part) {
      byte[] data = children.get(DocumentParts.name(part));
      if (data == null) {
        throw new IllegalArgumentException("its part " + part + " is missing");
      }
      try {
        return DocumentFormat.parse(data);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("in its part " + part + " " + e.getMessage(), e);
      }
    }

    private void addCode(StoredForm form, UnknownFields extras) {
      String name = form.codeList();
      if (name == null
          || codeLists == null
          || !(form.document() instanceof MemberDocument member)) {
        found(form, extras, null);
        return;
      }
      codeLists.read(
          zooKeeper,
          key.node(),
          name,
          code -> found(new StoredForm(own, Map.of(), name, member.withAgents(code)), extras, null),
          error -> {
            if (error == Code.NONODE) {
              unreadable("its code list is missing or damaged", true);
            } else {
              answer.failed(error);
            }
          });
    }

    private void unreadable(String problem, boolean mayHaveChanged) {
      if (mayHaveChanged && ++failures < MAX_ATTEMPTS) {
        begin();
      } else {
        found(null, UnknownFields.NONE, problem);
      }
    }

    private void found(@Nullable StoredForm form, UnknownFields extras, @Nullable String problem) {
      lastReadings.note(key, new LastReadings.Reading(stat, mark, present, extras, form));
      answer.found(
          new Stored(
              key,
              stat.getVersion(),
              stat.getMzxid(),
              stat.getEphemeralOwner(),
              stat.getCzxid(),
              form == null ? null : form.document(),
              problem));
    }

    private static Code codeOf(OpResult result) {
      return result instanceof OpResult.ErrorResult error
          ? Code.get(error.getErr())
          : Code.SYSTEMERROR;
    }
  }
}
