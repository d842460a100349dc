import type { ReadDb } from '#kit/db/database.ts';
import { placeKey } from '#register/actors/fields/change.rules.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import { needCell, needOfCell } from '#register/actors/needs/cells.rules.ts';
import { hasLapsed } from '#register/actors/needs/need.rules.ts';
import { type NeedRow, readHeldNeeds } from '#register/actors/needs/visibility.queries.ts';
import { mayPublishNeed } from '#register/actors/needs/visibility.rules.ts';
import type { ListFault } from '#register/actors/publishing/listed.rules.ts';
import type { Side } from '#register/actors/publishing/rules.ts';

export interface AudienceRefusal {
  readonly field: string | null;
  readonly code: 'HIDDEN_BY_COMPANY' | 'HIDDEN_BY_TEAM' | ListFault;
}

/** Those of these edits that would publish a need which the other side hid. */
export async function blockedEdits(
  db: ReadDb,
  edits: readonly FieldEdit[],
  side: Side,
  day: string,
): Promise<FieldEdit[]> {
  const stored = await readHeldNeeds(
    db,
    edits.map((edit) => edit.actorId),
  );
  return edits.filter((edit) => {
    const wanted = needOfCell(edit.value);
    const held = stored.get(placeKey(edit));
    return (
      wanted?.isPublic && edit.value !== needCell(held?.need) && !mayPublishNeed(wanted, held, side, day)
    );
  });
}

/** The same as faults of the form of one organisation's needs. */
export async function audienceRefusals(
  db: ReadDb,
  edits: readonly FieldEdit[],
  side: Side,
  day: string,
): Promise<AudienceRefusal[]> {
  const code = side === 'team' ? 'HIDDEN_BY_COMPANY' : 'HIDDEN_BY_TEAM';
  const blocked = await blockedEdits(db, edits, side, day);
  return blocked.map(({ value }) => ({ field: `${needOfCell(value)?.kind}Audience`, code }));
}

/** The private needs of a selection, by the side that may publish them. `listed` identifies the team's, texts included. */
export async function readPrivateNeeds(
  db: ReadDb,
  actorIds: readonly string[],
  day: string,
): Promise<Record<Side, NeedRow[]> & { readonly listed: string[] }> {
  const rows = [...(await readHeldNeeds(db, actorIds)).values()].filter(
    ({ need }) => need === null || !hasLapsed(need, day),
  );
  const team = rows.filter((row) => row.hiddenBy === 'team');
  return {
    team,
    company: rows.filter((row) => row.hiddenBy === 'company'),
    listed: team.map((row) => row.id + needCell(row.need)),
  };
}
