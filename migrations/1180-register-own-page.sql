-- What a territory's team lets companies do from their own pages.
create table register.company_settings (
  territory_id  uuid primary key references people.organisation (id),
  content       jsonb not null
);

-- `account`: sent by one of the company's people, signed in. Such a claim has no link.
alter table register.claim
  drop constraint claim_proof_check,
  add constraint claim_proof_check check (proof in ('own_domain', 'none', 'account'));
create index correction_of_actor on register.correction (actor_id);

-- The name under which a contact agreed to be shown as a founder. A contact that has another name is not shown.
alter table register.contact add column founder_name text;

select journal.seal_table('register.company_settings', 'mutable', 'territory_id', 'content');
select journal.seal_existing();
