-- For an account that was invited by a copied link: the only mandates that it can use. Null once its address is confirmed.
alter table people.person add column invited_mandates uuid[];
-- Its inviter saw it, so it proves nothing about the address.
alter table people.sign_in_link add column copied boolean not null default false;
