// Every change of a figure's visibility. The caller holds `holdValues`, checks the permission and writes the journal.
import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { reportsOf } from '../figures/data/fact.rules.ts';
import { readFacts } from '../figures/data/figures.queries.ts';
import { storeSource } from '../sources/actions.ts';
import { teamSource } from '../sources/rules.ts';
import { type Choice, type Decided, recordDecided, storeChoices } from './choices.actions.ts';
import { type Author, type Copy, copyFacts, copyIndicatorFigures } from './copies.actions.ts';
import { hasPublicSource, readChoices, storedFigures } from './queries.ts';
import {
  type About,
  type Asked,
  canBeHidden,
  canBePublished,
  type Hiding,
  hiderOf,
  hiderOfNew,
  type Side,
  type StoredFigure,
} from './rules.ts';
import { storeFigureVisibility } from './visibility.actions.ts';

interface NewValue {
  readonly id: string;
  readonly actorId: string;
  readonly replaces: string | null;
  readonly asked: Asked;
  /** Of a fact, which is decided before it is stored. A figure is stored first. */
  readonly about?: About;
}

/** The new values that are hidden, and the corrections by which the team publishes one. Pass them to `recordDecided` once stored. */
export async function decideNew(
  tx: Tx,
  given: readonly NewValue[],
  importId: string | null,
): Promise<Decided[]> {
  // An undo enters a value again for its own profile, which may have been merged since.
  const { rows } = await sql<{
    id: string;
    survivor: string;
  }>`select id, survivor_id as survivor from register.actor
    where survivor_id is not null and ${among(
      'id',
      given.map((one) => one.actorId),
    )}`.execute(tx);
  const survivors = new Map(rows.map(({ id, survivor }) => [id, survivor]));
  const values = given.map((one) => ({
    ...one,
    profileId: one.actorId,
    actorId: survivors.get(one.actorId) ?? one.actorId,
  }));
  const actorIds = values.map((one) => one.actorId);
  const choices = await readChoices(tx, actorIds, values[0]?.about ? importId : null);
  const corrected = values.filter((one) => one.replaces !== null).map((one) => one.actorId);
  const stored = await storedFigures({ db: tx }, [...choices.keys(), ...corrected]);
  const byId = new Map(stored.map((one) => [one.id, one]));
  const byActor = Map.groupBy(stored, (one) => one.actorId);
  return values.flatMap(({ id, actorId, profileId, replaces, asked, about = byId.get(id) }): Decided[] => {
    const replaced = byId.get(replaces ?? '');
    const others = byActor.get(actorId) ?? [];
    const side = about ? hiderOfNew(about, { asked, replaced }, choices.get(actorId), others) : asked;
    const value = { id, actorId, profileId };
    if (side === 'company') return [{ ...value, side }];
    if (side === 'team') return [{ ...value, side, importId: replaces === null ? importId : null }];
    return replaced?.hiddenBy ? [{ ...value, side: 'team', isPublic: true }] : [];
  });
}

/** Hides those that are public. The others stay with the side that hid them, and can no longer be published without this one. */
export async function hideFigures(
  tx: Tx,
  hidings: readonly Hiding[],
  author: Author<string | null>,
): Promise<void> {
  const copies: Copy[] = [];
  const figureIds: string[] = [];
  const decided: Decided[] = [];
  const subjects: Choice[] = [];
  for (const { figure, side, profileId = figure.profileId } of hidings) {
    if (figure.stands && figure.hiddenBy !== null)
      subjects.push({ profileId, side, subject: figure.subject });
    if (!canBeHidden(figure)) continue;
    const id = figure.code === null ? newId(author.at) : figure.id;
    if (figure.code === null) copies.push({ was: figure.id, id, confidential: true, replaces: true });
    else figureIds.push(id);
    decided.push({ id, actorId: figure.actorId, profileId, side });
  }
  await copyFacts(tx, copies, author);
  await storeFigureVisibility(tx, figureIds, true, author);
  await storeChoices(tx, subjects);
  await recordDecided(tx, decided, author);
}

/** After a correction that the team marked as confidential: hides what other sources say of the same thing. */
export async function hideOtherReports(
  tx: Tx,
  { id, actorId, replaces }: Omit<NewValue, 'asked'>,
  author: Author,
): Promise<void> {
  if (replaces === null) return;
  const stored = await storedFigures({ db: tx }, [actorId]);
  const { subject, hiddenBy: side } = stored.find((one) => one.id === id) ?? {};
  // A confidential fact that was entered beside a public one may be corrected without hiding it.
  if (!side || stored.some((one) => one.id === replaces && one.code === null && one.hiddenBy !== null))
    return;
  const facts = (await readFacts({ db: tx }, 'team', [actorId])).get(actorId);
  const reports = Object.values(facts ?? {})
    .flat()
    .map((fact) => reportsOf(fact).map(({ report }) => report))
    .find((same) => same.some((one) => one.id === id));
  const amounts = new Set(reports?.filter((one) => one.cents !== null).map((one) => one.id));
  const same = stored.filter(
    (one) => one.id === id || (canBeHidden(one) && (one.subject === subject || amounts.has(one.id))),
  );
  await hideFigures(
    tx,
    same.map((figure) => ({ figure, side })),
    author,
  );
}

interface Origin {
  readonly id: string;
  readonly isFact: boolean;
  readonly hasNote: boolean;
  readonly hasPublicSource: boolean;
  readonly team: string;
}

/** Publishes those that this side may, without their remarks. The team's own entry is cited in place of a private source. */
export async function publishFigures(
  tx: Tx,
  figures: readonly StoredFigure[],
  side: Side,
  author: Author,
): Promise<void> {
  const published = figures.filter((one) => canBePublished(one, side));
  const ids = published.map((one) => one.id);
  if (ids.length === 0) return;
  const { rows } = await sql<Origin>`
    select f.id, f."isFact", f.note is not null as "hasNote", ${hasPublicSource} as "hasPublicSource", o.name as team
    from (select id, true as "isFact", actor_id, note, source_id from register.company_fact where ${among('id', ids)}
      union all select id, false, actor_id, note, source_id from register.actor_figure where ${among('id', ids)}) as f
    join register.source as s on s.id = f.source_id join register.actor as a on a.id = f.actor_id
    join people.organisation as o on o.id = a.territory_id`.execute(tx);
  const team = rows.find((row) => !row.hasPublicSource)?.team;
  const sourceId = team && (await storeSource(tx, teamSource(team, civilDay(author.at)), author.at));
  const copyOf = (row: Origin): Copy => ({
    was: row.id,
    id: newId(author.at),
    confidential: false,
    replaces: true,
    dropsNote: true,
    sourceId: row.hasPublicSource ? undefined : sourceId,
  });
  const {
    facts = [],
    copied = [],
    plain = [],
  } = Object.groupBy(rows, (row) => {
    if (row.isFact) return 'facts';
    return row.hasNote || !row.hasPublicSource ? 'copied' : 'plain';
  });
  await copyFacts(tx, facts.map(copyOf), author);
  await copyIndicatorFigures(tx, copied.map(copyOf), author);
  const plainIds = plain.map((row) => row.id);
  await storeFigureVisibility(tx, plainIds, false, author);
  await sql`delete from register.figure_choice where ${among('value_id', plainIds)}`.execute(tx);
  await recordDecided(
    tx,
    published.map(({ id, actorId, profileId }) => ({ id, actorId, profileId, side, isPublic: true })),
    author,
  );
}

export interface Restoration {
  readonly actorId: string;
  /** Withdrawn facts and figures. */
  readonly restored?: readonly string[] | undefined;
  /** Those of the year that are not to be withdrawn. */
  readonly kept?: readonly string[] | undefined;
  /** The side that asks to hide what is entered. */
  readonly hiddenBy?: Side | null | undefined;
}

/** For an undo: enters withdrawn values again, with their sources. It publishes nothing. Answers the actors that got one. */
export async function restoreFigures(
  tx: Tx,
  changes: readonly Restoration[],
  author: Author,
): Promise<Set<string>> {
  const wanted = new Map(
    changes.flatMap((change) => change.restored?.map((id) => [id, change] as const) ?? []),
  );
  const actorIds = changes.filter((one) => one.restored?.length).map((one) => one.actorId);
  const figures = (await storedFigures({ db: tx }, actorIds)).filter(
    (one) => wanted.has(one.id) && !one.stands,
  );
  const choices = await readChoices(tx, actorIds);
  const facts: Copy[] = [];
  const others: Copy[] = [];
  const decided: Decided[] = [];
  for (const figure of figures) {
    const { actorId, profileId } = figure;
    const id = newId(author.at);
    const side = figure.hiddenBy ?? wanted.get(figure.id)?.hiddenBy ?? hiderOf(figure, choices.get(actorId));
    (figure.code === null ? facts : others).push({
      was: figure.id,
      id,
      confidential: side !== null,
      replaces: false,
    });
    if (side !== null) decided.push({ id, actorId, profileId, side });
  }
  await copyFacts(tx, facts, author);
  await copyIndicatorFigures(tx, others, author);
  await recordDecided(tx, decided, author);
  return new Set(figures.map((one) => one.actorId));
}
