-- A territory that keeps its directory on its own site has no public pages on this one.
create table people.own_site (
  organisation_id uuid primary key references people.organisation,
  -- Null until the programme office confirms the address.
  url             text
);

alter table intake.sign_up add column site text;

-- True for an applicant's site, which is read, but shown in the network only with a label.
alter table network.member add column needs_label boolean;
create unique index member_applicant on network.member (territory_id) where state = 'active' and kind = 'instance';

select journal.seal_table('people.own_site', 'mutable', 'organisation_id', 'url');
select journal.seal_table('network.member#2', 'mutable', 'id', 'needs_label');
select journal.seal_existing();
