-- The claimed costs line by line. They add up to `spent_cents`. Null: the report gave one total, or none.
alter table funding.report add column costs jsonb;

-- What the manager rejects of an accepted report's costs. The last version counts; without any, all that was claimed is accepted.
create table funding.cost_review (
  report_id    uuid not null references funding.report_review (report_id),
  version      integer not null check (version > 0),
  rejections   jsonb not null,
  reasons      text not null,
  -- The keys of the entries that it posted start with this.
  entry_key    text not null,
  -- The recovery that it opened or kept.
  recovery_id  uuid references funding.recovery (id),
  on_day       date not null,
  at           timestamptz not null,
  primary key (report_id, version)
);

create function funding.check_cost_review() returns trigger language plpgsql as $$
begin
  if not exists (
    select from funding.report join funding.report_review on report_id = id
    where id = new.report_id and outcome = 'accepted'
      and spent_cents >= (select coalesce(sum((line ->> 'cents')::bigint), 0) from jsonb_array_elements(new.rejections) as line)
  ) then raise exception 'OVER_CLAIMED'; end if;
  return new;
end $$;
create trigger cost_review_within_claim before insert on funding.cost_review for each row execute function funding.check_cost_review();
create trigger only_added before update or delete or truncate on funding.cost_review for each statement execute function journal.refuse_change();

alter table funding.document drop constraint document_kind_check,
  add constraint document_kind_check check (kind in ('award_letter', 'refusal_letter', 'agreement', 'amendment', 'cost_statement'));

select journal.seal_table('funding.report#3', 'append-only', 'id', 'costs');
select journal.seal_table('funding.cost_review', 'append-only', 'report_id, version', 'rejections, reasons, entry_key, recovery_id, on_day, at');
select journal.seal_existing();
