-- An imported investment is followed from its first reopening, which may ask for a yearly report.
-- That day applies to its terms up to `terms_version`; a later amendment gives its own.
alter table funding.report_waiver
  add column yearly_report_on date,
  add column terms_version integer,
  add constraint yearly_report_has_terms check ((yearly_report_on is null) = (terms_version is null));

select journal.seal_table('funding.report_waiver#3', 'append-only', 'seq', 'yearly_report_on, terms_version');
select journal.seal_existing();
