-- What @CTES messages need and only the clerk knows, entered once for the assembly.
create table council.actes_setting (
  assembly_id          uuid primary key references council.assembly (id),
  department           text,
  classification_date  date
);

-- The clerk's changes to the message of one deliberation. Null keeps its own subject, or the default annexes.
create table council.actes_message (
  deliberation_id  uuid primary key references council.deliberation (id),
  object           text check (object <> ''),
  annexes          jsonb
);

-- A last row without a day cancels a transmission that was recorded by mistake.
alter table council.act_transmission
  alter column sent_on drop not null,
  add constraint act_received_once_sent check (sent_on is not null or received_on is null);

select journal.seal_table('council.actes_setting', 'mutable', 'assembly_id', 'department, classification_date');
select journal.seal_table('council.actes_message', 'mutable', 'deliberation_id', 'object, annexes');
select journal.seal_existing();
