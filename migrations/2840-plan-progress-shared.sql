alter table label.plan
  -- Its lead has agreed that the programme's results and the territory's summary give its progress.
  add column is_progress_public boolean not null default false,
  -- What was late or silent when the team was last reminded.
  add column reminded jsonb not null default '[]';

select journal.seal_table('label.plan#2', 'mutable', 'candidature_id', 'is_progress_public');
select journal.seal_existing();

create unique index plan_request_once on label.plan_news (candidature_id, subject_id)
  where status in ('asked', 'waiting') and token_hash is not null;
