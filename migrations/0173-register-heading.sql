-- The territory's own heading for its layers. Empty: the default one.
alter table register.description
  add column heading_fr text not null default '',
  add column heading_en text not null default '';
