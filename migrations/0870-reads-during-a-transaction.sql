-- Lets other requests read while a long transaction holds the embedded database's one connection: see src/kit/db/pglite-snapshot.ts.
-- Opens the cursor `snapshot_rows` on the statement in `totem.snapshot_query`. A stable function reads with the snapshot of the query
-- that calls it. It answers false instead of failing, since an error would end that query.
create function totem.open_snapshot_rows() returns boolean language plpgsql stable as $$
declare
  v_rows refcursor := 'snapshot_rows';
begin
  open v_rows no scroll for execute current_setting('totem.snapshot_query');
  return true;
exception when others then
  return false;
end $$;
