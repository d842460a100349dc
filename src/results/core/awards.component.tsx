import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Column } from '#kit/ui/data-table.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { type AwardLine, totalAmounts } from './awards.rules.ts';
import { RecordLink } from './cards.component.tsx';
import { resultWords } from './messages.ts';
import { figureText } from './wording.component.ts';

interface Props {
  readonly visit: Visit;
  readonly caption: string;
  readonly lines: readonly AwardLine[];
}

export function AwardTable({ visit, caption, lines }: Props): VNode {
  const { lang } = visit;
  const w = inLang(resultWords, lang);
  const total = {
    ...totalAmounts(lines),
    beneficiary: w.total,
    title: '',
    day: null,
    href: null,
    results: [],
  };
  const amount = (key: 'committed' | 'paid' | 'recovered'): Column<AwardLine> => ({
    head: w[key],
    num: true,
    cell: (line) => formatAmount(BigInt(line[key]), lang),
  });
  return (
    <div class="result-table">
      <PagedTable<AwardLine>
        visit={visit}
        id="liste"
        caption={caption}
        hideCaption
        empty={w.noAward}
        rows={lines}
        total={total}
        columns={[
          {
            head: w.beneficiary,
            cell: ({ beneficiary, title, href }) => (
              <>
                <RecordLink visit={visit} href={href}>
                  {beneficiary}
                </RecordLink>{' '}
                <small lang="fr">{title}</small>
              </>
            ),
          },
          { head: w.awardedOn, cell: ({ day }) => day && formatPartialDate(day, lang) },
          amount('committed'),
          amount('paid'),
          total.recovered !== 0 && amount('recovered'),
          lines.some((line) => line.results.length > 0) && {
            head: w.reported,
            text: true,
            cell: (line) => line.results.map((one) => figureText(one, lang)).join(' · '),
          },
        ]}
      />
    </div>
  );
}
