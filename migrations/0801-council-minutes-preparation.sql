-- Whether an absent member is excused, where the clerk says otherwise than the member's reply to the convocation.
create table council.sitting_excuse (
  sitting_id  uuid not null references council.sitting (id),
  seat_id     uuid not null references council.seat (id),
  excused     boolean not null,
  primary key (sitting_id, seat_id)
);

-- An agenda item that submits a version of earlier minutes: adopting the item adopts them (L2121-15 CGCT).
create table council.minutes_submission (
  item_id     uuid not null references council.draft_item (id),
  sitting_id  uuid not null,
  version     integer not null,
  sha256      text not null,
  constraint minutes_submitted_once primary key (item_id, version),
  foreign key (sitting_id, version) references council.minutes_version (sitting_id, version)
);
create trigger minutes_submission_only_added before update or delete or truncate on council.minutes_submission
  for each statement execute function journal.refuse_change();

select journal.seal_table('council.sitting_excuse', 'mutable', 'sitting_id, seat_id', 'excused');
select journal.seal_table('council.minutes_submission', 'append-only', 'item_id, version', 'sitting_id, sha256');
select journal.seal_existing();
