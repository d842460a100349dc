import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { ReportedCommitment } from '../core/commitment-report.rules.ts';
import { reportedWords } from './reports.messages.ts';

interface Props {
  readonly lang: Lang;
  readonly reported: ReportedCommitment | undefined;
  /** The amount on this site, which is recalled if the territory gives another. */
  readonly recordedCents?: bigint | null;
}

/** In a list of facts: what the territory says of a commitment on its own site. */
export function ReportedFact({ lang, reported, recordedCents = null }: Props): VNode | null {
  if (!reported) return null;
  const { outcome, happened, due, isPostponed, site, readOn } = reported;
  const cents = reported.amount ? BigInt(reported.amount.cents) : null;
  const date = outcome === null ? due : happened;
  return (
    <Fact term={reportedWords.term[lang]}>
      <p>
        {reportedWords[outcome ?? (isPostponed ? 'postponed' : 'open')][lang]}
        {date !== null && ` (${formatPartialDate(date, lang)})`}
      </p>
      {cents !== null && (
        <p>
          {formatAmount(cents, lang)}
          {recordedCents !== null &&
            recordedCents !== cents &&
            ` (${reportedWords.recorded[lang](formatAmount(recordedCents, lang))})`}
        </p>
      )}
      <p class="muted">
        <a href={site.url}>{site.name}</a>, {reportedWords.readOn[lang](formatPartialDate(readOn, lang))}
      </p>
    </Fact>
  );
}
