-- Whether a person last wrote this contact, rather than an import: an older list then does not replace its details.
alter table register.contact add column edited boolean not null default false;
