-- A fact sheet as a user changed it. The highest version replaces the sheet's own name and facts.
create table funding.fact_sheet_revision (
  slug     text not null references funding.fact_sheet (slug),
  version  integer not null check (version > 0),
  name     jsonb not null,
  facts    jsonb not null,
  constraint fact_sheet_revised_once primary key (slug, version)
);
create trigger only_added before update or delete or truncate on funding.fact_sheet_revision
  for each statement execute function journal.refuse_change();

-- A programme may fund something outside the three named axes.
alter table funding.envelope
  drop constraint envelope_axis_check,
  add constraint envelope_axis_check check (axis in ('acceleration', 'attractiveness', 'communities', 'other'));
