# shellcheck shell=bash
# The commands pk-paf copy, rewind and start. The caller has sourced database.sh and repair.sh.
# shellcheck disable=SC2154

attribute() {
  pk node attribute "$1" | sed -n "s/.*\b$2=\([^ ]*\).*/\1/p"
}

forget() {
  pk node attribute "$me" "$1=" >/dev/null
}

may_replace() {
  true
}

parameter() { # CONFIG NAME
  sed -n "s/^ *agent:.* $2=\([^ ]*\).*/\1/p" <<<"$1" | sed 's#/*$##'
}

# Sets data, bin and primary.
find_database() { # RESOURCE
  local config folder
  config=$(pk resource config "$1")
  data=$(parameter "$config" pgdata) folder=$(parameter "$config" bindir)
  [ -d "$data" ] && [ -x "$folder/postgres" ] || fail "$1 has no pgdata and bindir on this host: name a resource of the agent pgsqlms"
  find_programs "$folder"
  cd /
  find_primary
  lock_repairs || fail "nothing changed: another repair runs on this host, so wait for its end"
}

require_other_primary() {
  ! has_address || fail "nothing changed: this host is the primary"
  ask_primary 'select 1' >/dev/null || fail "nothing changed: no other host answers as the primary; see pk status"
}

replace_under_ban() { # rewind|copy RESOURCE
  local kept
  ban=pk-paf-$2-on-$me kept=$(unused_name "$data.~" '~')
  check_folder "$1"
  # A power cut may have left it.
  grep -qF "(id: $ban," < <(pk constraint list --full) || pk constraint location add "$ban" "$2" "$me" -INFINITY
  trap 'pk constraint remove "$ban"' EXIT
  replace "$1" "$kept"
  [ ! -e "$kept" ] || echo "The old database is in $kept. Delete it when $me is a standby again."
  pk resource cleanup "$2"
}

copy_by_hand() {
  find_database "$1"
  require_other_primary
  replace_under_ban copy "$1"
}

rewind_by_hand() {
  local needs
  find_database "$1"
  needs=$(attribute "$me" db-needs-copy)
  [ -z "$needs" ] || fail "nothing changed: this host has db-needs-copy, so run pk-paf copy $1"
  require_other_primary
  others_have_all_writes || fail "nothing changed: the primary has no other standby that is up to date; start one, and try again"
  replace_under_ban rewind "$1"
}

start_by_hand() {
  find_database "$1"
  ! "$bin/pg_isready" -q -d "$primary" || fail "nothing changed: there is a primary, so run pk-paf rewind $1"
  has_processes || recover
  pk resource cleanup "$1"
}
