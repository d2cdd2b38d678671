# shellcheck shell=bash
# Replaces the database of this host by one that can follow the primary. The old folder is neither changed nor deleted.
# The caller has sourced database.sh, and defines how to reach the cluster:
#
#   attribute HOST NAME    prints a permanent attribute, or nothing
#   forget NAME            removes such an attribute of this host
#   may_replace            fails if the folder has to stay after all
# shellcheck disable=SC2154

# Sets primary: how a standby connects to it.
find_primary() {
  primary="$(as_postgres "$bin/postgres" -D "$data" -C primary_conninfo) dbname=postgres connect_timeout=10"
  # Under this host's name, a copy that is being tried would confirm writes.
  primary+=" application_name=pk-paf"
}

has_address() {
  [ -n "$(ip -brief address show to "$(sed -n 's/\(.* \|^\)host=\([^ ]*\).*/\2/p' <<<"$primary")")" ]
}

ask_primary() { # SQL [SECONDS]
  as_postgres timeout "${2:-20}" "$bin/psql" "$primary" -XqAt -v ON_ERROR_STOP=1 -c "$1"
}

primary_timeline() {
  local file
  file=$(ask_primary 'select pg_walfile_name(pg_current_wal_lsn())') && echo $((0x${file::8}))
}

primary_history() { # TIMELINE
  (($1 == 1)) || ask_primary "select convert_from(pg_read_binary_file('pg_wal/$(printf %08X "$1").history'), 'SQL_ASCII')"
}

# A confirmed write is on two hosts. So none is among this host's own records if the primary and a third host lack them.
# That is certain if the third host is its standby, or was on a later timeline of the primary's history.
others_have_all_writes() {
  local position reports own current history host reached needs ahead=0 begun=$SECONDS
  position=$(ask_primary 'select pg_current_wal_flush_lsn()') || return 1
  while ((SECONDS - begun < 60)); do
    reports=$(ask_primary "select flush_lsn >= '$position' from pg_stat_replication where sync_state = 'quorum' and application_name <> '$me'")
    [[ $reports != *t* ]] || return 0
    [ -n "$reports" ] || break
    sleep 0.2
  done
  own=$(own_timeline) && current=$(primary_timeline) && history=$(primary_history "$current") || return 1
  for host in $(ask_primary 'show synchronous_standby_names' | grep -o '"[^"]*"' | tr -d '"'); do
    [ "$host" != "$me" ] && reached=$(attribute "$host" db-timeline) && [[ $reached =~ ^[0-9]+$ ]] || continue
    ((reached == current)) || leads_through "$history" "$reached" 0 || continue
    # A host with db-needs-copy may have been on another timeline of the same number.
    ((reached <= own)) || ! needs=$(attribute "$host" db-needs-copy) || [ -n "$needs" ] || ahead=$((ahead + 1))
  done
  ((ahead >= 2))
}

# Fails with the reason if a second folder cannot be made beside the database.
check_folder() { # rewind|copy
  local needed log free
  if [ -L "$data" ] || mountpoint -q "$data" || [ -L "$data/pg_wal" ] || [ -n "$(ls -A "$data/pg_tblspc" 2>/dev/null)" ]; then
    fail "$data is a link or a mount point, or has a tablespace or its pg_wal elsewhere: copy the primary with pg_basebackup yourself"
  fi
  # The unfinished folder of an interrupted repair has never been the database.
  as_postgres rm -rf "$data.repair"
  needed=$(ask_primary 'select sum(pg_database_size(oid))::bigint from pg_database' 600) || fail "the primary does not tell its size: see its log"
  if [ "$1" = rewind ]; then
    # pg_rewind also fetches the primary's log, which is about as long as this host's.
    needed=$(printf '%s\n' "$needed" "$(du -sb "$data" | cut -f1)" | sort -n | tail -1)
  fi
  log=$(du -sb "$data/pg_wal" 2>/dev/null | cut -f1) || true
  needed=$((needed + needed / 10 + ${log:-0}))
  free=$(df -B1 --output=avail "$data" | tail -1)
  ((free >= needed)) || fail "a second copy needs $((needed >> 20)) MB in ${data%/*}, which has $((free >> 20)) MB free: add room, or delete $data.replaced-*"
}

make_rewind() {
  # pg_rewind takes the timeline from the primary's last checkpoint.
  ask_primary checkpoint 3600
  as_postgres cp -a --reflink=auto "$data" "$data.repair"
  data=$data.repair recover
  as_postgres "$bin/pg_rewind" --source-server="$primary" --target-pgdata="$data.repair"
}

make_copy() {
  as_postgres "$bin/pg_basebackup" --dbname="$primary" --checkpoint=fast --pgdata="$data.repair"
  [ ! -s "$data/PG_VERSION" ] || [ "$(<"$data.repair/PG_VERSION")" = "$(<"$data/PG_VERSION")" ] ||
    fail "the primary has PostgreSQL $(<"$data.repair/PG_VERSION"), and this host $(<"$data/PG_VERSION")"
}

# A new folder is consistent only after more of the primary's log. Without that it could not start if the primary were lost.
try_new_folder() {
  local server position last='' log=/run/pk-paf.log
  as_postgres touch "$data.repair/standby.signal"
  "${postgres_user[@]}" "$bin/postgres" -D "$data.repair" -c listen_addresses= -c "unix_socket_directories=$data.repair" -p 5499 \
    -c "primary_conninfo=$primary" -c logging_collector=off -c log_destination=stderr -c archive_mode=off \
    -c update_process_title=on </dev/null &>"$log" &
  server=$!
  until "$bin/pg_isready" -q -h "$data.repair" -p 5499 -U postgres; do
    # Its title names the file of the log that it replays.
    position=$(grep -sz recovering "/proc/$(pgrep -P "$server" -f startup)/cmdline" | tr -d '\0') || true
    [ "$position" = "$last" ] && [ -n "${since:-}" ] || last=$position since=$SECONDS
    if ! kill -0 "$server" 2>/dev/null || ((SECONDS - since > 120)); then
      kill -QUIT "$server" 2>/dev/null || true
      fail "the new folder does not start ($(sed -n 's/.*\(FATAL\|PANIC\): *//p' "$log" | tail -1))"
    fi
    sleep 0.1
  done
  kill -INT "$server"
  wait "$server"
  rm "$log"
}

# Changes with each start. A damaged database may lack the file.
control_checksum() {
  cksum "$data/global/pg_control" 2>&1 || true
}

# The caller has had the cluster stop the database here.
replace() { # rewind|copy NAME_FOR_THE_OLD_FOLDER
  local before begun=$SECONDS
  while has_processes && ((SECONDS - begun < 120)); do
    sleep 0.2
  done
  ! has_processes || fail "PostgreSQL has not stopped here within 2 minutes"
  before=$(control_checksum)
  "make_$1"
  try_new_folder
  may_replace
  (
    flock -w 60 9 && ! has_processes && [ "$(control_checksum)" = "$before" ] ||
      fail "PostgreSQL has been started here meanwhile"
    if is_placeholder; then
      mv -T "$data" "$data.repair/pk-paf.placeholder"
    else
      mv -T "$data" "$2"
    fi
    mv -T "$data.repair" "$data"
    as_postgres rm -rf "$data/pk-paf.placeholder"
    sync "${data%/*}"
  ) 9<"${data%/*}"
  forget db-timeline
  [ "$1" = rewind ] || forget db-needs-copy
}

# Prints a name that no folder has yet.
unused_name() { # PREFIX [SUFFIX]
  local number=1 name
  for name in "$1"*"${2:-}"; do
    name=${name#"$1"} name=${name%"${2:-}"}
    [[ ! $name =~ ^[1-9][0-9]*$ ]] || ((name < number)) || number=$((name + 1))
  done
  echo "$1$number${2:-}"
}

# Takes the lock that allows one repair on a host, until this shell and its children have ended.
lock_repairs() {
  exec 8>/run/pk-paf.lock
  flock -n 8
}
