-- An actor outside France has a city and a country (ISO 3166) instead of a commune.
alter table register.actor add column city text, add column country text check (country ~ '^[A-Z]{2}$');
create index actor_abroad on register.actor (territory_id) where city is not null or country is not null;

alter table register.field_value drop constraint field_value_field_check;
alter table register.field_value add constraint field_value_field_check check (field in ('name', 'other_names', 'kind', 'siren',
  'commune', 'layer', 'domains', 'active_from', 'active_until', 'website', 'summary_fr', 'summary_en', 'inclusion', 'position',
  'city', 'country'));

select journal.seal_table('register.actor#3', 'mutable', 'id', 'city, country');
select journal.seal_existing();
