-- The scheduler's state, one row for each recurring task. It changes every minute without a journal entry, so it is not sealed.
create table journal.task_run (
  name text primary key,
  -- The process that is running the task, and the time after which it is taken to have crashed.
  claimed_by uuid,
  claimed_until timestamptz,
  -- When the last successful run, and the last failed one, began.
  succeeded_at timestamptz,
  failed_at timestamptz,
  error text
);
