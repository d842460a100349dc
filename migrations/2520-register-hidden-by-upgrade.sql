-- When the upgrade hid this item. Until then, one that has `exposed_by` is still public.
alter table register.hidden_item add column hidden_at timestamptz;
alter table register.hidden_item drop constraint hidden_item_exposed_by_check;
alter table register.hidden_item add check (exposed_by in ('company', 'team', 'late_answer', 'merge', 'import'));

-- The upgrade has no mandate. The journal names it as the author.
alter table register.company_fact_withdrawal alter column mandate_id drop not null;
alter table register.value_withdrawal alter column mandate_id drop not null;
alter table register.value_choice alter column mandate_id drop not null;
alter table label.counted_figure alter column mandate_id drop not null;

-- `suspended`: the upgrade ended a role that was to be reviewed, and the team may give it back.
alter table register.merge_access drop constraint merge_access_state_check;
alter table register.merge_access add check (state in ('ended', 'to_review', 'suspended'));

select journal.seal_table('register.hidden_item#2', 'mutable', 'id', 'hidden_at');
select journal.seal_existing();
