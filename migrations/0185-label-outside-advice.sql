-- The advice of a committee that met outside Totem, recorded by the office. `step` is the number of its transition.
create table label.outside_advice (
  candidature_id  uuid not null,
  step            integer not null,
  held_on         date not null,
  outcome         text not null check (outcome in ('favourable', 'favourable_with_reservations', 'back_to_co_construction', 'unfavourable')),
  synthesis       text not null,
  minutes         text not null,
  at              timestamptz not null,
  person_id       uuid not null,
  mandate_id      uuid not null,
  constraint outside_advice_once primary key (candidature_id, step),
  foreign key (candidature_id) references label.candidature (id)
);
create trigger outside_advice_only_added before update or delete or truncate on label.outside_advice
  for each statement execute function journal.refuse_change();
