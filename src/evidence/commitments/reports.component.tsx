import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { ReportedCommitment } from '../core/commitment-report.rules.ts';
import { reportedWords } from './reports.messages.ts';

interface Props {
  readonly lang: Lang;
  readonly reported: ReportedCommitment | undefined;
}

/** In a list of facts: what the territory says of a commitment on its own site. */
export function ReportedFact({ lang, reported }: Props): VNode | null {
  if (!reported) return null;
  const { outcome, happened, due, isPostponed, site, readOn } = reported;
  const date = outcome === null ? due : happened;
  return (
    <Fact term={reportedWords.term[lang]}>
      <p>
        {reportedWords[outcome ?? (isPostponed ? 'postponed' : 'open')][lang]}
        {date !== null && ` (${formatPartialDate(date, lang)})`}
      </p>
      <p class="muted">
        <a href={site.url}>{site.name}</a>, {reportedWords.readOn[lang](formatPartialDate(readOn, lang))}
      </p>
    </Fact>
  );
}
