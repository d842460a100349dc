-- What an import's page says of all its rows, counted when they are stored: reading their JSON at each visit took seconds.
create table register.import_count (
  import_id   uuid not null references register.import (id),
  subject     text not null check (subject in ('remark', 'change')),
  -- A remark's code, counted in rows; or a kind of change, counted in values.
  code        text not null,
  count       integer not null,
  first_line  integer not null,
  primary key (import_id, subject, code)
);

insert into register.import_count
select import_id, 'remark', remark ->> 'code', count(distinct line), min(line)
from register.import_row, jsonb_array_elements(remarks) as remark group by 1, 3
union all
select import_id, 'change', change ->> 'kind', count(*), min(line)
from register.import_row, jsonb_array_elements(changes) as change group by 1, 3;
