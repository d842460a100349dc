-- The company as one of whose people the recipient gets this message. It does not leave once they are no longer one.
alter table people.outbox_message add column company_id uuid;

-- Earlier releases left a survey link open after its contact's address was corrected.
delete from register.survey_link as l
using register.survey_invitation as i, register.contact as c, people.outbox_message as m
where i.id = l.invitation_id and c.id = l.contact_id and i.contact_id = c.id and m.id = i.message_id
  and m.recipient <> '' and lower(m.recipient) is distinct from c.email;

-- The rank of the first merge that found this contact on its profile, with this address. A separation asks about the others.
alter table register.contact add column first_merge bigint;

create function register.mark_merged_contacts() returns trigger language plpgsql as $$
begin
  update register.contact set first_merge = new.rank where first_merge is null and deleted_at is null and actor_id = any(array(
    select id from register.actor where id in (new.absorbed_id, new.survivor_id) or survivor_id in (new.absorbed_id, new.survivor_id)));
  return null;
end $$;
create trigger merge_marks_contacts after insert on register.merge for each row execute function register.mark_merged_contacts();

-- For earlier merges, by date: an id starts with the time at which it was made.
alter table register.contact disable trigger contact_edited_noted;
update register.contact as c set first_merge = (select min(rank) from register.merge as m where left(m.id::text, 13) >= left(c.id::text, 13))
where actor_id in (select absorbed_id from register.merge union select survivor_id from register.merge);
alter table register.contact enable trigger contact_edited_noted;
