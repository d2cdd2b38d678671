--liquibase formatted sql
--changeset pacekeeper:2 splitStatements:false

-- Version 2 of Pacekeeper's schema. Run it after version 1, in one transaction, as the owner.
-- It only replaces functions. So it waits for no transaction, it can run again, clients of version 1
-- go on, and pg_restore --clean can still put a dump of version 1 in its place.
--
-- Maintenance such as REINDEX queues behind a transaction of an application, and all later users
-- of that table queue behind the maintenance. Therefore:
--   - Such a transaction keeps no lock but those on "saved".
--   - Only reads of checkpoints and changes of their owner need "saved". They fail with PK503 if it is locked.
--   - A writer locks its tables before the cluster's row, and never needs a stronger lock on them later.

-- A lease belongs to no session. Its column "owner" has the time of its last write instead, as
-- negative milliseconds, and clients see 0.

-- The list has the settings by which a managed service tells a restored database from its source.
create or replace function pacekeeper.origin() returns text language plpgsql as $$
declare
  v_system text := '';
begin
  begin
    v_system := (select system_identifier from pg_control_system());
  exception when feature_not_supported or object_not_in_prerequisite_state or insufficient_privilege
    or undefined_function then null;
  end;
  return v_system || '/' || pacekeeper.place() || coalesce((
    select string_agg(' ' || nullif(current_setting(setting, true), ''), '')
    from (values ('neon.timeline_id')) services (setting)), '');
end $$;

-- The control file would name the old timeline until the next checkpoint. On a server that hides
-- its log, each restart may have been a promotion.
create or replace function pacekeeper.timeline() returns text language plpgsql as $$
begin
  return left(pg_walfile_name(pg_current_wal_insert_lsn()), 8);
exception when feature_not_supported or object_not_in_prerequisite_state or insufficient_privilege
  or undefined_function then
  if pg_is_in_recovery() then
    raise sqlstate '25006' using message = 'the server is a replica';
  end if;
  return 'started at ' || extract(epoch from pg_postmaster_start_time());
end $$;

-- Why commits of a cluster may be missing, or null. Version 1 has stored no settings in the origin.
create or replace function pacekeeper.loss(p_head pacekeeper.head) returns text language plpgsql as $$
declare
  v_origin text := pacekeeper.origin();
begin
  return case
    when p_head.origin not in (v_origin, split_part(v_origin, ' ', 1))
      then 'the database was restored, copied or upgraded'
    when p_head.timeline <> pacekeeper.timeline()
      and not exists (select from pacekeeper.settings where lossless_failover)
      then 'a replica or a backup has become the primary' end;
end $$;

-- Follows a write of checkpoints. Returns the marker of a transaction that is in the way, or null.
create or replace function pacekeeper.take_over(p_cluster text, p_step jsonb) returns bigint language plpgsql as $$
declare
  v_name text := p_step ->> 'name';
  v_new bigint := p_step ->> 'token';
  v_old bigint;
  v_overlay jsonb;
begin
  lock table pacekeeper.saved in row exclusive mode nowait;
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
exception when lock_not_available then
  raise sqlstate 'PK503' using message = 'the table pacekeeper.saved is locked';
end $$;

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
  -- Clients read the version of the schema from the next line.
  if p_schema > 2 then
    raise sqlstate 'PK426' using message = format(
      'the schema pacekeeper has version 2, and this client needs %s: run the later migrations', p_schema);
  end if;
  lock table pacekeeper.settings, pacekeeper.stamp in row exclusive mode;
  lock table pacekeeper.head, pacekeeper.document, pacekeeper.role, pacekeeper.session, pacekeeper.contact
  in row exclusive mode;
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
  if loss is null and (v_head.origin, v_head.timeline) <> (pacekeeper.origin(), pacekeeper.timeline()) then
    update pacekeeper.head set origin = pacekeeper.origin(), timeline = pacekeeper.timeline() where cluster = p_cluster;
  elsif loss = 'a replica or a backup has become the primary' and strpos(v_head.timeline, '|') = 0 and not exists (
    select from pacekeeper.contact c join pacekeeper.session s on s.id = c.session
    where s.cluster = p_cluster and c.server = pacekeeper.server())
  then
    -- The first client notes where the timelines fork: the old one, the new one, the last common commit.
    update pacekeeper.head set timeline = concat_ws('|', timeline, pacekeeper.timeline(), number)
    where cluster = p_cluster;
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
  v_cluster text;
begin
  lock table pacekeeper.head, pacekeeper.document, pacekeeper.role, pacekeeper.session, pacekeeper.contact
  in row exclusive mode;
  v_cluster := (pacekeeper.attached(p_session, p_connection)).cluster;
  perform pacekeeper.make_durable();
  perform from pacekeeper.head where cluster = v_cluster for update;
  perform pacekeeper.end_sessions(v_cluster, array[p_session]);
end $$;

-- Applies all steps or none. "failed" is the index of the step that conflicts, or -1. "written" has
-- "created" and "owner" of each document that is set or created, or the commit of a "fork". "markers" are
-- those of transactions in the way.
create or replace function pacekeeper.apply(
  p_session bigint, p_connection bigint, p_steps jsonb,
  out commit_number bigint, out failed integer, out written bigint[], out markers bigint[])
language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '2s'
set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
declare
  v_cluster text;
  v_rank integer;
  v_step jsonb;
  v_do text;
  v_kind text;
  v_name text;
  v_version integer;
  v_made bigint[];
  v_marker bigint;
  v_blocked integer;
  v_written bigint;
begin
  lock table pacekeeper.head, pacekeeper.document, pacekeeper.role, pacekeeper.session, pacekeeper.contact
  in row exclusive mode;
  v_cluster := (pacekeeper.attached(p_session, p_connection)).cluster;
  v_rank := pacekeeper.rank(v_cluster, session_user);
  perform pacekeeper.require(v_cluster, v_rank, 'observer', 'use');
  perform pacekeeper.make_durable();
  update pacekeeper.head set number = number + 1 where cluster = v_cluster returning number into commit_number;
  -- The client may have given up and connected again while this call waited for the lock.
  perform pacekeeper.hear(pacekeeper.attached(p_session, p_connection));
  v_written := -(extract(epoch from clock_timestamp()) * 1000)::bigint;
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
          case v_do when 'delete' then 'admin' when 'accept' then 'node' when 'resume' then 'node'
            else pacekeeper.writers(v_kind) end,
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
          set version = version + 1, modified = commit_number, body = decode(v_step ->> 'body', 'base64'),
              owner = case v_kind when 'lease' then v_written else owner end
          where cluster = v_cluster and kind = v_kind and name = v_name and version = v_version
          returning array[created, greatest(owner, 0)] into v_made;
        when 'create' then
          insert into pacekeeper.document
          values (v_cluster, v_kind, v_name, 0, commit_number, commit_number,
                  case when v_kind in ('member', 'host') then p_session when v_kind = 'lease' then v_written else 0 end,
                  decode(v_step ->> 'body', 'base64'))
          on conflict do nothing returning array[created, greatest(owner, 0)] into v_made;
        when 'delete' then
          delete from pacekeeper.document
          where cluster = v_cluster and kind = v_kind and name = v_name and version = v_version;
        when 'fork' then
          select array[split_part(timeline, '|', 3)::bigint] into v_made from pacekeeper.head h
          where cluster = v_cluster and split_part(timeline, '|', 2) = pacekeeper.timeline()
            and pacekeeper.loss(h) = 'a replica or a backup has become the primary';
        when 'resume' then
          -- Nodes that this server does not know may have seen higher numbers.
          update pacekeeper.head
          set timeline = pacekeeper.timeline(), number = greatest(number, extract(epoch from now()) * 1e6)
          where cluster = v_cluster and split_part(timeline, '|', 2) = pacekeeper.timeline()
          returning number into commit_number;
        when 'accept' then
          lock table pacekeeper.settings, pacekeeper.saved in row exclusive mode nowait;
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
      elsif v_do = 'set' and v_made[1] = (v_step ->> 'created')::bigint then
        null; -- The client has written the replaced version itself, with the same token.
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
-- only if the caller does not know their number, which is how it finds deletions. For a lease,
-- "saved_at" is the time of its last write and "overlay" the time now, both in milliseconds.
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
  v_saved jsonb;
begin
  perform pacekeeper.require(v_cluster, pacekeeper.rank(v_cluster, session_user), 'observer', 'read');
  if 'checkpoints' = any (p_named_kinds) then
    select count(*) into v_checkpoints from pacekeeper.document d where d.cluster = v_cluster and d.kind = 'checkpoints';
  end if;
  if 'checkpoints' = any (p_kinds || p_named_kinds) then
    begin
      -- The client's next renewal waits behind this call.
      perform set_config('lock_timeout', '100ms', true);
      select jsonb_object_agg(v.name, jsonb_build_array(v.overlay, (extract(epoch from v.saved_at) * 1000)::bigint))
      into v_saved from (
        select * from pacekeeper.saved s where s.cluster = v_cluster and 'checkpoints' = any (p_kinds)
        union all
        select * from pacekeeper.saved s where s.cluster = v_cluster and s.name = any (p_names)) v
      where v.saved_at is not null;
      perform set_config('lock_timeout', '2s', true);
    exception when lock_not_available then
      raise sqlstate 'PK503' using message = 'the table pacekeeper.saved is locked';
    end;
  end if;
  return query
    with selected as (
      select d.* from pacekeeper.document d where d.cluster = v_cluster and d.kind = any (p_kinds)
      union all
      select d.* from pacekeeper.document d
      where d.cluster = v_cluster and d.kind = any (p_named_kinds) and d.name = any (p_names))
    select h.number, n.differs, v_checkpoints, d.kind, d.name, d.version, d.created, d.modified, greatest(d.owner, 0),
           case when d.modified > p_since and length(d.body) <= p_max_bytes then d.body end,
           case when d.owner < 0 then to_jsonb((extract(epoch from statement_timestamp()) * 1000)::bigint) else s.found -> 0 end,
           case when d.owner < 0 then -d.owner else (s.found ->> 1)::bigint end
    from pacekeeper.head h
    cross join (select count(*) <> p_known as differs from selected o where o.created <= p_since) n
    left join selected d on d.modified > p_since or n.differs
    left join lateral (select v_saved -> d.name as found where d.kind = 'checkpoints') s on true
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
  -- First, so that it has no other lock while it waits.
  begin
    lock table pacekeeper.saved in row exclusive mode;
  exception when lock_not_available then
    raise sqlstate 'PK503' using message = 'the table pacekeeper.saved is locked';
  end;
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
        -- Two roles cannot be members of each other.
        case when pg_has_role(session_user, v_session.login, 'member')
          and not (select rolsuper from pg_roles where rolname = session_user)
          then 'pg_signal_backend' else session_user end,
        v_session.login);
    end if;
    -- The beginning of this run may be lost, and a successor would not look for its completion.
    if exists (select from pacekeeper.head h where h.cluster = v_session.cluster and pacekeeper.loss(h) is not null) then
      raise sqlstate 'PK410' using message = 'the database may have lost commits, and the nodes have yet to check that';
    end if;
    raise sqlstate 'PK200';
  exception when sqlstate 'PK200' then
    null; -- The rollback of this block has released its locks.
  end;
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
  marker := pacekeeper.marker(v_cluster, p_name, p_token);
  begin
    lock table pacekeeper.saved in row exclusive mode nowait;
  exception when lock_not_available then
    return; -- Maintenance may be waiting for the very transaction that the caller is to end.
  end;
  perform from pacekeeper.saved where cluster = v_cluster and name = p_name and token = p_token;
  if not found then
    raise sqlstate 'PK409' using message = 'the activation has ended';
  end if;
  select overlay into committed from pacekeeper.saved
  where cluster = v_cluster and name = p_name and token = p_token for update skip locked;
end $$;
