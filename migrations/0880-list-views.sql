-- Every working list has saved views. Their `territory_id` is the organisation whose team shares them.
alter table register.saved_view
  -- Null with the picture 'table': the table of organisations.
  add column list_path text check (length(list_path) <= 200),
  -- Of the view that this one replaces, whose place among the tabs it takes.
  add column first_saved_at timestamptz;

select journal.seal_table('register.saved_view#2', 'append-only', 'id', 'list_path, first_saved_at');
select journal.seal_existing();
