-- What was received of dues that are not paid in full.
alter table register.membership add column part_paid_cents bigint check (part_paid_cents > 0);

-- The page of another site on which people register.
alter table events.event add column registration_url text;

-- The PDF files of a team's page: a list of {id, sha256, title, bytes}.
alter table site.post add column documents jsonb;

select journal.seal_table('register.membership#2200', 'mutable', 'id', 'part_paid_cents');
select journal.seal_table('events.event#2200', 'mutable', 'id', 'registration_url');
select journal.seal_table('site.post#2200', 'mutable', 'id', 'documents');
select journal.seal_existing();
