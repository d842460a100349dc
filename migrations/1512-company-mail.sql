-- An introduction that a company leaves unanswered gets one reminder, and is then closed.
alter table register.introduction add column reminded_at timestamptz, add column closed_at timestamptz;
create index introduction_unanswered on register.introduction (decided_at)
  where state = 'forwarded' and answer is null and closed_at is null;

-- When a person's monthly mail was last prepared, and hashes of the lines that they have been sent.
create table register.monthly_mail (
  territory_id uuid not null references people.organisation (id),
  person_id uuid not null references people.person (id),
  checked_on date not null,
  told text[] not null,
  primary key (person_id, territory_id)
);
