// Corrects, as a company fact, a headcount or a turnover that was entered as the figure of an indicator.
import { sql } from 'kysely';
import { decimalEuros } from '#kit/base/money.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { FactContent } from '../figures/data/fact.rules.ts';
import { enterFigure, withdrawFigure } from '../figures/figures.actions.ts';
import type { GivenFigure } from '../figures/forms.rules.ts';
import { enterFact, type FactDraft } from './facts.actions.ts';
import { readFact } from './read-fact.rules.ts';

interface StoredFigure {
  readonly indicator: string;
  readonly period: string;
  readonly number: string | null;
}

async function storedFigure({ db }: Ctx, id: string): Promise<StoredFigure | undefined> {
  const { rows } = await sql<StoredFigure>`
    select i.code as indicator, f.period, f.number::text
    from register.own_figure as f join register.indicator as i on i.id = f.indicator_id where f.id = ${id}::uuid`.execute(
    db,
  );
  return rows[0];
}

/** Null if the fact cannot replace the figure under its indicator: it is of another year or in another currency. */
function asFigure(fact: FactContent, { indicator, period, number }: StoredFigure): GivenFigure | null {
  if (fact.date !== period.slice(0, 4) || (fact.currency ?? 'EUR') !== 'EUR') return null;
  // A fact rounds a headcount, which keeps its decimals unless it is changed.
  const people = Math.round(Number(number)) === fact.number ? String(number) : String(fact.number);
  const value = fact.cents === null ? people : decimalEuros(fact.cents);
  return { lang: 'en', indicator, period, value, words: '', reason: '', note: fact.note ?? '' };
}

/** `replaces` is the figure. It may take two actions, so call it in a transaction that a refusal rolls back. */
export async function correctFigure(
  ctx: Ctx,
  viewer: Viewer,
  draft: FactDraft,
): ReturnType<typeof enterFact> {
  const { slug, source, replaces, once } = draft;
  const read = readFact(draft.type, draft.given, civilDay(ctx.now()));
  const stored = await storedFigure(ctx, replaces);
  const figure = read.ok && stored && asFigure(read.value, stored);
  if (figure) {
    const visibility = read.value.confidential ? 'confidential' : 'public';
    const entered = await enterFigure(ctx, viewer, { ...figure, slug, source, replaces, visibility, once });
    if (entered.ok) return entered;
  }
  // This also gives the refusals, under the names of a fact's fields.
  const entered = await enterFact(ctx, viewer, { ...draft, replaces: '', once: crypto.randomUUID() });
  if (entered.ok) await withdrawFigure(ctx, viewer, { slug, id: replaces, withCorrected: true });
  return entered;
}
