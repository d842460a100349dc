import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { type ChangedCell, placeKey } from '../fields/change.rules.ts';
import type { FieldEdit } from '../fields/queries.ts';
import type { Side } from '../publishing/rules.ts';
import { needCell, needKindOf, needOfCell } from './cells.rules.ts';
import { forgetHiders, storeHiders } from './hiders.actions.ts';
import { type NeedRow, readHeldNeeds } from './visibility.queries.ts';
import { type HeldNeed, settleNeed } from './visibility.rules.ts';

export interface NeedAuthor {
  /** Null for a mailed link. */
  readonly mandateId: string | null;
  readonly at: Date;
  /** Whose words these are: the company's when the team accepts its answer. By default the team's. */
  readonly side?: Side;
}

/** With `hiddenBy`, the need is stored as private, and as that side's unless it is the company's already. */
type NeedEdit = FieldEdit & Pick<ChangedCell, 'hiddenBy'>;

function settle(edit: NeedEdit, held: NeedRow | undefined, { side = 'team', at }: NeedAuthor): HeldNeed {
  const wanted = needOfCell(edit.value);
  if (wanted === null || edit.hiddenBy === undefined) return settleNeed(wanted, held, side, civilDay(at));
  return {
    need: { ...wanted, isPublic: false },
    hiddenBy: held?.hiddenBy === 'company' ? 'company' : edit.hiddenBy,
  };
}

/**
 * Stores these needs, each given as a `needCell` under its `needKey`; null removes one. One that the other side hid stays private.
 * Returns those that changed. The caller holds `holdValues`, checks the permission, and writes a journal entry that names neither the
 * company nor the need.
 */
export async function storeNeeds(
  tx: Tx,
  edits: readonly NeedEdit[],
  author: NeedAuthor,
): Promise<ChangedCell[]> {
  const stored = await readHeldNeeds(
    tx,
    edits.map((edit) => edit.actorId),
  );
  const cells: ChangedCell[] = [];
  const rows: WrittenNeed[] = [];
  for (const edit of edits) {
    const { actorId, key } = edit;
    const held = stored.get(placeKey(edit));
    const settled = settle(edit, held, author);
    const before = needCell(held?.need);
    const value = needCell(settled.need);
    const changesSide = edit.hiddenBy !== undefined && settled.hiddenBy !== held?.hiddenBy;
    if (!changesSide && (before === value || before === edit.value)) continue;
    // An undo must not publish again what the company took off its page.
    const isTakenOff = author.side === 'company' && !settled.need?.isPublic;
    const hiddenBy = held?.hiddenBy ?? (isTakenOff ? 'company' : null);
    if (before !== value)
      cells.push({ actorId, key, before, value, ...(before !== null && hiddenBy && { hiddenBy }) });
    // A merged profile's words stay with it, in case of a separation.
    const profileId = held?.need && held.need.note === settled.need?.note ? held.profileId : actorId;
    rows.push({ ...settled, profileId, kind: present(needKindOf(key), 'an edit names a kind of need') });
  }
  if (rows.length > 0) await writeNeeds(tx, rows, author);
  return cells;
}

interface WrittenNeed extends HeldNeed {
  readonly profileId: string;
  readonly kind: string;
}

async function writeNeeds(
  tx: Tx,
  needs: readonly WrittenNeed[],
  { mandateId, at }: NeedAuthor,
): Promise<void> {
  const given = needs.map(({ profileId, kind, need }) => ({
    id: newId(at),
    profileId,
    kind,
    isPublic: false,
    countries: [],
    ...need,
  }));
  const { rows } = await sql<{ id: string; profileId: string; kind: string }>`
    insert into register.need (id, actor_id, kind, public, ends_on, note, countries, at, mandate_id)
    select given.*, ${at}::timestamptz, ${mandateId}::uuid from jsonb_to_recordset(${JSON.stringify(given)}::jsonb)
      as given (id uuid, "profileId" uuid, kind text, "isPublic" boolean, "endsOn" date, note text, countries text[])
    on conflict on constraint need_once do update set public = excluded.public, ends_on = excluded.ends_on, note = excluded.note,
      countries = excluded.countries, at = excluded.at, mandate_id = excluded.mandate_id,
      public_since = case when need.public and need.ends_on >= ${civilDay(at)}::date then coalesce(need.public_since, need.at) end
    returning id, actor_id as "profileId", kind`.execute(tx);
  const sides = new Map(needs.map((one) => [one.profileId + one.kind, one.hiddenBy]));
  const companys = rows.filter((row) => sides.get(row.profileId + row.kind) === 'company');
  await forgetHiders(
    tx,
    rows.map((row) => row.id),
  );
  await storeHiders(
    tx,
    companys.map((row) => ({ ...row, side: 'company' })),
  );
}

export interface NeedHiding {
  readonly row: NeedRow;
  readonly side: Side;
}

/** Makes these needs private, and changes nothing else in them. */
export function hideNeeds(
  tx: Tx,
  hidings: readonly NeedHiding[],
  author: NeedAuthor,
): Promise<ChangedCell[]> {
  const edits = hidings.flatMap(({ row: { actorId, key, need }, side }) =>
    need === null ? [] : [{ actorId, key, value: needCell({ ...need, isPublic: false }), hiddenBy: side }],
  );
  return storeNeeds(tx, edits, author);
}
