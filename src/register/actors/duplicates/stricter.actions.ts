// A merge and a separation publish nothing: where two profiles disagree, the stricter wins.
import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Reader } from '../core/territory.queries.ts';
import { placeKey } from '../fields/change.rules.ts';
import { confidentialColumns } from '../fields/confidential-answers.queries.ts';
import { actorFields } from '../fields/queries.ts';
import { type FieldAuthor, writeFields } from '../fields/values.actions.ts';
import { allReports } from '../figures/data/fact.rules.ts';
import { readFigures } from '../figures/data/figures.queries.ts';
import { hideNeeds, type NeedHiding } from '../needs/store.actions.ts';
import { readHeldNeeds } from '../needs/visibility.queries.ts';
import { hideFigures } from '../publishing/figures.actions.ts';
import { storedFigures } from '../publishing/queries.ts';
import { readMergeHidings } from './stricter.queries.ts';

type Writer = FieldAuthor & Pick<Reader, 'territory'> & { readonly db: Tx };

interface Pair {
  readonly survivor: string;
  readonly absorbed: string;
}

/** Runs `merge`, and hides on the kept profile what either profile hid. */
export async function mergeStrictly(
  writer: Writer,
  { survivor, absorbed }: Pair,
  merge: () => Promise<unknown>,
): Promise<void> {
  const { db: tx, at } = writer;
  const author = { mandateId: writer.acting.id, at };
  const { figures, needs } = await readMergeHidings(tx, [[survivor, absorbed]], civilDay(at));
  await merge();
  await hideFigures(tx, figures, author);
  const held = await readHeldNeeds(tx, [survivor]);
  const hidings = needs.flatMap(({ key, side }) => {
    const row = held.get(placeKey({ actorId: survivor, key }));
    return row ? [{ row, side }] : [];
  });
  await hideNeeds(tx, hidings, author);
  const keys = (await confidentialColumns(writer)).get(survivor);
  if (keys === undefined) return;
  const columns = (await actorFields(writer)).filter((field) => field.public && keys.includes(field.key));
  await writeFields(
    tx,
    writer,
    columns.map(({ key }) => ({ actorId: survivor, key, value: null })),
    writer,
  );
}

async function publicFigureIds(tx: Tx, actorIds: readonly string[]): Promise<Set<string>> {
  const read = await readFigures({ db: tx }, 'public', actorIds);
  const figures = [...read.values()].flatMap(({ facts, years }) => [
    ...allReports(facts),
    ...years.flatMap((year) => [...year.shown, ...year.competing]),
  ]);
  return new Set(figures.map((one) => one.id));
}

/** Runs `separate`, and keeps hidden on both profiles what was hidden while they were one. */
export async function separateStrictly(
  writer: Writer,
  { survivor, absorbed }: Pair,
  separate: () => Promise<unknown>,
): Promise<void> {
  const { db: tx, at } = writer;
  const author = { mandateId: writer.acting.id, at };
  const both = [survivor, absorbed];
  const werePublic = await publicFigureIds(tx, [survivor]);
  const shared = await readHeldNeeds(tx, [survivor]);
  const { rows } = await sql<{
    at: Date;
  }>`select max(at) as at from register.merge where absorbed_id = ${absorbed}`.execute(tx);
  const mergedAt = rows[0]?.at ?? at;
  await separate();
  // A figure may have been confidential only because it gave away one of the other profile's.
  const arePublic = await publicFigureIds(tx, both);
  // One that the merge hid is now the team's, whose choice must then hold for its own profile.
  const revealed = (await storedFigures(writer, both)).filter(
    ({ id, hiddenBy }) => hiddenBy === 'team' || (arePublic.has(id) && !werePublic.has(id)),
  );
  await hideFigures(
    tx,
    revealed.map((figure) => ({ figure, side: 'team' })),
    author,
  );
  const hidings = [...(await readHeldNeeds(tx, both)).values()].flatMap((row): NeedHiding[] => {
    const last = shared.get(placeKey({ actorId: survivor, key: row.key }));
    if (!row.need?.isPublic || !last || last.need?.isPublic || last.at < mergedAt) return [];
    return [{ row, side: last.hiddenBy ?? 'team' }];
  });
  await hideNeeds(tx, hidings, author);
}
