-- Whether a figure is confidential. Figures are never edited, so each choice is a row, and the last one holds. A figure without one is public.
create table register.figure_visibility (
  id            uuid primary key,
  rank          bigint not null generated always as identity,
  figure_id     uuid not null references register.actor_figure (id),
  actor_id      uuid not null references register.actor (id),
  confidential  boolean not null,
  at            timestamptz not null,
  mandate_id    uuid references people.mandate (id)
);
create index figure_visibility_figure on register.figure_visibility (figure_id, rank);
create trigger figure_visibility_only_added before update or delete or truncate on register.figure_visibility
  for each statement execute function journal.refuse_change();

select journal.seal_table('register.figure_visibility', 'append-only', 'id', 'rank, figure_id, actor_id, confidential, at, mandate_id');
select journal.seal_existing();
