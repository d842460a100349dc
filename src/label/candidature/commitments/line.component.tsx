import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type FundingLine, isSecured } from '../../model/plan.rules.ts';
import { lacksLetter } from '../plan/check.rules.ts';
import { remarkWords } from '../plan/page.messages.ts';
import { fundingStateNames } from '../plan/state-names.rules.ts';
import { centsWithoutYear } from '../plan/sums.rules.ts';
import { planLineWords as w } from './line.messages.ts';

export function LineBadge({ lang, line }: { readonly lang: Lang; readonly line: FundingLine }): VNode {
  const name = fundingStateNames[line.state][lang];
  return (
    <span class="badge" data-tone={isSecured(line) ? 'info' : 'warning'}>
      {name.charAt(0).toUpperCase() + name.slice(1)}
    </span>
  );
}

interface Props {
  readonly visit: Visit;
  readonly line: FundingLine;
  /** Where the team asks this funder for a letter, while it can. */
  readonly requestPath: string | null;
}

/** A commitment's state and years, as the plan gives them. */
export function LineFacts({ visit: { lang, href }, line, requestPath }: Props): VNode {
  const { state, stateDay, isStatedByTeam, amount } = line;
  const standing = [
    fundingStateNames[state][lang],
    stateDay && formatPartialDate(stateDay, lang),
    isStatedByTeam && w.stated[lang],
  ];
  const part = (name: string, cents: number): string => w.part[lang](name, formatAmount(BigInt(cents), lang));
  const years = Object.entries(amount.byYear).map(([year, cents]) => part(year, cents));
  const rest = centsWithoutYear(amount);
  if (years.length > 0 && rest) years.push(part(w.noYear[lang], rest));
  return (
    <>
      <p>{w.part[lang](w.inPlan[lang], standing.filter(Boolean).join(', '))}</p>
      {years.length > 0 && <p>{years.join(' · ')}</p>}
      {requestPath && state === 'planned' && lacksLetter(line) && (
        <p>
          <a href={href(requestPath)}>
            {remarkWords.askLetter[lang]}
            <span class="visually-hidden"> ({line.funder})</span>
          </a>
        </p>
      )}
    </>
  );
}
