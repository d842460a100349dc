-- An event's readable address, those that it had before a rename, and its English title and text.
alter table events.event
  add column slug text,
  add column former_slugs text[] not null default '{}',
  add column title_en text,
  add column description_en text,
  add constraint event_slug_once unique (territory_id, slug);

do $$
declare
  one record;
  candidate text;
  rank integer;
begin
  for one in
    select id, territory_id, coalesce(nullif(
      trim(both '-' from left(regexp_replace(register.plain(title), '[^a-z0-9]+', '-', 'g'), 80)), ''), 'evenement') as words
    from events.event order by state = 'draft', starts_at, id
  loop
    candidate := one.words;
    rank := 1;
    while candidate ~ '^(inscription|invitation|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$'
      or exists (select from events.event where territory_id = one.territory_id and slug = candidate)
    loop
      rank := rank + 1;
      candidate := one.words || '-' || rank;
    end loop;
    update events.event set slug = candidate where id = one.id;
  end loop;
end $$;

alter table events.event alter column slug set not null;

select journal.seal_table('events.event#2421', 'mutable', 'id', 'slug, former_slugs, title_en, description_en');
select journal.seal_existing();
