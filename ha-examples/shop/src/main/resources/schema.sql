-- The table of FencedJdbc.ddl().
create table if not exists pacekeeper_fencing (
  resource_name varchar(255) not null primary key,
  token numeric(19) not null
);

create table if not exists orders (
  tenant varchar(64) not null,
  id varchar(64) not null,
  number bigint not null,
  item varchar(64) not null,
  node varchar(255) not null,
  token bigint not null,
  placed timestamp with time zone default current_timestamp not null,
  primary key (tenant, id),
  unique (tenant, number)
);

create table if not exists outbox (
  position bigint generated always as identity primary key,
  tenant varchar(64) not null,
  number bigint not null,
  item varchar(64) not null
);

create table if not exists shipments (
  tenant varchar(64) not null,
  number bigint not null,
  item varchar(64) not null,
  primary key (tenant, number)
);

create table if not exists reports (
  due timestamp with time zone not null,
  tenant varchar(64) not null,
  orders bigint not null,
  primary key (due, tenant)
);
