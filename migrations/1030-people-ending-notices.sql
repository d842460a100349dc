-- The warnings that were mailed before a role, a token or a webhook ends, so that each is sent once.
create table people.ending_notice (
  -- A hash of what ends, of its day and of the recipient.
  key      text primary key,
  -- The row is deleted after this day.
  ends_on  date not null
);
