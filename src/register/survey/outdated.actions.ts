import { type ChangedCell, placeKey } from '../fields/change.rules.ts';
import { hideNeeds } from '../need-data/store.actions.ts';
import { readHeldNeeds } from '../need-data/visibility.queries.ts';
import { hideFigures } from '../publishing/figures.actions.ts';
import { storedFigures } from '../publishing/queries.ts';
import { yearSubject } from '../publishing/rules.ts';
import type { Writer } from '../table/change.actions.ts';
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
