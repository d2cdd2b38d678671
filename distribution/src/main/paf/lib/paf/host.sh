# shellcheck shell=bash
# Prepares the disk of the database. The caller has sourced database.sh, and sets me, hosts, address and password.
# shellcheck disable=SC2154,SC2034

data=/var/lib/postgresql/ha
# They lie on another disk than the database, so that a host can replace that by itself.
settings=/etc/pacekeeper/paf.env

# Names the mount point of the database, because a disk that is not mounted looks like an empty one.
disk=/etc/pacekeeper/paf.disk

note_disk() {
  local point
  point=$(findmnt --noheadings --output TARGET --target "$data" | tail -1)
  grep -qsFx "$point" "$disk" || { echo "$point" >"$disk.new" && sync "$disk.new" && mv "$disk.new" "$disk"; }
}

require_disk() {
  [ ! -s "$disk" ] || mountpoint -q "$(<"$disk")" || fail "$(<"$disk") is not mounted: mount it, or delete $disk if that disk is gone for good"
}

is_empty() {
  [ ! -e "$data" ] || { [ -d "$data" ] && [ -z "$(ls -A "$data")" ]; }
}

password_line() {
  local escaped=${password//\\/\\\\}
  echo "*:*:*:replicator:${escaped//:/\\:}"
}

standby_names() {
  echo "ANY 1 (\"${hosts//,/\", \"}\")"
}

append() {
  as_postgres tee -a "$1" >/dev/null
}

create_placeholder() {
  local new=$data.repair
  as_postgres rm -rf "$new"
  as_postgres "$bin/initdb" --data-checksums --locale=C.UTF-8 --auth-local=peer --auth-host=scram-sha-256 --no-sync "$new" >/dev/null
  # The grants are for pg_rewind. After a restart, PostgreSQL rounds a standby's position down to 16 MB, so without the
  # function a standby that lacks confirmed writes could win an election: https://github.com/ClusterLabs/PAF/issues/225
  as_postgres "$bin/postgres" --single -D "$new" -c exit_on_error=on -c log_min_error_statement=panic -c log_checkpoints=off postgres >/dev/null <<END
create role replicator login replication password '${password//\'/\'\'}' in role pg_checkpoint, pg_read_all_stats
grant execute on function pg_ls_dir(text, bool, bool), pg_stat_file(text, bool) to replicator
grant execute on function pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, bool) to replicator
create schema paf
alter role postgres in database postgres set search_path = paf, pg_catalog, public
create function paf.pg_last_wal_receive_lsn() returns pg_lsn return pg_lsn_larger(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
END
  printf '%s\n' 'host replication replicator samenet scram-sha-256' 'host all all samenet scram-sha-256' | append "$new/pg_hba.conf"
  append "$new/postgresql.conf" <<END
include '../host.conf'
listen_addresses = '*'
unix_socket_directories = '/var/run/postgresql'
synchronous_standby_names = '$(standby_names)'
wal_keep_size = 1GB
wal_sender_timeout = 10s
wal_retrieve_retry_interval = 200ms
logging_collector = on
log_directory = '/var/log/postgresql'
log_filename = 'ha.log'
END
  as_postgres touch "$new/pk-paf.empty"
  sync --file-system "$new"
  mv -T "$new" "$data"
}

# Adds what is missing, and says so. The caller has given an empty host the attribute db-needs-copy.
prepare_host() {
  local home=${data%/*} folder
  for folder in "$home" /var/log/postgresql /var/run/postgresql; do
    [ -d "$folder" ] || install -d -o postgres -g postgres "$folder"
  done
  # A new disk belongs to root.
  as_postgres test -w "$home" || chown postgres: "$home"
  if ! grep -qsFx -- "$(password_line)" "$home/.pgpass"; then
    echo "Adding the password of replicator to $home/.pgpass"
    [ -e "$home/.pgpass" ] || install -o postgres -g postgres -m 600 /dev/null "$home/.pgpass"
    printf '\n%s\n' "$(password_line)" | append "$home/.pgpass"
  fi
  # It lies outside the database, so that a copy does not replace it.
  if [ ! -s "$home/host.conf" ]; then
    echo "Writing $home/host.conf"
    echo "primary_conninfo = 'host=$address user=replicator passfile=$home/.pgpass application_name=$me" \
      "target_session_attrs=primary keepalives_idle=1 keepalives_interval=1 tcp_user_timeout=3000'" |
      install -m 644 /dev/stdin "$home/host.conf"
  fi
  if is_empty; then
    echo "Creating an empty database in $data"
    create_placeholder
  fi
}
