-- A programme's selection also examines the companies that the network's other sites publish. They are in no directory here.

-- A company's id comes from its SIREN, so that it is the same in every territory; without one, from its listing.
create function network.listing_id(member_id uuid, slug text) returns uuid language sql immutable parallel safe
return md5(member_id::text || slug)::uuid;

create index company_listing_id on network.company (network.listing_id(member_id, slug)) where is_company;
create index company_siren_id on network.company ((md5(siren)::uuid)) where is_company;

-- All that `champions` reads of `network`. `company` is the whole row, which has the columns added later too.
create view champions.network_listing as
  select md5(c.siren)::uuid as siren_id, network.listing_id(c.member_id, c.slug) as listing_id, m.id as site_id, m.name as site_name,
    m.url as site_url, m.read_at, c.slug, c.name, c.siren, c.commune, c.sectors, c.closed_in, c.jobs, c.job_brackets,
    c.raised, c.champion, c as company
  from network.company as c join network.member as m on m.id = c.member_id
  where c.is_company and m.state = 'active' and m.kind = 'instance';

-- Today's id of a company that was examined: a profile may have been merged since, and a listing may have gained a SIREN.
create function champions.company_id(examined uuid) returns uuid language sql stable parallel safe
return coalesce((select siren_id from champions.network_listing where listing_id = examined limit 1), register.holder(examined), examined);

alter table champions.cohort_company drop constraint cohort_company_actor_id_fkey;
alter table champions.assessment drop constraint assessment_actor_id_fkey;
alter table champions.hand_decision drop constraint hand_decision_actor_id_fkey;
alter table champions.cohort_hand_decision drop constraint cohort_hand_decision_actor_id_fkey;
