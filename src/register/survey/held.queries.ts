// What the register holds today for the fields that a survey asks.
import { sumCents } from '#kit/base/money.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { Field } from '../fields/field.rules.ts';
import { actorFields, storedActors } from '../fields/queries.ts';
import type { CompanyFact, FactType } from '../figure-data/fact.rules.ts';
import { type Audience, readFacts } from '../figure-data/figures.queries.ts';
import { type Campaign, convert, profileKeys, questionFields, type Values } from './questions.rules.ts';

export interface Held {
  readonly values: Values;
  /** The keys of the figures that are confidential. */
  readonly confidential: readonly string[];
  readonly hasRounds: boolean;
  /** The headcount and turnover of the year before the survey's. */
  readonly lastYear: Values;
}

export interface Holdings {
  readonly profile: readonly Field[];
  /** The own column that each question fills, by the question's key. */
  readonly columns: ReadonlyMap<string, Field>;
  readonly byActor: ReadonlyMap<string, Held>;
}

/** For the `public`, private columns and confidential figures are left out. */
export async function readHoldings(
  ctx: Reader,
  campaign: Campaign,
  ids: readonly string[],
  audience: Audience,
): Promise<Holdings> {
  const fields = await actorFields(ctx);
  const profile = profileKeys.flatMap((key) => fields.filter((one) => one.key === key));
  const columns = new Map(
    campaign.questions.flatMap(({ key, column }) =>
      fields
        .filter((one) => one.key === column && (one.public || audience === 'team'))
        .map((one) => [key, one] as const),
    ),
  );
  const questions = questionFields(campaign);
  const facts = await readFacts(ctx, audience, ids);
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
    for (const field of profile) values[field.key] = field.read(actor);
    for (const question of questions) {
      const column = columns.get(question.key);
      values[question.key] = column ? convert(column.read(actor), column, question) : null;
    }
    const confidential = Object.entries(figures).flatMap(([key, all]) =>
      all.some((one) => one.confidential) ? [key] : [],
    );
    const lastYear = {
      headcount: ofYear('headcount', campaign.year - 1)[0]?.number?.toString() ?? null,
      turnover: totalOf(ofYear('turnover', campaign.year - 1)),
    };
    byActor.set(actor.id, { values, confidential, lastYear, hasRounds: figures.raised.length > 0 });
  }
  return { profile, columns, byActor };
}

/** Unknown as soon as one amount is. */
function totalOf(facts: readonly CompanyFact[]): string | null {
  const amounts = facts.flatMap((one) => one.euroCents ?? []);
  return facts.length === 0 || amounts.length < facts.length ? null : String(sumCents(amounts));
}
