-- An edition's DOCX files are stored like its PDFs. Earlier editions have none, and are drawn as their release drew them.
alter table reports.edition
  add column docx_fr_sha256 text,
  add column docx_en_sha256 text;

select journal.seal_table('reports.edition#2', 'append-only', 'id', 'docx_fr_sha256, docx_en_sha256');
select journal.seal_existing();
