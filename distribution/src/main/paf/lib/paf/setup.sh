# shellcheck shell=bash
# The commands pk-paf host, cluster and install. The caller has sourced database.sh and host.sh, and sets library to this folder.
# Each checks everything before its first change, and then adds only what is missing.
# shellcheck disable=SC2154

bindir=/usr/local/lib/paf
agents=/usr/lib/ocf/resource.d

read_options() { # ALLOWED_OPTIONS ARGUMENT...
  local allowed=$1 option
  local -A given=()
  shift
  while [ $# -gt 0 ]; do
    option=${1%%=*}
    [[ " $allowed " = *" $option "* && -n $option ]] || fail "unknown option $option: use ${allowed// /, }"
    [ -z "${given[$option]+set}" ] || fail "$option is given twice: remove one"
    if [[ $1 = *=* ]]; then given[$option]=${1#*=}; else given[$option]=${2:-} && shift; fi
    shift || true
  done
  for option in $allowed; do
    [ -n "${given[$option]:-}" ] || fail "$option needs a value: see pk-paf --help"
  done
  hosts=${given[--hosts]} address=${given[--address]} password_file=${given[--password-file]:-}
  [[ $hosts =~ ^[A-Za-z0-9._-]+(,[A-Za-z0-9._-]+){2,}$ ]] || fail "invalid --hosts $hosts: name three or more hosts, with commas between them"
  [ -z "$(tr , '\n' <<<"$hosts" | sort | uniq -d)" ] || fail "--hosts names a host twice: name each once"
  [[ ,$hosts, = *,$me,* ]] || fail "--hosts lacks this host: name it $me, as hostname prints it"
  local octet='(25[0-5]|(2[0-4]|1[0-9]|[1-9])?[0-9])'
  [[ $address =~ ^($octet\.){3}$octet$ || $address =~ ^[0-9a-f]*:[0-9a-f]*:[0-9a-f:]*$ ]] ||
    fail "invalid --address $address: give an unused IP address of the hosts' network, without a netmask"
}

read_password() {
  [ -r "$password_file" ] && [ ! -d "$password_file" ] || fail "$password_file cannot be read: give a file with the password for the user replicator"
  password=$(head -c 2000 "$password_file" | tr '\0' '\1')
  password=${password#$'\xEF\xBB\xBF'}
  password=${password%"${password##*[![:space:]]}"}
  if [ -z "$password" ] || [ ${#password} -gt 1000 ] || [[ $password = *[[:cntrl:]]* ]] || ! iconv -f UTF-8 -t UTF-8 <<<"$password" &>/dev/null; then
    fail "$password_file is no password: save it as one line of UTF-8, with at most 1000 bytes"
  fi
}

# Sets bin to the version of the existing database, or else to the newest one.
find_version() {
  local version='*' found
  [ ! -s "$data/PG_VERSION" ] || version=$(<"$data/PG_VERSION")
  found=$({ compgen -G "/usr/lib/postgresql/$version/bin/initdb" || compgen -G "/usr/pgsql-$version/bin/initdb"; } | sort -V | tail -1) ||
    fail "the server of PostgreSQL is not installed${version/#[0-9]*/ in version $version}: install the package postgresql"
  bin=${found%/*}
  version=$("$bin/postgres" -V | grep -Eo '[0-9]+' | head -1)
  ((version >= 15)) || fail "$bin is PostgreSQL $version: install version 15 or newer"
}

setting() {
  as_postgres "$bin/postgres" -D "$data" -C "$1" 2>/dev/null
}

sorted() {
  grep -Eo '[A-Za-z0-9._-]+' | sort
}

# Refuses options that contradict what is in place.
check_host() {
  local home=${data%/*}
  if [ -s "$home/host.conf" ] && ! grep -qF "'host=$address " "$home/host.conf"; then
    fail "$home/host.conf has another address than $address: give that one"
  fi
  [[ $(setting primary_conninfo) = *" application_name=$me "* ]] || fail "$data has a database that pk-paf has not set up: move it away"
  [ "$(setting synchronous_standby_names | grep -o '".*"' | sorted)" = "$(sorted <<<"$hosts")" ] ||
    fail "the database has other hosts than $hosts: give those in $data/postgresql.conf, or correct an empty host with pk-paf host"
}

check_password() {
  local file=${data%/*}/.pgpass
  ! grep -qs '^\*:\*:\*:replicator:' "$file" || grep -qFx -- "$(password_line)" "$file" ||
    fail "$file has another password for replicator than $password_file: give that one, or delete its line there"
}

# The agent would take another server on the port for this database.
check_port() {
  if { ! has_processes && [ -S /var/run/postgresql/.s.PGSQL.5432 ] && "$bin/pg_isready" -q -h /var/run/postgresql -p 5432; } ||
    { systemctl is-enabled --quiet postgresql && grep -q '^[^ ]* *[^ ]* *5432 ' < <(pg_lsclusters --no-header); } 2>/dev/null; then
    fail "another PostgreSQL uses port 5432: give it another port, or run systemctl disable --now postgresql"
  fi
}

# apt install would also start Pacemaker and Corosync.
install_agent() (
  [ ! -e $agents/heartbeat/pgsqlms ] || return 0
  echo "Unpacking the agent pgsqlms from the package resource-agents-paf"
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  cd "$work"
  timeout 600 apt-get download -qq -o APT::Sandbox::User=root resource-agents-paf ||
    fail "resource-agents-paf cannot be downloaded: run apt-get update, or install PAF yourself"
  dpkg-deb --extract resource-agents-paf_*.deb .
  # The agent comes last, so that an interrupted copy is repeated.
  mv ".$agents/heartbeat/pgsqlms" .
  cp -rn usr/lib/ocf /usr/lib
  put 755 pgsqlms $agents/heartbeat/pgsqlms >/dev/null
)

put() { # MODE SOURCE TARGET
  cmp -s "$2" "$3" || write "$@"
}

# Replaces a file in one step, because an agent may be running it.
write() { # MODE SOURCE TARGET
  echo "Writing $3"
  install -D -m "$1" "$2" "$3.new"
  sync "$3.new"
  mv -T "$3.new" "$3"
}

# Fills the agent's bindir with copies, which its user can run, and which stay while Pacekeeper is upgraded.
install_folder() { # BINDIR FOLDER
  local file
  [ -x "$1/pg_waldump" ] || fail "$1 has no pg_waldump: name the folder with the programs of PostgreSQL"
  install -d "$2"
  for file in pg_isready pg_waldump postgres psql; do
    [ "$2/$file" -ef "$1/$file" ] || ln -sfn "$(readlink -f "$1")/$file" "$2/$file"
  done
  # An earlier pg_controldata finds the programs by a link named pg_ctl, so that is replaced last.
  for file in database.sh repair.sh host.sh; do put 644 "$library/$file" "$2/$file"; done
  for file in watch agent pg_controldata pg_ctl; do put 755 "$library/$file" "$2/$file"; done
}

install_only() { # BINDIR FOLDER
  install_folder "$@"
  echo "A former primary needs pk-paf rewind by hand, until you have run pk-paf host and pk-paf cluster."
}

saved_settings() {
  printf 'hosts=%q\naddress=%q\npassword=%q\n' "$hosts" "$address" "$password"
}

has_settings() {
  cmp -s <(saved_settings) "$settings"
}

# While a host has no data, a second call can correct a mistake in the first.
drop_other_settings() {
  local home=${data%/*}
  [ -e "$settings" ] && ! has_settings || return 0
  echo "Replacing the empty database, which has other settings"
  as_postgres rm -rf "$data" "$home/host.conf"
  [ ! -e "$home/.pgpass" ] || as_postgres sed -i '/^\*:\*:\*:replicator:/d' "$home/.pgpass"
}

turn_peers_on() {
  local file=/etc/pacekeeper/host.env
  if [ -e $file ] && ! grep -q '^ *PACEKEEPER_PEER_PORT=' $file; then
    echo "Adding PACEKEEPER_PEER_PORT=7400 to $file. Open that UDP port, and run systemctl restart pacekeeper on one host at a time."
    printf '\n%s\n' PACEKEEPER_PEER_PORT=7400 >>$file
  fi
}

set_up_host() {
  local program
  read_options '--hosts --address --password-file' "$@"
  read_password
  cd /
  for program in pgrep:procps ip:iproute2 setpriv:util-linux; do
    command -v "${program%:*}" >/dev/null || fail "${program%:*} is not installed: install the package ${program#*:}"
  done
  find_version
  check_port
  lock_repairs || fail "a repair runs on this host: try again when it has ended"
  if is_empty || is_placeholder; then
    require_disk
    pk node attribute "$me" db-needs-copy=empty >/dev/null
    drop_other_settings
  else
    check_host
    check_password
  fi
  echo "Using PostgreSQL in $bin"
  install_agent
  install_folder "$bin" $bindir
  has_settings || saved_settings | write 600 /dev/stdin "$settings"
  prepare_host
  note_disk
  install -d $agents/pacekeeper
  [ -L $agents/pacekeeper/paf-repair ] || ln -s $bindir/agent $agents/pacekeeper/paf-repair
  turn_peers_on
  echo "$me is ready. When all hosts are, run this on one: pk-paf cluster --hosts $hosts --address $address"
}

has_resource() {
  grep -qE "^ *(Resource|Clone): $1( |$)" <<<"$resources"
}

add_resource() { # ID ARGUMENT...
  has_resource "$1" || pk resource create "$@"
}

add_constraint() { # PATTERN ARGUMENT...
  grep -qE "$1" <<<"$constraints" || pk constraint "${@:2}"
}

# Refuses a resource that has one of our ids, but another meaning.
check_resource() { # ID PATTERN
  ! has_resource "$1" || grep -qE "$2" < <(pk resource config "$1") ||
    fail "the cluster has another resource named $1: see pk resource config $1, and correct the options or rename it"
}

set_up_cluster() {
  local host attributes empty=yes count
  read_options '--hosts --address' "$@"
  cd /
  [ -e $agents/pacekeeper/paf-repair ] && ! is_empty || fail "this host is not set up: run pk-paf host on each host first"
  find_programs $bindir
  check_host
  resources=$(pk resource config) constraints=$(pk constraint list --full)
  check_resource db "pgsqlms.* bindir=$bindir/? .*pgdata=$data/?( |$)"
  check_resource address "IPaddr2.* ip=$address( |$)"
  check_resource majority Dummy
  check_resource db-repair paf-repair
  for host in ${hosts//,/ }; do
    attributes=$(pk node attribute "$host")
    [[ $attributes != *db-needs-copy=empty* ]] || continue
    has_resource db || fail "$host has no empty database: run pk-paf host there, or restore the cluster that knows its database"
    empty=
  done
  count=$(tr , '\n' <<<"$hosts" | wc -l)

  add_resource db pgsqlms bindir=$bindir pgdata="$data" op monitor interval=2s role=Promoted timeout=60s on-fail=demote \
    monitor interval=5s role=Unpromoted timeout=60s promotable notify=true --disabled
  # A start includes the recovery from a crash. Nobody is there to clean up after a lost election or a failed start.
  grep -q 'failure-timeout' < <(pk resource config db) || pk resource update db op start timeout=30m meta failure-timeout=60s
  add_resource address IPaddr2 ip="$address" op monitor interval=10s --disabled
  add_constraint "resource 'address' with .*'db'" colocation add address with promoted db INFINITY
  add_constraint "promote resource 'db' then start resource 'address'" order promote db 'then' start address symmetrical=false
  # The address stays until the primary has shut down, so that the standbys get its last records.
  add_constraint "demote resource 'db' then stop resource 'address'" order demote db 'then' stop address symmetrical=false kind=Optional
  add_constraint 'defined db-needs-copy' location db rule score=-INFINITY defined db-needs-copy
  add_constraint 'defined db-under-repair' location db rule score=-INFINITY defined db-under-repair

  if [ -n "$empty" ]; then
    # No host has data, so this one's empty database becomes the first primary, without waiting for a second host.
    echo "Starting the primary on $me"
    rm -f "$data/pk-paf.empty"
    sync "$data"
    pk resource enable db address
    pk node attribute "$me" db-needs-copy= >/dev/null
  fi
  add_resource db-repair ocf:pacekeeper:paf-repair clone meta failure-timeout=60s
  await_standbys 1

  # A confirmed write is on two hosts, so a promotion that compares all hosts but one will find it.
  add_resource majority ocf:heartbeat:Dummy clone clone-min=$((count - 1))
  add_constraint "resource 'majority' with .*'db'" colocation add majority with db INFINITY
  add_constraint "start resource 'majority' then promote resource 'db'" order start majority 'then' promote db symmetrical=false
  await_standbys $((count - 1))
  echo "The database runs at $address. Check the cluster with pk verify."
}

await_standbys() { # COUNT
  local streaming warnings shown='' looks=0
  echo "Waiting for standby $1"
  find_primary
  for ((SECONDS = 0; SECONDS < 300; )); do
    streaming=$(ask_primary "select count(*) from pg_stat_replication where state = 'streaming' and sync_state = 'quorum'" 2>/dev/null) || true
    ((${streaming:-0} < $1)) || return 0
    if ((++looks % 20 == 0)); then
      warnings=$(pk node attribute | sed -n 's/^ *#warning-db-repair=/  /p')
      [ -z "$warnings" ] || [ "$warnings" = "$shown" ] || echo "$warnings"
      shown=$warnings
    fi
    sleep 1
  done
  fail "standby $1 is missing after 5 minutes, so the set-up is not complete: see pk status, and run this again"
}
