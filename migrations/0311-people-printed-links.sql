-- A link that a command printed for the server's operator, as opposed to one that was mailed.
alter table people.sign_in_link add column printed boolean not null default false;
