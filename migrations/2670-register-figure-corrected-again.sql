-- A figure stands again once its correction is withdrawn, so it may get another. Only one is not withdrawn.
alter table register.actor_figure drop constraint figure_replaced_once;
create index actor_figure_replaces on register.actor_figure (replaces) where replaces is not null;

create function register.check_figure_replaced_once() returns trigger language plpgsql as $$
begin
  perform from register.actor_figure where id = new.replaces for no key update;
  if exists (
    select from register.actor_figure as other where other.replaces = new.replaces and other.id <> new.id
      and not exists (select from register.figure_withdrawal where figure_id = other.id)
  ) then
    raise unique_violation using constraint = 'figure_replaced_once', message = 'the figure has a correction already';
  end if;
  return null;
end $$;
create trigger figure_replaced_once after insert on register.actor_figure
  for each row when (new.replaces is not null) execute function register.check_figure_replaced_once();
