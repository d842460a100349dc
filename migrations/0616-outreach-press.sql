-- What a territory's team adds to its press kit. A blank English text is shown in French.
create table outreach.press_introduction (
  territory_id  uuid primary key references people.organisation (id),
  text_fr       text not null,
  text_en       text not null
);

create table outreach.press_contact (
  id            uuid primary key,
  territory_id  uuid not null unique references people.organisation (id),
  name          text not null,
  email         text not null check (email = lower(email)),
  phone         text not null
);

select journal.seal_table('outreach.press_introduction', 'mutable', 'territory_id', 'text_fr, text_en');
select journal.seal_existing();
