// Every change of a figure's visibility. The caller holds `holdValues`, checks the permission and writes the journal.
import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { FactContent } from '../figure-data/fact.rules.ts';
import { storeSource } from '../sources/actions.ts';
import { teamSource } from '../sources/rules.ts';
import { type Author, type Copy, copyFacts, copyIndicatorFigures } from './copies.actions.ts';
import { forgetHiders, type HiddenItem, storeHiders } from './hiders.actions.ts';
import { hasPublicSource, readCompanyChoices, storedFigures, withMergedProfiles } from './queries.ts';
import {
  canBeHidden,
  canBePublished,
  type Hiding,
  hiderOfNew,
  type Side,
  type StoredFigure,
  subjectOf,
} from './rules.ts';
import { storeFigureVisibility, withCorrected } from './visibility.actions.ts';

function companyItem(
  id: string,
  { profileId, subject }: Pick<StoredFigure, 'profileId' | 'subject'>,
): HiddenItem {
  return { id, profileId, subject, side: 'company' };
}

interface Entry {
  readonly id: string;
  readonly actorId: string;
  readonly replaces: string | null;
}

export interface FactEntry extends Entry {
  readonly content: FactContent;
  /** Who wants it confidential. By default the team, if its content says so. */
  readonly hiddenBy?: Side | null | undefined;
}

/** For facts about to be stored. Answers the ids of those that must be confidential. */
export async function hideNewFacts(tx: Tx, facts: readonly FactEntry[]): Promise<Set<string>> {
  const choices = await readCompanyChoices(
    tx,
    facts.map((one) => one.actorId),
  );
  const hidden = new Set<string>();
  const items: HiddenItem[] = [];
  for (const { id, actorId, content, replaces, hiddenBy } of facts) {
    const subject = subjectOf(content);
    const asked = hiddenBy ?? (content.confidential ? 'team' : null);
    const side = hiderOfNew(
      { type: content.type, measure: null, subject, asked, replaces },
      choices.get(actorId),
    );
    if (side !== null) hidden.add(id);
    if (side === 'company') items.push(companyItem(id, { profileId: actorId, subject }));
  }
  await storeHiders(tx, 'figure', items);
  return hidden;
}

/** The same for figures of indicators, once they are stored. */
export async function hideNewFigures(
  tx: Tx,
  entries: readonly (Entry & { readonly asked: Side | null })[],
  author: { readonly mandateId: string | null; readonly at: Date },
): Promise<void> {
  const choices = await readCompanyChoices(
    tx,
    entries.map((one) => one.actorId),
  );
  const stored = new Map((await storedFigures({ db: tx }, [...choices.keys()])).map((one) => [one.id, one]));
  const hidden: string[] = [];
  const items: HiddenItem[] = [];
  for (const { id, actorId, asked, replaces } of entries) {
    const figure = stored.get(id);
    const side = figure ? hiderOfNew({ ...figure, asked, replaces }, choices.get(actorId)) : asked;
    if (side !== null) hidden.push(id);
    if (figure && side === 'company') items.push(companyItem(id, figure));
  }
  if (hidden.length === 0) return;
  await storeFigureVisibility(tx, await withCorrected(tx, hidden), true, author, new Set(hidden));
  await storeHiders(tx, 'figure', items);
}

/** Hides those that are public. The others stay with the side that hid them. */
export async function hideFigures(tx: Tx, hidings: readonly Hiding[], author: Author): Promise<void> {
  const copies: Copy[] = [];
  const figureIds: string[] = [];
  const items: HiddenItem[] = [];
  for (const { figure, side, profileId = figure.profileId } of hidings) {
    if (!canBeHidden(figure)) continue;
    const id = figure.measure === null ? newId(author.at) : figure.id;
    if (figure.measure === null) copies.push({ was: figure.id, id, confidential: true, replaces: true });
    else figureIds.push(id);
    if (side === 'company') items.push(companyItem(id, { profileId, subject: figure.subject }));
  }
  await copyFacts(tx, copies, author);
  await storeFigureVisibility(tx, figureIds, true, author);
  await forgetHiders(tx, figureIds);
  await storeHiders(tx, 'figure', items);
}

/** The company asks to keep these figures confidential. Those that the team hid stay the team's, which can no longer publish them. */
export async function declareConfidential(
  tx: Tx,
  figures: readonly StoredFigure[],
  author: Author,
): Promise<void> {
  await hideFigures(
    tx,
    figures.map((figure) => ({ figure, side: 'company' })),
    author,
  );
  const teams = figures.filter((one) => one.stands && one.hiddenBy === 'team');
  await storeHiders(
    tx,
    'figure',
    teams.map((one) => ({ ...companyItem(one.id, one), side: 'team' })),
  );
}

/** The company no longer asks to keep these subjects confidential. That publishes nothing by itself. */
export async function releaseSubjects(tx: Tx, actorId: string, subjects: readonly string[]): Promise<void> {
  await sql`update register.hidden_item as h set subject = null from register.actor as a
    where a.id = h.actor_id and ${withMergedProfiles([actorId])} and h.subject = any(${subjects}::text[])`.execute(
    tx,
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
  const ids = figures.filter((one) => canBePublished(one, side)).map((one) => one.id);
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
  await forgetHiders(tx, plainIds);
}

export interface Restoration {
  readonly actorId: string;
  /** Withdrawn facts and figures. */
  readonly restored?: readonly string[] | undefined;
  /** Those of the year that are not to be withdrawn. */
  readonly kept?: readonly string[] | undefined;
}

/**
 * For an undo: enters withdrawn values of a year again, with their sources. One is hidden if it was, or if `hiders` says that the
 * value which it replaces is. Answers the actors that got one.
 */
export async function restoreFigures(
  tx: Tx,
  changes: readonly Restoration[],
  hiders: ReadonlyMap<string, Side>,
  author: Author,
): Promise<Set<string>> {
  const wanted = new Set(changes.flatMap((one) => one.restored ?? []));
  const actorIds = changes.filter((one) => one.restored?.length).map((one) => one.actorId);
  const figures = (await storedFigures({ db: tx }, actorIds)).filter(
    (one) => wanted.has(one.id) && !one.stands,
  );
  const facts: Copy[] = [];
  const others: Copy[] = [];
  const items: HiddenItem[] = [];
  for (const figure of figures) {
    const id = newId(author.at);
    const side = figure.hiddenBy ?? hiders.get(figure.actorId) ?? (figure.declared ? 'company' : null);
    const copy = { was: figure.id, id, confidential: side !== null, replaces: false };
    (figure.measure === null ? facts : others).push(copy);
    if (side === 'company') items.push(companyItem(id, figure));
  }
  await copyFacts(tx, facts, author);
  await copyIndicatorFigures(tx, others, author);
  await storeHiders(tx, 'figure', items);
  return new Set(figures.map((one) => one.actorId));
}
