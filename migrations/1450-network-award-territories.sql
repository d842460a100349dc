-- The labelled territory under which an award is counted. An award without a row has none yet.
create table network.award_territory (
  award_id   uuid primary key references funding.application,
  -- Null where the office chose « elsewhere ».
  label_slug text,
  basis      text not null check (basis in ('applicant', 'siren', 'commune', 'office')),
  -- A hash of the beneficiary's legal unit: the row no longer applies once another one holds the award.
  holder     text not null,
  check (label_slug is not null or basis = 'office')
);

-- With `company_siren`, finds any beneficiary: an accelerator is not a company.
create index organisation_siren on network.company (siren collate "C") where not is_company and siren is not null;

select journal.seal_table('network.award_territory', 'mutable', 'award_id', 'label_slug, basis, holder');
select journal.seal_existing();
