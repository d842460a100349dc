-- An organisation's dates, turnover and other public details. Null where its site sends none.
alter table network.company add column details jsonb;
