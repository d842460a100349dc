-- Set while the English summary is older than the French one: the hash of the French text that it translated.
alter table register.actor add column translated_hash text;

create function register.note_outdated_translation() returns trigger language plpgsql as $$
begin
  new.translated_hash := case when new.summary_en = old.summary_en
    then nullif(coalesce(old.translated_hash, md5(old.summary_fr)), md5(new.summary_fr)) end;
  return new;
end $$;

create trigger actor_translation before update of summary_fr, summary_en on register.actor for each row
  when (old.summary_en is not null and (old.summary_fr, old.summary_en) is distinct from (new.summary_fr, new.summary_en))
  execute function register.note_outdated_translation();
