-- Where a territory outside France is, since its perimeter has no commune.
alter table register.map_setting add column city text, add column country text check (country ~ '^[A-Z]{2}$'),
  add constraint map_setting_city_has_country check (city is null or country is not null);

select journal.seal_table('register.map_setting#2', 'mutable', 'territory_id', 'city, country');
select journal.seal_existing();
