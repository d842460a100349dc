-- What the office says of two territories. `same`: the first is merged into the other. `successor`: the other succeeded it.
-- `unrelated`: the office declined either. No label, figure or mandate moves.
create table label.territory_link (
  territory_id uuid not null references people.organisation,
  other_id uuid not null references people.organisation,
  kind text not null check (kind in ('same', 'successor', 'unrelated')),
  since text check (since ~ '^\d{4}-\d{2}-\d{2}$'),
  -- The label whose import made the link. Undoing that import removes it.
  label_slug text,
  primary key (territory_id, other_id, kind),
  check (territory_id <> other_id),
  check ((kind = 'successor') = (since is not null))
);

create unique index territory_merged_once on label.territory_link (territory_id) where kind = 'same';

-- The names that the office confirmed. One with `shown_since` is shown until a later label.
create table label.territory_name (
  name_key text primary key,
  territory_id uuid not null references people.organisation,
  name text not null,
  shown_since text check (shown_since ~ '^\d{4}-\d{2}-\d{2}$'),
  label_slug text
);

-- A territory may have several spreadsheets beside its site.
drop index network.member_label;
create unique index member_label on network.member (label_slug) where state = 'active' and kind <> 'spreadsheet';

select journal.seal_table('label.territory_link', 'mutable', 'territory_id, other_id, kind', 'since, label_slug');
select journal.seal_table('label.territory_name', 'mutable', 'name_key', 'territory_id, name, shown_since, label_slug');
select journal.seal_existing();
