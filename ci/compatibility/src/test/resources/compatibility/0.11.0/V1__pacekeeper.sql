--liquibase formatted sql
--changeset pacekeeper:1 splitStatements:false

-- Version 1 of Pacekeeper's schema, for PostgreSQL 15 and newer. Run it in one transaction.
-- Running it again changes no data. Logins need USAGE on the schema, and no right on any table.
-- Errors: PK403 a right is missing, PK404 no such cluster, PK409 an outdated token,
-- PK410 the client has to attach again, PK426 the schema is too old.

do $$
begin
  -- "if not exists" would need the right to create schemas, even if this one exists.
  if to_regnamespace('pacekeeper') is null then
    create schema pacekeeper;
  end if;
end $$;

create table if not exists pacekeeper.settings (
  single boolean primary key default true check (single),
  -- Whether every replica that may be promoted has all confirmed commits.
  lossless_failover boolean not null default false
);
insert into pacekeeper.settings default values on conflict do nothing;

-- Every writer locks this row first, so the numbers follow the order of the commits.
create table if not exists pacekeeper.head (
  cluster text primary key,
  number bigint not null,
  origin text not null,
  timeline text not null
);

create table if not exists pacekeeper.document (
  cluster text,
  kind text,
  name text,
  version integer not null,
  created bigint not null,
  modified bigint not null,
  owner bigint not null,
  body bytea not null, -- JSON in UTF-8, in gzip if it is large
  primary key (cluster, kind, name)
) with (fillfactor = 50, vacuum_truncate = false);

-- The only rows that transactions of applications lock. Their values lie over those of the
-- checkpoints of that name, until the next activation takes both over.
create table if not exists pacekeeper.saved (
  cluster text,
  name text,
  token bigint not null,
  overlay jsonb not null default '{}', -- values in Base64; an empty one removes its key
  saved_at timestamptz,
  primary key (cluster, name)
) with (fillfactor = 50, vacuum_truncate = false);

create table if not exists pacekeeper.role (
  cluster text,
  login name,
  rank integer not null, -- the index in pacekeeper.role_names()
  primary key (cluster, login)
);

create table if not exists pacekeeper.session (
  id bigint primary key,
  cluster text not null,
  secret uuid not null unique,
  login name not null,
  connection bigint not null, -- requests of earlier connections are refused
  timeout interval not null
);

-- A crash and a promotion empty this table, and a restart changes "server". So every client
-- attaches again afterwards, even if a pooler has kept its connection open.
create unlogged table if not exists pacekeeper.contact (
  session bigint primary key,
  server text not null,
  attached boolean not null,
  heard_at timestamptz not null
);

-- A restored dump adds or replaces a row here, even if it fills tables that exist. The table has no
-- key, which could refuse that row, and a name that pg_restore sorts after the others.
create table if not exists pacekeeper.stamp (
  created_at timestamptz not null
);
insert into pacekeeper.stamp select now() where not exists (select from pacekeeper.stamp);

-- Internal functions. They run with the rights of their caller.

create or replace function pacekeeper.role_names() returns text[] language sql immutable as $$
  select array['observer', 'operator', 'admin', 'node']
$$;

create or replace function pacekeeper.writers(p_kind text) returns text language sql immutable as $$
  select case
    when p_kind in ('node', 'directives', 'requests') then 'operator'
    when p_kind in ('config', 'fencing', 'access', 'lease', 'term', 'checkpoints') then 'admin'
    else 'node' end
$$;

-- This differs in a copy of the database, and after the restore of a dump. A vacuum keeps xmin.
create or replace function pacekeeper.place() returns text language plpgsql stable as $$
begin
  return (select d.oid || '/' || 'pacekeeper.head'::regclass::oid
            || '/' || (select coalesce(sum(xmin::text::bigint), 0) from pacekeeper.stamp)
          from pg_database d where d.datname = current_database());
end $$;

create or replace function pacekeeper.server() returns text language sql stable as $$
  select extract(epoch from pg_postmaster_start_time()) || '/' || pacekeeper.place()
$$;

create or replace function pacekeeper.origin() returns text language sql as $$
  select system_identifier || '/' || pacekeeper.place() from pg_control_system()
$$;

-- The control file would name the old timeline until the next checkpoint.
create or replace function pacekeeper.timeline() returns text language sql as $$
  select left(pg_walfile_name(pg_current_wal_insert_lsn()), 8)
$$;

-- Why commits of a cluster may be missing, or null.
create or replace function pacekeeper.loss(p_head pacekeeper.head) returns text language sql as $$
  select case
    when p_head.origin <> pacekeeper.origin() then 'the database was restored, copied or upgraded'
    when p_head.timeline <> pacekeeper.timeline()
      and not exists (select from pacekeeper.settings where lossless_failover)
      then 'a replica or a backup has become the primary' end
$$;

-- The owner of the tables could write them anyway.
create or replace function pacekeeper.rank(p_cluster text, p_login name, p_without name default '')
returns integer language plpgsql stable as $$
begin
  return coalesce((
    select case when pg_has_role(l.oid, current_user, 'member') then 4 else (
      select max(r.rank) from pacekeeper.role r join pg_roles g on g.rolname = r.login
      where r.cluster = p_cluster and r.login <> p_without and pg_has_role(l.oid, g.oid, 'member')) end
    from pg_roles l where l.rolname = p_login), 0);
end $$;

create or replace function pacekeeper.require(p_cluster text, p_rank integer, p_role text, p_what text)
returns void language plpgsql stable as $$
begin
  if p_rank < array_position(pacekeeper.role_names(), p_role) then
    raise sqlstate 'PK403' using message = format(
      'permission denied to %s cluster %s: this needs the role %s, which pk access grant %s %s gives',
      p_what, p_cluster, p_role, p_role, session_user);
  end if;
end $$;

-- Returns the session of a request, if it comes from the newest connection to this run of the server.
create or replace function pacekeeper.attached(p_session bigint, p_connection bigint)
returns pacekeeper.session language plpgsql stable as $$
declare
  v_session pacekeeper.session;
begin
  select s.* into v_session from pacekeeper.session s join pacekeeper.contact c on c.session = s.id
  where s.id = p_session and s.login = session_user and s.connection = p_connection
    and c.attached and c.server = pacekeeper.server();
  if not found then
    raise sqlstate 'PK410' using message = 'the session has expired, or the server has restarted';
  end if;
  return v_session;
end $$;

-- Makes the commit wait for the disk and the synchronous replicas, and warn if that is cancelled.
create or replace function pacekeeper.make_durable() returns void language plpgsql as $$
begin
  if current_setting('synchronous_commit') not in ('on', 'remote_apply') then
    set local synchronous_commit = on;
  end if;
  if current_setting('client_min_messages') = 'error' then
    set local client_min_messages = warning;
  end if;
end $$;

create or replace function pacekeeper.end_sessions(p_cluster text, p_ids bigint[])
returns void language sql as $$
  delete from pacekeeper.document
  where cluster = p_cluster and kind in ('member', 'host') and owner = any (p_ids);
  delete from pacekeeper.session where id = any (p_ids);
  delete from pacekeeper.contact where session = any (p_ids);
$$;

-- Keeps a session alive, and ends those that have expired. The caller has locked the head.
create or replace function pacekeeper.hear(p_session pacekeeper.session) returns void language plpgsql as $$
declare
  v_now timestamptz := clock_timestamp();
  v_last timestamptz;
  v_expired bigint[];
begin
  select max(c.heard_at), array_agg(s.id) filter (where c.heard_at + s.timeout < v_now and s.id <> p_session.id)
  into v_last, v_expired
  from pacekeeper.session s join pacekeeper.contact c on c.session = s.id where s.cluster = p_session.cluster;
  if v_last < v_now - p_session.timeout / 2 then
    -- Nobody was heard, although this client lives. After that outage all get a full timeout.
    update pacekeeper.contact c set heard_at = v_now
    from pacekeeper.session s where s.id = c.session and s.cluster = p_session.cluster;
    return;
  end if;
  update pacekeeper.contact set heard_at = v_now where session = p_session.id;
  if v_expired is not null then
    perform pacekeeper.end_sessions(p_session.cluster, v_expired);
  end if;
end $$;

create or replace function pacekeeper.set_roles(p_cluster text, p_access jsonb) returns void language plpgsql as $$
declare
  v_login name;
begin
  delete from pacekeeper.role where cluster = p_cluster;
  insert into pacekeeper.role
  select p_cluster, login::name, max(array_position(pacekeeper.role_names(), r.key))
  from jsonb_each(p_access -> 'identities') r, jsonb_array_elements_text(r.value) login group by 2;
  for v_login in
    select r.login from pacekeeper.role r join pg_roles g on g.rolname = r.login
    where r.cluster = p_cluster and not has_schema_privilege(g.oid, 'pacekeeper', 'usage')
  loop
    if not has_schema_privilege('pacekeeper', 'usage with grant option') then
      raise sqlstate 'PK403' using message = format(
        'nothing changed: the owner of the schema must first run GRANT USAGE ON SCHEMA pacekeeper TO %I', v_login);
    end if;
    execute format('grant usage on schema pacekeeper to %I', v_login);
  end loop;
  if pacekeeper.rank(p_cluster, session_user) < 3 then
    raise sqlstate 'PK403' using message = 'the change would lock you out: let another admin do it';
  end if;
end $$;

-- The transactions of an activation show this number in pg_locks, and also that of their node's
-- incarnation with the token 0. Nobody waits for these locks.
create or replace function pacekeeper.marker(p_cluster text, p_name text, p_token bigint)
returns bigint language sql immutable as $$
  select hashtextextended(p_cluster || '/' || p_name, p_token)
$$;

-- Follows a write of checkpoints. Returns the marker of a transaction that is in the way, or null.
create or replace function pacekeeper.take_over(p_cluster text, p_step jsonb) returns bigint language plpgsql as $$
declare
  v_name text := p_step ->> 'name';
  v_new bigint := p_step ->> 'token';
  v_old bigint;
  v_overlay jsonb;
begin
  select token into v_old from pacekeeper.saved where cluster = p_cluster and name = v_name;
  if p_step ->> 'do' = 'set' and v_old = v_new then
    return null;
  elsif v_old is not null then
    -- To wait here, with the lock of the head, would stop the whole cluster.
    select overlay into v_overlay from pacekeeper.saved
    where cluster = p_cluster and name = v_name for update skip locked;
    if not found then
      return pacekeeper.marker(p_cluster, v_name, v_old);
    end if;
    if p_step ->> 'do' = 'set' and exists (
      select from jsonb_each_text(v_overlay) where value <> coalesce(p_step -> 'values' ->> key, ''))
    then
      raise sqlstate 'PK409'; -- A transaction has committed since the successor has read.
    end if;
    delete from pacekeeper.saved where cluster = p_cluster and name = v_name;
  end if;
  if v_new is not null then
    insert into pacekeeper.saved values (p_cluster, v_name, v_new);
  end if;
  return null;
end $$;

-- Ends the transactions with these markers, as far as the caller's own login may. A default role of
-- that login could not even end the login's own.
create or replace function pacekeeper.evict(p_markers bigint[]) returns bigint language sql
set search_path = pg_catalog, pg_temp set role = none as $$
  select count(pg_terminate_backend(l.pid)) from pg_locks l join pg_database d on d.oid = l.database
  where d.datname = current_database() and l.locktype = 'advisory' and l.objsubid = 1
    and (l.classid::bigint << 32 | l.objid::bigint) = any (p_markers)
$$;

-- Functions for clients. Those that lock the head return only numbers, which fit into the buffer
-- of a socket, so a frozen client cannot keep the lock. Their lock_timeout keeps clients that try
-- again from using up the server's connections.

-- Begins a session, or continues it on a new connection. It writes, so all that the client reads
-- afterwards is on the synchronous replicas.
create or replace function pacekeeper.attach(
  p_schema integer, p_cluster text, p_create boolean, p_role text, p_secret uuid, p_connection bigint,
  p_timeout_millis bigint, out session_id bigint, out loss text, out backend integer)
language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '2s' as $$
declare
  v_head pacekeeper.head;
  v_session pacekeeper.session;
begin
  if p_schema > 1 then
    raise sqlstate 'PK426' using message = format(
      'the schema pacekeeper has version 1, and this client needs %s: run the later migrations', p_schema);
  end if;
  perform pacekeeper.make_durable();
  if not exists (select from pacekeeper.head where cluster = p_cluster) then
    if not p_create then
      raise sqlstate 'PK404' using message = format('cluster %s does not exist', p_cluster);
    end if;
    insert into pacekeeper.head
    values (p_cluster, extract(epoch from now()) * 1e6, pacekeeper.origin(), pacekeeper.timeline())
    on conflict do nothing;
    if found then
      insert into pacekeeper.role values (p_cluster, session_user, 4) on conflict do nothing;
    end if;
  end if;
  perform pacekeeper.require(p_cluster, pacekeeper.rank(p_cluster, session_user), p_role, 'use');
  select * into strict v_head from pacekeeper.head where cluster = p_cluster for update;
  loss := pacekeeper.loss(v_head);
  if loss is null and v_head.timeline <> pacekeeper.timeline() then
    update pacekeeper.head set timeline = pacekeeper.timeline() where cluster = p_cluster;
  end if;

  insert into pacekeeper.session as s
  values (uuid_hash_extended(gen_random_uuid(), 0) & 9223372036854775807 | 1, p_cluster, p_secret, session_user,
          p_connection, least(p_timeout_millis, 3600000) * interval '1 millisecond')
  on conflict (secret) do update set connection = p_connection, login = session_user
  where s.cluster = p_cluster and s.connection < p_connection
  returning * into v_session;
  if not found then
    raise sqlstate 'PK410' using message = 'the session has a newer connection';
  end if;
  -- The first client after a restart gives all sessions a full timeout.
  insert into pacekeeper.contact as c
  select id, pacekeeper.server(), false, clock_timestamp() from pacekeeper.session where cluster = p_cluster
  on conflict (session) do update set server = excluded.server, attached = false, heard_at = excluded.heard_at
  where c.server <> excluded.server;
  update pacekeeper.contact set attached = true where session = v_session.id;
  perform pacekeeper.hear(v_session);
  session_id := v_session.id;
  backend := pg_backend_pid();
end $$;

create or replace function pacekeeper.detach(p_session bigint, p_connection bigint) returns void
language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '2s' as $$
declare
  v_cluster text := (pacekeeper.attached(p_session, p_connection)).cluster;
begin
  perform pacekeeper.make_durable();
  perform from pacekeeper.head where cluster = v_cluster for update;
  perform pacekeeper.end_sessions(v_cluster, array[p_session]);
end $$;

-- Applies all steps or none. "failed" is the index of the step that conflicts, or -1. "written" has
-- "created" and "owner" of each document that is set or created. "markers" are those of transactions
-- in the way.
create or replace function pacekeeper.apply(
  p_session bigint, p_connection bigint, p_steps jsonb,
  out commit_number bigint, out failed integer, out written bigint[], out markers bigint[])
language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '2s'
set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
declare
  v_cluster text := (pacekeeper.attached(p_session, p_connection)).cluster;
  v_rank integer := pacekeeper.rank(v_cluster, session_user);
  v_step jsonb;
  v_do text;
  v_kind text;
  v_name text;
  v_version integer;
  v_made bigint[];
  v_marker bigint;
  v_blocked integer;
begin
  perform pacekeeper.require(v_cluster, v_rank, 'observer', 'use');
  perform pacekeeper.make_durable();
  update pacekeeper.head set number = number + 1 where cluster = v_cluster returning number into commit_number;
  -- The client may have given up and connected again while this call waited for the lock.
  perform pacekeeper.hear(pacekeeper.attached(p_session, p_connection));
  failed := -1;
  written := '{}';
  markers := '{}';
  begin
    for v_step in select jsonb_array_elements(p_steps) loop
      failed := failed + 1;
      v_do := v_step ->> 'do';
      v_kind := v_step ->> 'kind';
      v_name := v_step ->> 'name';
      v_version := v_step ->> 'version';
      v_made := null;
      if v_rank < 4 and v_do not in ('check', 'rest') then
        perform pacekeeper.require(
          v_cluster, v_rank,
          case v_do when 'delete' then 'admin' when 'accept' then 'node' else pacekeeper.writers(v_kind) end,
          format('%s %s documents of', case v_do when 'delete' then v_do else 'write' end, v_kind));
      end if;
      case v_do
        when 'rest' then
          perform from pacekeeper.document
          where cluster = v_cluster and kind = v_kind and name = v_name and created = (v_step ->> 'created')::bigint;
        when 'check' then
          perform from pacekeeper.document
          where cluster = v_cluster and kind = v_kind and name = v_name and version = v_version;
        when 'set' then
          update pacekeeper.document
          set version = version + 1, modified = commit_number, body = decode(v_step ->> 'body', 'base64')
          where cluster = v_cluster and kind = v_kind and name = v_name and version = v_version
          returning array[created, owner] into v_made;
        when 'create' then
          insert into pacekeeper.document
          values (v_cluster, v_kind, v_name, 0, commit_number, commit_number,
                  case when v_kind in ('member', 'host') then p_session else 0 end,
                  decode(v_step ->> 'body', 'base64'))
          on conflict do nothing returning array[created, owner] into v_made;
        when 'delete' then
          delete from pacekeeper.document
          where cluster = v_cluster and kind = v_kind and name = v_name and version = v_version;
        when 'accept' then
          -- The other steps mark the loss. The numbers go on from the date, above the lost ones.
          update pacekeeper.head h
          set origin = pacekeeper.origin(), timeline = pacekeeper.timeline(),
              number = greatest(number, extract(epoch from now()) * 1e6)
          where cluster = v_cluster and pacekeeper.loss(h) is not null returning number into commit_number;
      end case;
      if not found then
        raise sqlstate 'PK409';
      end if;
      written := written || v_made;
      if v_do = 'accept' then
        -- A prepared transaction outlasts a promotion, and must hold up only its own resource.
        update pacekeeper.saved set token = 0 where cluster = v_cluster and name in (
          select name from pacekeeper.saved where cluster = v_cluster for update skip locked);
      elsif v_kind = 'access' and v_do in ('set', 'create') then
        perform pacekeeper.set_roles(v_cluster, convert_from(decode(v_step ->> 'body', 'base64'), 'UTF8')::jsonb);
      elsif v_kind = 'checkpoints' and v_do in ('set', 'create', 'delete') then
        v_marker := pacekeeper.take_over(v_cluster, v_step);
        if v_marker is not null then
          markers := markers || v_marker;
          v_blocked := failed;
        end if;
      end if;
    end loop;
    failed := coalesce(v_blocked, -1);
    if failed >= 0 then
      raise sqlstate 'PK423';
    end if;
  exception
    when sqlstate 'PK409' then markers := '{}';
    when sqlstate 'PK423' then null;
  end;
end $$;

-- Reads from one snapshot, without locks: all documents of p_kinds, and those of p_named_kinds with
-- one of p_names. Only those that were written after p_since have a body. The others are listed
-- only if the caller does not know their number, which is how it finds deletions.
create or replace function pacekeeper.read(
  p_session bigint, p_connection bigint, p_kinds text[], p_named_kinds text[], p_names text[],
  p_since bigint, p_known bigint, p_max_bytes integer)
returns table (number bigint, complete boolean, checkpoints bigint, kind text, name text, version integer,
               created bigint, modified bigint, owner bigint, body bytea, "overlay" jsonb, saved_at bigint)
language plpgsql stable security definer set search_path = pg_catalog, pg_temp set lock_timeout = '2s'
set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
declare
  v_cluster text := (pacekeeper.attached(p_session, p_connection)).cluster;
  v_checkpoints bigint := 0;
begin
  perform pacekeeper.require(v_cluster, pacekeeper.rank(v_cluster, session_user), 'observer', 'read');
  if 'checkpoints' = any (p_named_kinds) then
    select count(*) into v_checkpoints from pacekeeper.document d where d.cluster = v_cluster and d.kind = 'checkpoints';
  end if;
  return query
    with selected as (
      select d.* from pacekeeper.document d where d.cluster = v_cluster and d.kind = any (p_kinds)
      union all
      select d.* from pacekeeper.document d
      where d.cluster = v_cluster and d.kind = any (p_named_kinds) and d.name = any (p_names))
    select h.number, n.differs, v_checkpoints, d.kind, d.name, d.version, d.created, d.modified, d.owner,
           case when d.modified > p_since and length(d.body) <= p_max_bytes then d.body end,
           s.overlay, (extract(epoch from s.saved_at) * 1000)::bigint
    from pacekeeper.head h
    cross join (select count(*) <> p_known as differs from selected o where o.created <= p_since) n
    left join selected d on d.modified > p_since or n.differs
    left join lateral (
      select * from pacekeeper.saved v
      where d.kind = 'checkpoints' and v.cluster = v_cluster and v.name = d.name
        and v.saved_at is not null limit 1) s on true
    where h.cluster = v_cluster;
end $$;

-- For the transaction of an application: locks the row of an activation, replaces its overlay
-- unless that is null, and returns it. The secret shows that the caller is in the node's JVM.
create or replace function pacekeeper.save(
  p_secret uuid, p_incarnation text, p_name text, p_token bigint, p_overlay jsonb)
returns jsonb language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '10s'
-- A scan would make the serializable transactions of all resources conflict.
set enable_seqscan = off set jit = off as $$
declare
  v_session pacekeeper.session;
  v_overlay jsonb;
begin
  select * into v_session from pacekeeper.session where secret = p_secret;
  if not found and exists (select from pacekeeper.saved where name = p_name and token = p_token) then
    raise sqlstate 'PK410' using message = format(
      'the cluster is not in the database %s, or the node has lost its session there', current_database());
  elsif not found or pacekeeper.rank(v_session.cluster, v_session.login) < 4 then
    raise sqlstate 'PK404' using message = format('the node has no session in the database %s', current_database());
  end if;
  if v_session.login <> session_user and not exists (
    select from pg_roles node, pg_roles own where node.rolname = v_session.login and own.rolname = session_user
      and (node.rolsuper or not own.rolsuper)
      and (pg_has_role(node.oid, own.oid, 'usage') or pg_has_role(node.oid, 'pg_signal_backend', 'usage')))
  then
    raise sqlstate 'PK403' using message = format(
      'nodes could not end this transaction if it hangs: use a login that is no superuser, and run GRANT %I TO %I',
      session_user, v_session.login);
  end if;
  -- The beginning of this run may be lost, and a successor would not look for its completion.
  if exists (select from pacekeeper.head h where h.cluster = v_session.cluster and pacekeeper.loss(h) is not null) then
    raise sqlstate 'PK409' using message = 'the database may have lost commits, which ends every activation';
  end if;
  perform pg_try_advisory_xact_lock_shared(pacekeeper.marker(v_session.cluster, p_name, p_token)),
          pg_try_advisory_xact_lock_shared(pacekeeper.marker(v_session.cluster, p_incarnation, 0));
  select overlay into v_overlay from pacekeeper.saved
  where cluster = v_session.cluster and name = p_name and token = p_token for update;
  if not found then
    raise sqlstate 'PK409' using message = 'the activation has ended';
  end if;
  if p_overlay is not null then
    perform pacekeeper.make_durable();
    update pacekeeper.saved set overlay = p_overlay, saved_at = clock_timestamp()
    where cluster = v_session.cluster and name = p_name;
  end if;
  return coalesce(p_overlay, v_overlay);
end $$;

-- Returns what the transactions of an activation have committed, or the marker of one that is open.
create or replace function pacekeeper.settle(
  p_session bigint, p_connection bigint, p_name text, p_token bigint, out committed jsonb, out marker bigint)
language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '2s' as $$
declare
  v_cluster text := (pacekeeper.attached(p_session, p_connection)).cluster;
begin
  perform pacekeeper.require(v_cluster, pacekeeper.rank(v_cluster, session_user), 'node', 'use');
  perform pacekeeper.make_durable();
  -- This lock is a write. So a transaction that only waits for a replica is done before the caller ends it.
  perform from pacekeeper.session where id = p_session for key share;
  perform from pacekeeper.saved where cluster = v_cluster and name = p_name and token = p_token;
  if not found then
    raise sqlstate 'PK409' using message = 'the activation has ended';
  end if;
  select overlay into committed from pacekeeper.saved
  where cluster = v_cluster and name = p_name and token = p_token for update skip locked;
  marker := pacekeeper.marker(v_cluster, p_name, p_token);
end $$;

create or replace function pacekeeper.clusters() returns table (cluster text, readable boolean)
language sql stable security definer set search_path = pg_catalog, pg_temp as $$
  select h.cluster, pacekeeper.rank(h.cluster, session_user) > 0 from pacekeeper.head h order by 1
$$;

-- "nodes" are the running nodes that would be locked out without this row.
create or replace function pacekeeper.roles(p_cluster text)
returns table (login name, role text, is_owner boolean, nodes text)
language sql stable security definer set search_path = pg_catalog, pg_temp as $$
  select pacekeeper.require(p_cluster, pacekeeper.rank(p_cluster, session_user), 'admin', 'read the roles of');
  select r.login, (pacekeeper.role_names())[r.rank], r.login = current_user, (
    select coalesce(string_agg(distinct d.name, ', '), '')
    from pacekeeper.document d join pacekeeper.session s on s.id = d.owner
    where d.cluster = p_cluster and pacekeeper.rank(p_cluster, s.login) = 4
      and pacekeeper.rank(p_cluster, s.login, r.login) < 4)
  from (select login, rank from pacekeeper.role where cluster = p_cluster and login <> current_user
        union select current_user, 4) r;
$$;

-- "powerless" are the logins of nodes that could not end a transaction with the login of another node.
create or replace function pacekeeper.failovers(p_cluster text, out lossless boolean, out loss text, out powerless text)
language sql security definer set search_path = pg_catalog, pg_temp as $$
  with node as (
    select distinct r.oid from pacekeeper.document d
    join pacekeeper.session s on s.id = d.owner join pg_roles r on r.rolname = s.login
    where d.cluster = p_cluster and d.kind = 'member')
  select exists (select from pacekeeper.settings where lossless_failover), pacekeeper.loss(h), (
    select coalesce(string_agg(distinct one.oid::regrole::text, ', '), '') from node one, node other
    where not pg_has_role(one.oid, other.oid, 'usage') and not pg_has_role(one.oid, 'pg_signal_backend', 'usage'))
  from pacekeeper.head h where h.cluster = p_cluster
$$;

grant execute on all functions in schema pacekeeper to public;
