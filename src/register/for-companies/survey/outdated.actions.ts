import { type ChangedCell, placeKey } from '#register/actors/fields/change.rules.ts';
import { hideNeeds } from '#register/actors/needs/store.actions.ts';
import { readHeldNeeds } from '#register/actors/needs/visibility.queries.ts';
import { hideFigures } from '#register/actors/publishing/figures.actions.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { yearSubject } from '#register/actors/publishing/rules.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import type { Outdated } from './outdated.queries.ts';
import type { Answer } from './queries.ts';

/** The team's later edit keeps its value, but does not lift the company's request to keep it confidential. */
export async function hideEditedByTeam(
  writer: Writer,
  year: number,
  answers: readonly Answer[],
  outdated: ReadonlyMap<string, Outdated>,
): Promise<ChangedCell[]> {
  const places = answers.flatMap(({ id, actorId, confidential }) =>
    Object.keys(confidential)
      .filter((key) => outdated.get(id)?.get(key)?.side === 'team')
      .map((key) => ({ actorId, key })),
  );
  const actorIds = places.map((place) => place.actorId);
  const author = { mandateId: writer.acting.id, at: writer.at, side: 'company' } as const;
  const subjects = new Set(places.map(({ actorId, key }) => actorId + yearSubject(key, year)));
  const figures = (await storedFigures(writer, actorIds, year)).filter((one) =>
    subjects.has(one.actorId + one.subject),
  );
  await hideFigures(
    writer.db,
    figures.map((figure) => ({ figure, side: 'company' })),
    author,
  );
  const held = await readHeldNeeds(writer.db, actorIds);
  const rows = places.flatMap((place) => held.get(placeKey(place)) ?? []);
  return hideNeeds(
    writer.db,
    rows.map((row) => ({ row, side: 'company' })),
    author,
  );
}
