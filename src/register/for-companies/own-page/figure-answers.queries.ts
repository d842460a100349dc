// A company's headcounts and turnovers, as the tied questions of an application read and correct them.
import { civilDay } from '#kit/dates/instant.ts';
import {
  type CompanyTexts,
  figureKey,
  figuresIn,
  withCurrentHeadcount,
  withDatedHeadcount,
} from '#kit/questionnaire/company-fields.ts';
import { companyFigures, isCompanyFigure } from '#kit/questionnaire/definition.ts';
import { factAsGiven, readFact } from '#register/actors/company-facts/read-fact.rules.ts';
import { waitingOwnRequests } from '#register/actors/company-facts/requests.queries.ts';
import { yearContent } from '#register/actors/company-facts/yearly.rules.ts';
import type { FactContent } from '#register/actors/figures/data/fact.rules.ts';
import { type Audience, readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { readGroupChoices, storedFigures } from '#register/actors/publishing/queries.ts';
import type { CompanyVisit, ListedCompany } from '#register/community/companies/company.rules.ts';

function thisYear({ ctx }: CompanyVisit): number {
  return Number(civilDay(ctx.now()).slice(0, 4));
}

/** What the register shows, then what the company has proposed and the team has not answered. */
export async function readYearly(
  { ctx, company }: Pick<CompanyVisit, 'ctx'> & { readonly company: ListedCompany },
  audience: Audience,
  without: ReadonlySet<string> = new Set(),
): Promise<FactContent[]> {
  const facts = (await readFacts(ctx, audience, [company.id])).get(company.id);
  const waiting = (await waitingOwnRequests(ctx.db, company.ids)).flatMap((one) => one.proposed ?? []);
  return [
    ...companyFigures.flatMap((type) => facts?.[type] ?? []).filter((one) => !without.has(one.id)),
    ...waiting.filter((one) => audience === 'team' || !one.confidential),
  ];
}

/** Only a manager reads those that the company hid, as on its page. A turnover without an amount in euros is left out. */
export async function figureTexts(visit: CompanyVisit): Promise<CompanyTexts> {
  const stored = await storedFigures(visit.ctx, [visit.company.id]);
  const hiddenByTeam = new Set(stored.filter((one) => one.hiddenBy === 'team').map((one) => one.id));
  const facts = await readYearly(visit, visit.company.reader.isManager ? 'team' : 'public', hiddenByTeam);
  const texts = Object.fromEntries(
    facts.flatMap(({ type, date, number, euroCents }) => {
      const value = number ?? euroCents;
      if (!isCompanyFigure(type) || value === null) return [];
      return [[figureKey({ type, year: Number(date.slice(0, 4)) }), String(value)]];
    }),
  );
  return withCurrentHeadcount(texts, thisYear(visit));
}

/**
 * The answers that differ from `held`, without those that the register would refuse, such as a forecast. An application is private, so
 * each is confidential unless the company publishes that group of figures, or that year's figure is public.
 */
export async function changedFigures(
  visit: CompanyVisit,
  held: CompanyTexts,
  answers: CompanyTexts,
): Promise<FactContent[]> {
  const { ctx, company } = visit;
  const changed = figuresIn(withDatedHeadcount(answers, held, thisYear(visit))).filter(
    (one) => String(one.value) !== held[figureKey(one)],
  );
  if (changed.length === 0) return [];
  const known = await readYearly(visit, 'team');
  const choices = await readGroupChoices(ctx.db, company.id);
  return changed.flatMap(({ type, year, value }) => {
    const last = known.findLast((one) => one.type === type && one.date.startsWith(String(year)));
    const choice = choices[type === 'turnover' ? 'accounts' : type];
    const isPublic = choice !== 'confidential' && (last ? !last.confidential : choice === 'public');
    const content = yearContent({ type, year }, value, !isPublic);
    return value >= 0n && readFact(type, factAsGiven(content), civilDay(ctx.now())).ok ? [content] : [];
  });
}
