-- The resolution that voted a commitment, held here or recorded from a signed copy. Null says that none did.
create table evidence.commitment_resolution (
  commitment_id  uuid primary key references evidence.commitment (id),
  resolution_id  uuid
);

-- The resolution that an update gives as its source.
alter table evidence.commitment_event add column resolution_id uuid;

-- `owners`: for each other name in the dossier's commitments, whether it is this council's.
-- `written`: the pledges and figures when the note was last saved, to show what has changed since.
alter table label.council_note add column owners jsonb, add column written jsonb;

select journal.seal_table('evidence.commitment_resolution', 'mutable', 'commitment_id', 'resolution_id');
select journal.seal_table('evidence.commitment_event#2', 'append-only', 'id', 'resolution_id');
select journal.seal_table('label.council_note#2', 'mutable', 'id', 'owners, written');
select journal.seal_existing();
