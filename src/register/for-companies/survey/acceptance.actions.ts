// Writes accepted answers into the register through its usual writes, and takes them back.

import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import { type FigureOrigin, storeYearlyFigures } from '#register/actors/company-facts/headcounts.actions.ts';
import { storeYearTotals, type YearTotalChange } from '#register/actors/company-facts/year-totals.actions.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import { allReports, type FactType } from '#register/actors/figures/data/fact.rules.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import type { YearlyType } from '#register/actors/figures/data/figures.rules.ts';
import { insertLogo } from '#register/actors/logos/actions.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { storeNeeds } from '#register/actors/needs/store.actions.ts';
import type { Restoration } from '#register/actors/publishing/figures.actions.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { teamSource } from '#register/actors/sources/rules.ts';
import { storeConfirmations } from '#register/team-table/table/bulk.actions.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import { listedIds } from '#register/team-table/table/rows.queries.ts';
import { revertChange } from '#register/team-table/table/undo.actions.ts';
import { allValues, needsAmong } from './answer.rules.ts';
import { readVisibilities, type VisibilityOf } from './figure-visibility.queries.ts';
import { columnsToClear, type Holdings, readHoldings } from './held.queries.ts';
import { hideEditedByTeam } from './outdated.actions.ts';
import { readOutdated, withoutOutdated } from './outdated.queries.ts';
import { type Answer, acceptedAnswers } from './queries.ts';
import { type Campaign, convert, questionFields } from './questions.rules.ts';

interface WrittenFigure {
  readonly actorId: string;
  readonly type: YearlyType;
  readonly value: string;
  readonly withdrawn: readonly string[];
  /** The public figures that were left beside it. */
  readonly kept?: readonly string[] | undefined;
}

interface WrittenLogo {
  readonly actorId: string;
  readonly slug: string;
  readonly sha256: string;
  readonly before: StoredLogo | null;
}

export interface Written {
  /** The change of the table's history that holds the profiles' cells. */
  readonly changeId: string | null;
  readonly figures: readonly WrittenFigure[];
  readonly totals?: readonly Omit<WrittenFigure, 'type'>[];
  /** In place of `totals`, in the decisions of earlier versions. */
  readonly roundIds?: readonly string[];
  readonly logos: readonly WrittenLogo[];
}

interface Known extends Holdings {
  readonly visibilityOf: VisibilityOf;
}

const yearlyTypes: readonly YearlyType[] = ['headcount', 'turnover'];

function sourceOf({ acting, at }: Writer, { title }: Campaign): ImportSource {
  return { ...teamSource(acting.organisationName, civilDay(at)), title, isSurvey: true };
}

async function originOf(writer: Writer, campaign: Campaign): Promise<FigureOrigin> {
  const { db, at, acting } = writer;
  const source = sourceOf(writer, campaign);
  return {
    sourceId: await storeSource(db, source, at),
    mark: source.mark,
    readOn: source.readOn,
    mandateId: acting.id,
    at,
  };
}

/** `sent`: one for each organisation, all listed. A value edited since is kept. Accepting also confirms their profiles. */
export async function writeAnswers(
  writer: Writer,
  campaign: Campaign,
  sent: readonly Answer[],
): Promise<Written> {
  const outdated = await readOutdated(writer, campaign, sent);
  const answers = sent.map((one) => withoutOutdated(one, outdated.get(one.id)));
  const ids = answers.map((one) => one.actorId);
  const holdings = await readHoldings(writer, campaign, ids, 'team');
  const earlier = await acceptedAnswers(writer, campaign.id);
  const edits = sent.flatMap((answer) => [
    ...editsOf(withoutOutdated(answer, outdated.get(answer.id)), campaign, holdings),
    ...columnsToClear(answer, earlier.get(answer.actorId), holdings).map(({ key }) => ({
      actorId: answer.actorId,
      key,
      value: null,
    })),
  ]);
  const cells = await writeFields(writer.db, writer, edits, {
    ...writer,
    source: sourceOf(writer, campaign),
  });
  const needEdits = answers.flatMap((answer) =>
    Object.entries(allValues(needsAmong(answer))).map(([key, value]) => ({
      actorId: answer.actorId,
      key,
      value,
      ...(key in answer.confidential && { hiddenBy: 'company' as const }),
    })),
  );
  const needs = [
    ...(await storeNeeds(writer.db, needEdits, {
      mandateId: writer.acting.id,
      at: writer.at,
      side: 'company',
    })),
    ...(await hideEditedByTeam(writer, campaign.year, sent, outdated)),
  ];
  const confirmed = await storeConfirmations(writer, ids, campaign.title);
  const origin = await originOf(writer, campaign);
  const visibilityOf = await readVisibilities(writer.db, campaign.year, answers);
  const written = {
    changeId: await storeChange(writer.db, writer, [...cells, ...needs, ...confirmed], writer),
    figures: await writeFigures(writer, campaign, answers, { ...holdings, visibilityOf }, origin),
    totals: await writeTotals(writer, campaign, answers, { ...holdings, visibilityOf }, origin),
    logos: await writeLogos(writer, answers),
  };
  await followConfidentiality(writer, campaign, sent);
  return written;
}

/** A confidential answer fills no column: a private one may be made public later. */
function editsOf(
  { actorId, answers }: Answer,
  campaign: Campaign,
  { profile, columns }: Holdings,
): FieldEdit[] {
  const changed = profile
    .filter(({ key }) => key in answers)
    .map(({ key }) => ({ actorId, key, value: answers[key] ?? null }));
  const filled = questionFields(campaign).flatMap((question) => {
    const column = columns.get(question.key);
    const value = column && convert(answers[question.key] ?? null, question, column);
    return column && value ? [{ actorId, key: column.key, value }] : [];
  });
  return [...changed, ...filled];
}

async function writeFigures(
  { db }: Writer,
  { year }: Campaign,
  answers: readonly Answer[],
  { byActor, visibilityOf }: Known,
  origin: FigureOrigin,
): Promise<WrittenFigure[]> {
  const written: WrittenFigure[] = [];
  for (const type of yearlyTypes) {
    const changes = answers.flatMap((answer) => {
      const { actorId } = answer;
      const { hiddenBy, hidesKnown, kept } = visibilityOf(answer, type);
      const value = answer.confidential[type] ?? answer.answers[type];
      const held = byActor.get(actorId);
      const isSame = held?.values[type] === value && !hidesKnown;
      return !value || isSame ? [] : [{ actorId, value: BigInt(String(value)), hiddenBy, kept }];
    });
    const withdrawn = await storeYearlyFigures(db, { type, year }, changes, origin);
    for (const { actorId, value, kept } of changes)
      written.push({ actorId, type, value: String(value), kept, withdrawn: withdrawn.get(actorId) ?? [] });
  }
  return written;
}

/** An answer that only repeats the sum of the known rounds is not stored. A confidential total stays confidential. */
async function writeTotals(
  { db }: Writer,
  { year }: Campaign,
  answers: readonly Answer[],
  { byActor, visibilityOf }: Known,
  origin: FigureOrigin,
): Promise<Omit<WrittenFigure, 'type'>[]> {
  const changes = answers.flatMap((answer): YearTotalChange[] => {
    const { actorId } = answer;
    const value = answer.confidential['raised'] ?? answer.answers['raised'];
    const held = byActor.get(actorId);
    if (!value || !held) return [];
    const isSame = value === (held.statedTotal ?? held.values['raised'] ?? '0');
    const { hiddenBy, hidesKnown, kept } = visibilityOf(answer, 'raised');
    if (isSame && (!hidesKnown || held.statedTotal === null)) return [];
    return [{ actorId, cents: BigInt(String(value)), hiddenBy, kept }];
  });
  const withdrawn = await storeYearTotals(db, year, changes, origin);
  return changes.map(({ actorId, cents, kept }) => ({
    actorId,
    kept,
    value: String(cents),
    withdrawn: withdrawn.get(actorId) ?? [],
  }));
}

async function writeLogos(writer: Writer, answers: readonly Answer[]): Promise<WrittenLogo[]> {
  const shown = await actorLogos(
    writer,
    answers.map((one) => one.slug),
  );
  const written: WrittenLogo[] = [];
  for (const { actorId, slug, logo } of answers) {
    const before = shown.get(slug) ?? null;
    if (logo === null || logo.sha256 === before?.sha256) continue;
    await insertLogo(writer.db, actorId, logo, writer.at);
    written.push({ actorId, slug, sha256: logo.sha256, before });
  }
  return written;
}

/** A figure that the register keeps confidential is confidential in the survey's results too. */
async function followConfidentiality(
  writer: Writer,
  campaign: Campaign,
  answers: readonly Answer[],
): Promise<void> {
  const { byActor } = await readHoldings(
    writer,
    campaign,
    answers.map((one) => one.actorId),
    'team',
  );
  const rows = answers.flatMap(({ id, actorId, answers: open }) => {
    const keys = byActor.get(actorId)?.confidential.filter((key) => key in open) ?? [];
    return keys.length === 0
      ? []
      : [{ id, keys, moved: Object.fromEntries(keys.map((key) => [key, open[key]])) }];
  });
  await sql`update register.survey_answer as r set answers = answers - one.keys, confidential = confidential || one.moved
    from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, keys text[], moved jsonb) where r.id = one.id`.execute(
    writer.db,
  );
}

/** A figure or a logo that changed again after it was accepted. */
export interface KeptAnswer {
  readonly actorId: string;
  readonly key: YearlyType | 'raised' | 'logo';
}

/** A figure that was kept is entered again if it has been replaced since, for example by its confidential copy. */
function restorationOf({ actorId, withdrawn, kept = [] }: Omit<WrittenFigure, 'type'>): Restoration {
  return { actorId, kept, restored: [...withdrawn, ...kept] };
}

/** Puts back what `writeAnswers` replaced, except where it has changed again since. */
export async function revertAnswers(
  writer: Writer,
  campaign: Campaign,
  written: Written,
): Promise<KeptAnswer[]> {
  const { db, at, acting } = writer;
  if (written.changeId !== null) await revertChange(writer, written.changeId);
  const { totals = [] } = written;
  const ids = [
    ...(await listedIds(
      writer,
      [...written.figures, ...totals].map((one) => one.actorId),
      { withArchived: true },
    )),
  ];
  const { byActor } = await readHoldings(writer, campaign, ids, 'team');
  const origin = await originOf(writer, campaign);
  const facts = await readFacts(writer, 'team', ids);
  // Beside a figure that was kept, the answer may not be the value shown.
  const standsBeside = ({ actorId, value, kept }: Omit<WrittenFigure, 'type'>, type: FactType): boolean => {
    const own = kept?.length ? facts.get(actorId) : undefined;
    const reports = own
      ? allReports(own).filter((one) => one.type === type && one.date === String(campaign.year))
      : [];
    return reports.some((one) => String(one.number ?? one.euroCents) === value);
  };
  const stands = (one: WrittenFigure): boolean =>
    byActor.get(one.actorId)?.values[one.type] === one.value || standsBeside(one, one.type);
  for (const type of yearlyTypes) {
    const changes = written.figures
      .filter((one) => one.type === type && stands(one))
      .map((one) => ({ ...restorationOf(one), value: null }));
    await storeYearlyFigures(db, { type, year: campaign.year }, changes, origin);
  }
  const unchanged = totals.filter((one) => {
    const held = byActor.get(one.actorId);
    return held !== undefined && ((held.statedTotal ?? '0') === one.value || standsBeside(one, 'round'));
  });
  const cleared = unchanged.map((one) => ({ ...restorationOf(one), cents: 0n }));
  await storeYearTotals(db, campaign.year, cleared, origin);
  await sql`insert into register.company_fact_withdrawal (fact_id, at, mandate_id)
    select unnest(${written.roundIds ?? []}::uuid[]), ${at}::timestamptz, ${acting.id}::uuid on conflict do nothing`.execute(
    db,
  );
  const shown = await actorLogos(
    writer,
    written.logos.map((one) => one.slug),
    { withArchived: true },
  );
  for (const { actorId, slug, sha256, before } of written.logos)
    if (shown.get(slug)?.sha256 === sha256) await insertLogo(db, actorId, before, at);
  const restored = new Set(unchanged);
  return [
    ...written.figures.filter((one) => !stands(one)).map(({ actorId, type }) => ({ actorId, key: type })),
    ...totals.filter((one) => !restored.has(one)).map(({ actorId }) => ({ actorId, key: 'raised' as const })),
    ...written.logos
      .filter((one) => shown.get(one.slug)?.sha256 !== one.sha256)
      .map(({ actorId }) => ({ actorId, key: 'logo' as const })),
  ];
}
