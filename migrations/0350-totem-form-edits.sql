-- One row for each accepted edit of a form that has a version check. Two edits checked at the same moment take the same
-- number: the key refuses the second, which is then checked again. `form` and `once` are hashes.
create table totem.form_edit (
  form    text not null,
  number  integer not null,
  once    text not null,
  constraint form_edit_pkey primary key (form, number)
);
