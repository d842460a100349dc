-- The places that a territory covers: INSEE codes of communes and departments, SIRENs of EPCIs. The journal keeps earlier ones.
create table register.perimeter (
  territory_id uuid primary key references people.organisation (id),
  codes        text[] not null,
  set_at       timestamptz not null
);
