--liquibase formatted sql
--changeset pacekeeper:2.1 splitStatements:false

-- The first amendment of version 2 of Pacekeeper's schema. Run it after version 2, in one transaction,
-- as the owner. It follows the rules in the head of that file, and the version stays 2.
--
-- The two blocks act only while the old functions are in place, so the file can run again.

-- A schema from pg_dump --schema-only has no row in the table stamp. Add that row here, so that the
-- existing clusters do not mistake it for a restore later.
do $$
declare
  v_origin text;
begin
  if exists (select from pacekeeper.settings, pacekeeper.stamp) or exists (
    select from pg_proc
    where pronamespace = 'pacekeeper'::regnamespace and proname = 'attach' and prosrc like '%amendment 1%')
  then
    return;
  end if;
  lock table pacekeeper.settings, pacekeeper.stamp, pacekeeper.head in row exclusive mode;
  v_origin := pacekeeper.origin();
  insert into pacekeeper.settings default values on conflict (single) do update set single = true;
  insert into pacekeeper.stamp select now() where not exists (select from pacekeeper.stamp);
  update pacekeeper.head set origin = pacekeeper.origin() where origin in (v_origin, split_part(v_origin, ' ', 1));
end $$;

-- If a login has had a role only because it administers a group, grant that role to the login
-- itself, because the new rule below would take it away.
do $$
begin
  if current_setting('server_version_num')::integer < 160000 or exists (
    select from pg_proc
    where pronamespace = 'pacekeeper'::regnamespace and proname = 'rank' and prosrc like '%amendment 1%')
  then
    return;
  end if;
  insert into pacekeeper.role as own
  select holder.cluster, l.rolname, max(holder.rank)
  from pg_roles l, (
    select r.cluster, g.oid, r.rank from pacekeeper.role r join pg_roles g on g.rolname = r.login
    union all
    select h.cluster, c.relowner, 4 from pacekeeper.head h, pg_class c where c.oid = 'pacekeeper.head'::regclass) holder
  where l.rolcanlogin and has_schema_privilege(l.oid, 'pacekeeper', 'usage') and pg_has_role(l.oid, holder.oid, 'member')
    and not exists (select from pg_roles s where pg_has_role(l.oid, s.oid, 'set') and pg_has_role(s.oid, holder.oid, 'usage'))
    and not pg_has_role(l.oid, holder.oid, 'usage')
  group by 1, 2
  on conflict (cluster, login) do update set rank = greatest(own.rank, excluded.rank);
end $$;

-- A login has the role of each group whose rights it can use, at once or after SET ROLE. Membership is
-- not enough, because since PostgreSQL 16 the creator of a login is its member without those rights.
-- The owner of the tables could write them anyway. PostgresRoles asks the same question.
create or replace function pacekeeper.rank(p_cluster text, p_login name, p_without name default '')
returns integer language plpgsql stable as $$
declare
  -- The migration looks for this text. It is a constant, because Liquibase removes comments.
  v_mark constant text := 'amendment 1';
  v_may_set text := case when current_setting('server_version_num')::integer < 160000 then 'member' else 'set' end;
begin
  return coalesce((
    select case when pg_has_role(l.oid, current_user, 'usage') then 4 else (
      select max(r.rank) from (
        select login, rank from pacekeeper.role where cluster = p_cluster and login <> p_without
        union all select current_user, 4) r
      join pg_roles g on g.rolname = r.login
      where case
        when pg_has_role(l.oid, g.oid, 'usage') then true
        when pg_has_role(l.oid, g.oid, 'member') then exists (
          select from pg_roles s
          where case when pg_has_role(l.oid, s.oid, v_may_set) then pg_has_role(s.oid, g.oid, 'usage') end) end) end
    from pg_roles l where l.rolname = p_login), 0);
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
  v_mark constant text := 'amendment 1';
begin
  -- Clients search this function's source for v_mark's text, and for the schema's version in the next line.
  if p_schema > 2 then
    raise sqlstate 'PK426' using message = format(
      'the schema pacekeeper has version 2, and this client needs %s: run the later migrations', p_schema);
  end if;
  lock table pacekeeper.settings, pacekeeper.stamp in row exclusive mode;
  lock table pacekeeper.head, pacekeeper.document, pacekeeper.role, pacekeeper.session, pacekeeper.contact
  in row exclusive mode;
  perform pacekeeper.make_durable();
  -- A dump may lack these rows. For a cluster that exists, a new stamp counts as a restore.
  if not exists (select from pacekeeper.settings, pacekeeper.stamp) then
    -- This locks the row, so that clients that come together write one stamp.
    insert into pacekeeper.settings default values on conflict (single) do update set single = true;
    insert into pacekeeper.stamp select now() where not exists (select from pacekeeper.stamp);
  end if;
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
