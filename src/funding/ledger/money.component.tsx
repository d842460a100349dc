import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount, formatShortAmount } from '#kit/base/money.ts';
import { Card } from '#kit/ui/record/card.tsx';
import { type Part, PartsBar, type PartTone } from '#kit/ui/record/parts-bar.tsx';
import type { Totals } from '../model/accounts.rules.ts';
import { moneyWords } from './money.messages.ts';
import { type PartName, partNames, partsOf } from './money.rules.ts';

type BarPart = PartName | 'available';

const partTones: Readonly<Record<BarPart, PartTone>> = {
  paid: 'dark',
  due: 'medium',
  promised: 'light',
  available: 'rest',
};

interface BarProps {
  readonly lang: Lang;
  readonly totals: Totals;
  /** An award has nothing available, and its amounts are never rounded. */
  readonly of: 'fund' | 'award';
}

export function moneyParts({ lang, totals, of }: BarProps, format = formatShortAmount): Part[] {
  const amounts = { ...partsOf(totals), available: totals.available };
  const names: readonly BarPart[] = of === 'fund' ? [...partNames, 'available'] : partNames;
  return names.map((name) => ({
    label: moneyWords[name][lang],
    value: Number(amounts[name]),
    text: format(amounts[name], lang),
    tone: partTones[name],
  }));
}

interface CardProps extends BarProps {
  readonly repaid: Cents;
  /** Of the accountant's totals, with their definitions and source. */
  readonly accountsHref: string;
}

/** What is left of a fund, or paid of an award, above the bar of its parts. */
export function MoneyCard({ repaid, accountsHref, ...bar }: CardProps): VNode {
  const { lang, totals, of } = bar;
  const w = inLang(moneyWords, lang);
  const [figure, rest] =
    of === 'fund'
      ? [formatShortAmount(totals.available, lang), w.leftOf(formatShortAmount(totals.authorised, lang))]
      : [formatAmount(totals.paid, lang), w.paidOf(formatAmount(totals.committed, lang))];
  return (
    <Card>
      <div class="panel-head">
        <p class="money-headline">
          <strong>{figure}</strong> {rest}
        </p>
        <a href={accountsHref}>{w.seeAccounts}</a>
      </div>
      <PartsBar size="large" parts={moneyParts(bar, formatAmount)} />
      {repaid > 0n && <p class="field-hint">{w.repaid(formatAmount(repaid, lang))}</p>}
    </Card>
  );
}
