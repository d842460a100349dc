-- Where a withdrawn sector's organisations went: a sector's code, or '' for none. Null if they stayed under its parent.
alter table register.subdomain_withdrawal add column moved_to text;
-- The values that were withdrawn with it, which restoring it enters again.
alter table register.subdomain_withdrawal add column value_ids uuid[];

select journal.seal_table('register.subdomain_withdrawal#2', 'append-only', 'subdomain_id', 'moved_to, value_ids');
select journal.seal_existing();
