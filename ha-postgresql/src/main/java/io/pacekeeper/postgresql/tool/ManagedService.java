package io.pacekeeper.postgresql.tool;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a provider has set on its servers, and a user cannot change. */
public enum ManagedService {
  RDS("rds_superuser", false),
  NEON("neon_superuser", true);

  private final String role;
  private final boolean keepsCommitsElsewhere;

  ManagedService(String role, boolean keepsCommitsElsewhere) {
    this.role = role;
    this.keepsCommitsElsewhere = keepsCommitsElsewhere;
  }

  /** Returns the role of its customers' administrators, which may write all tables. */
  public String role() {
    return role;
  }

  /** Returns whether commits are safe although the server itself does not sync its disk. */
  public boolean keepsCommitsElsewhere() {
    return keepsCommitsElsewhere;
  }

  static List<String> roles() {
    return Arrays.stream(values()).map(ManagedService::role).toList();
  }

  static @Nullable ManagedService withRole(@Nullable String role) {
    return Arrays.stream(values()).filter(one -> one.role.equals(role)).findAny().orElse(null);
  }
}
