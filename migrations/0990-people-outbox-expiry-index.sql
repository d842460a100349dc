-- Each delivery first gives up the waiting messages whose link has expired.
create index outbox_useful_until on people.outbox_message (useful_until) where state = 'waiting';
