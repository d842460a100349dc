// What the register holds today for the fields that a survey asks.

import { sumCents } from '#kit/base/money.ts';
import { type CellValue, sameValue } from '#kit/fields/field.ts';
import { type Reader, readerDay } from '#register/actors/core/territory.queries.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields, storedActors } from '#register/actors/fields/queries.ts';
import {
  type CompanyFact,
  type FactReport,
  type FactType,
  isYearTotal,
  lacksAmount,
  reportsOf,
} from '#register/actors/figures/data/fact.rules.ts';
import { type Audience, readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { needCells } from '#register/actors/needs/cells.rules.ts';
import { openNeeds, readNeeds } from '#register/actors/needs/queries.ts';
import type { Answer } from './queries.ts';
import {
  type Campaign,
  convert,
  profileFields,
  profileKeys,
  questionFields,
  type Values,
} from './questions.rules.ts';

export interface Held {
  readonly values: Values;
  /** The keys of the figures that are confidential. */
  readonly confidential: readonly string[];
  /** The year's total of funds raised, as it was stated. */
  readonly statedTotal: string | null;
  /** What the year's known rounds add up to; null without any. */
  readonly rounds: {
    readonly cents: bigint;
    readonly hasPublic: boolean;
    /** Those that the sum leaves out: undisclosed, or in another currency. */
    readonly uncounted: readonly FactReport[];
  } | null;
  /** The headcount and turnover of the year before the survey's. */
  readonly lastYear: Values;
}

export interface Holdings {
  readonly profile: readonly Field[];
  /** The own column that each question fills, by the question's key. */
  readonly columns: ReadonlyMap<string, Field>;
  readonly byActor: ReadonlyMap<string, Held>;
}

/** For the `public`, private columns, confidential figures and team-only needs are left out. */
export async function readHoldings(
  ctx: Reader,
  campaign: Campaign,
  ids: readonly string[],
  audience: Audience,
): Promise<Holdings> {
  const fields = await actorFields(ctx);
  const profile = profileFields(profileKeys.flatMap((key) => fields.filter((one) => one.key === key)));
  const columns = new Map(
    campaign.questions.flatMap(({ key, column }) =>
      fields
        .filter((one) => one.key === column && (one.public || audience === 'team'))
        .map((one) => [key, one] as const),
    ),
  );
  const questions = questionFields(campaign);
  const facts = await readFacts(ctx, audience, ids);
  const [needs, day] = [await readNeeds(ctx, ids), readerDay(ctx)];
  const byActor = new Map<string, Held>();
  for (const actor of await storedActors(ctx, { ids })) {
    const ofYear = (type: FactType, year = campaign.year): CompanyFact[] =>
      (facts.get(actor.id)?.[type] ?? []).filter((one) => one.date.startsWith(String(year)));
    const figures = { headcount: ofYear('headcount'), turnover: ofYear('turnover'), raised: ofYear('round') };
    const values: Record<string, CellValue> = {
      headcount: figures.headcount[0]?.number?.toString() ?? null,
      turnover: totalOf(figures.turnover),
      raised: totalOf(figures.raised),
    };
    const own = needs.get(actor.id);
    if (own && day) Object.assign(values, needCells(openNeeds(own, day, audience)));
    for (const field of profile) values[field.key] = field.read(actor);
    for (const question of questions) {
      const column = columns.get(question.key);
      values[question.key] = column ? convert(column.read(actor), column, question) : null;
    }
    const totals = figures.raised
      .flatMap(reportsOf)
      .flatMap(({ report }) => (isYearTotal(report) ? report : []));
    const confidential = keysWhere(
      { ...figures, raised: [...figures.raised, ...totals] },
      (one) => one.confidential,
    );
    const lastYear = {
      headcount: ofYear('headcount', campaign.year - 1)[0]?.number?.toString() ?? null,
      turnover: totalOf(ofYear('turnover', campaign.year - 1)),
    };
    byActor.set(actor.id, {
      values,
      confidential,
      lastYear,
      statedTotal: totals[0]?.euroCents?.toString() ?? null,
      rounds: roundsOf(figures.raised),
    });
  }
  return { profile, columns, byActor };
}

/**
 * The columns that accepting this answer empties, because it makes their question confidential. A private column keeps a value that
 * came from the team and not from the company.
 */
export function columnsToClear(
  answer: Answer,
  accepted: Answer | undefined,
  { columns, byActor }: Holdings,
): Field[] {
  return [...columns].flatMap(([key, column]) => {
    if (!(key in answer.confidential)) return [];
    const held = byActor.get(answer.actorId)?.values[key] ?? null;
    const given = [answer.confidential[key], accepted?.answers[key]];
    return column.public || given.some((value) => value && sameValue(value, held)) ? column : [];
  });
}

function withRepeats(facts: readonly CompanyFact[]): FactReport[] {
  return facts.flatMap((one) => [one, ...one.repeats]);
}

function keysWhere(
  reports: Readonly<Record<string, readonly FactReport[]>>,
  holds: (one: FactReport) => boolean,
): string[] {
  return Object.entries(reports).flatMap(([key, all]) => (all.some(holds) ? key : []));
}

function roundsOf(facts: readonly CompanyFact[]): Held['rounds'] {
  const rounds = facts.filter((one) => !isYearTotal(one));
  if (rounds.length === 0) return null;
  return {
    cents: sumCents(rounds.map((one) => one.euroCents ?? 0n)),
    uncounted: rounds.filter((one) => one.euroCents === null),
    hasPublic: withRepeats(rounds).some((one) => !isYearTotal(one) && !one.confidential),
  };
}

/** Unknown as soon as one amount is. */
function totalOf(facts: readonly CompanyFact[]): string | null {
  const amounts = facts.flatMap((one) => one.euroCents ?? []);
  return facts.length === 0 || facts.some(lacksAmount) ? null : String(sumCents(amounts));
}
