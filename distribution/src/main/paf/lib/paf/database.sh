# shellcheck shell=bash
# Reads the database of this host. The caller sets data to its folder, and bin to the folder with the programs of PostgreSQL.
# shellcheck disable=SC2154

export LC_ALL=C # The output of the programs is parsed.

fail() {
  echo "pk-paf: $*" >&2
  exit 1
}

# Sets bin from the folder that is the agent's bindir.
find_programs() {
  bin=$(readlink -f "$1/postgres")
  bin=${bin%/*}
}

# A prefix for commands. Unlike runuser, it puts no process between a signal and the command.
if [ "$EUID" = 0 ]; then
  postgres_user=(setpriv --reuid=postgres --regid=postgres --init-groups)
else
  postgres_user=()
fi

as_postgres() {
  "${postgres_user[@]}" "$@"
}

control() { # FIELD
  "$bin/pg_controldata" "$data" | sed -n "s/^$1: *//p"
}

# Also finds the processes that outlive a killed postmaster, or a deleted folder.
has_processes() {
  local pid folder links
  ! { read -r pid <"$data/postmaster.pid" && [ "/proc/$pid/cwd" -ef "$data" ]; } 2>/dev/null || return 0
  folder=$(readlink -m "$data")
  mapfile -t links < <(grep -slx postgres /proc/[0-9]*/comm | sed 's/comm$/cwd/')
  [ ${#links[@]} -gt 0 ] && grep -qFx -e "$folder" -e "$folder (deleted)" < <(as_postgres readlink "${links[@]}")
}

# The agent cannot check a host without a database, so a new host gets an empty one with this mark.
is_placeholder() {
  [ -e "$data/pk-paf.empty" ]
}

# Lets a primary that has crashed redo its log, while no client can connect.
recover() {
  # The control file of a fresh copy also says that it is a running primary.
  [ ! -e "$data/backup_label" ] || return 0
  case $(control 'Database cluster state') in
    'in production' | 'in crash recovery' | 'shutting down')
      rm -f "$data/standby.signal"
      as_postgres "$bin/postgres" --single -D "$data" postgres </dev/null >/dev/null
      ;;
  esac
}

# Succeeds if a timeline has a record at or after a position such as 1/A0.
has_record() { # TIMELINE_IN_HEX POSITION
  local size at name segments=()
  size=$(control 'Bytes per WAL segment') at=$(bytes "$2")
  # Without these names, pg_waldump reads the header of any segment, and fails if that one is still empty.
  # A record may reach into the second.
  for at in "$at" $((at + size)); do
    printf -v name %s%08X%08X "$1" $((at >> 32)) $((at % (1 << 32) / size))
    [ -e "$data/pg_wal/$name" ] || break
    segments+=("$name")
  done
  ((${#segments[@]} > 0)) && "$bin/pg_waldump" -p "$data/pg_wal" -s "$2" -n 1 "${segments[@]}" &>/dev/null
}

# Raises timeline to the newest one that has a record in the log. The control file learns of one only at its first checkpoint.
find_newest_timeline() {
  local file hex
  for file in "$data"/pg_wal/*.history; do
    hex=${file: -16:8}
    if [ -e "$file" ] && ((0x$hex > timeline)) && has_record "$hex" "$(tail -1 "$file" | cut -f2)"; then
      timeline=$((0x$hex))
    fi
  done
}

own_timeline() {
  local timeline
  timeline=$(control "Latest checkpoint's TimeLineID") && find_newest_timeline && echo "$timeline"
}

# Prints a position such as 1/A0 as a number.
bytes() {
  echo $(((0x${1%/*} << 32) + 0x${1#*/}))
}

# Succeeds if a history file includes a timeline up to a position, so that a server which has got there can follow.
leads_through() { # HISTORY TIMELINE BYTES
  local end
  end=$(awk -v timeline="$2" '$1 == timeline { print $2 }' <<<"$1")
  [ -n "$end" ] && (($3 <= $(bytes "$end")))
}
