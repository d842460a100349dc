import type { VNode } from 'preact';
import { type Cents, formatShortAmount, sumCents } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card, type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import { lateReport } from '../../applications/deadlines.rules.ts';
import { readOrders } from '../../applications/orders.queries.ts';
import { ownApplications } from '../../applications/queries.ts';
import { type Application, isAward } from '../../model/application.rules.ts';
import { tranchesNow } from '../../model/application-state.rules.ts';
import type { Envelope } from '../../model/envelope.rules.ts';
import {
  applicationPath,
  applicationsPath,
  awardsPath,
  inBooks,
  paymentsPath,
} from '../../model/paths.rules.ts';
import { isInterested, oversees } from '../../model/rights.rules.ts';
import { waitsFor } from '../../model/selection.rules.ts';
import { fundWords, waitingWords } from './messages.ts';

interface Waiting {
  readonly award: Application;
  readonly cents?: Cents;
}

/** What waits today in the funds that the reader oversees. `envelopes` are of one set of books. */
export async function waitingCard(
  visit: Visit,
  envelopes: readonly Envelope[],
  day: string,
): Promise<VNode | null> {
  const { lang } = visit;
  const context = actionContextOf(visit);
  const overseen = envelopes.filter((one) => oversees(context, one));
  const [first] = overseen;
  if (!first || day !== context.today) return null;
  const files = (await ownApplications(context)).filter(
    (one) => overseen.some(({ id }) => id === one.call.envelope.id) && !isInterested(context, one),
  );
  const awards = files.filter(isAward);
  const row = (name: keyof typeof waitingWords, list: string, items: readonly Waiting[]): CardRow[] => {
    const [one] = items;
    if (!one) return [];
    const cents = sumCents(items.map((item) => item.cents ?? 0n));
    const calls = [...new Set(items.map(({ award }) => `appel=${award.call.slug}`))];
    const filter = list.startsWith(paymentsPath) ? overseen.map(({ slug }) => `enveloppe=${slug}`) : calls;
    const path = items.length === 1 ? applicationPath(one.award.id) : [list, ...filter].join('&');
    const end = cents > 0n && <b>{formatShortAmount(cents, lang)}</b>;
    return [{ text: waitingWords[name][lang](items.length), href: visit.href(path), end }];
  };
  const those = (test: (award: Application) => unknown): Waiting[] =>
    awards.filter(test).map((award) => ({ award }));
  const prepared = (await readOrders(visit.ctx, awards)).filter((one) => one.state === 'prepared');
  const payable = awards
    .flatMap((award) => tranchesNow(award).map(({ balances }) => ({ award, cents: balances.payable })))
    .filter((one) => one.cents > 0n);
  const undecided = files.filter((one) => !one.decision).map((award) => ({ award, cents: award.askedCents }));
  const payments = inBooks(paymentsPath, first.standing);
  const rows = [
    ...row('approve', `${payments}&etat=prepared`, prepared),
    ...row('prepare', `${payments}&etat=payable`, payable),
    ...row('decide', `${applicationsPath}?etat=filed&etat=proposed`, undecided),
    ...(['convention', 'rapport'] as const).flatMap((act) =>
      row(
        act,
        `${awardsPath}?etape=${act}`,
        those((one) => waitsFor(one, act)),
      ),
    ),
    // That list starts with the late ones.
    ...row(
      'late',
      `${applicationsPath}?etat=running`,
      those((one) => lateReport(one, day)),
    ),
  ];
  if (rows.length === 0) return null;
  return (
    <Card title={fundWords.waiting[lang]}>
      <CardRows rows={rows} />
    </Card>
  );
}
