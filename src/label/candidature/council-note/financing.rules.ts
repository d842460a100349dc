// The plan as one council reads it, in its papers and in the talk.
import type { Lang } from '#kit/base/i18n.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import { type FundingLine, isSecured, type Plan, type PlanAmount } from '../../model/plan.rules.ts';
import { publicPlan } from '../plan/public.rules.ts';
import type { NoteContent, Pledge } from './rules.ts';

/** A pledge that the plan does not have, or has with another amount, has no years. */
function pledgeLine(pledge: Pledge, council: string, line: FundingLine | undefined): FundingLine[] {
  const { id, kind, wording, amountCents } = pledge;
  if (kind !== 'cash' && kind !== 'in_kind') return [];
  const totalCents = amountCents === null ? null : Number(amountCents);
  const same = line?.amount.totalCents === totalCents ? line : undefined;
  const toVote = { state: 'toVote', isStatedByTeam: false, stateDay: null } as const;
  return [
    {
      ...(same && isSecured(same) ? same : toVote),
      id,
      kind,
      funder: council,
      funderKind: 'council',
      wording: wording.fr,
      amount: same?.amount ?? { totalCents, byYear: {} },
      actionId: line?.actionId ?? null,
      isNamedInPublic: true,
    },
  ];
}

/** The council's lines are its note's pledges. Its papers are public, so a funder who has not promised has no name. */
export function councilPlan(plan: Plan, { council, pledges }: NoteContent): Plan {
  const lines = new Map(plan.funding.map((line) => [line.id, line]));
  const own = pledges.flatMap((pledge) => pledgeLine(pledge, council, lines.get(pledge.id)));
  const others = plan.funding
    .filter((line) => !pledges.some(({ id }) => id === line.id))
    .map((line): FundingLine => (line.funderKind === 'council' ? { ...line, funderKind: 'public' } : line));
  return publicPlan({ ...plan, funding: [...own, ...others] });
}

export function councilAmounts({ funding }: Plan, kind: FundingLine['kind']): PlanAmount[] {
  return funding.flatMap((line) => (line.funderKind === 'council' && line.kind === kind ? line.amount : []));
}

/** « 300 000 € en 2027, 200 000 € en 2028 ». Blank where the council's cash has no years. */
export function councilYearsText(plan: Plan, lang: Lang): string {
  const amounts = councilAmounts(plan, 'cash');
  return plan.years
    .flatMap((year) => {
      const cents = amounts.reduce((sum, { byYear }) => sum + (byYear[year] ?? 0), 0);
      const amount = valueText(exactValue(cents, 'cents'), lang, 'full');
      return cents === 0 ? [] : `${amount} ${lang === 'fr' ? 'en' : 'in'} ${year}`;
    })
    .join(lang === 'fr' ? ', ' : '; ');
}
