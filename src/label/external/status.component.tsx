import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { ExternalRecord } from '../candidatures/external.queries.ts';
import { externalWords } from './messages.ts';

const tones = {
  draft: 'todo',
  filed: 'info',
  awarded: 'success',
  refused: 'error',
  withdrawn: 'blank',
} as const;

interface Props {
  readonly visit: Visit;
  readonly record: ExternalRecord;
}

export function ExternalBadge({ visit, record }: Props): VNode {
  const status = record.decision ?? (record.filed_on === null ? 'draft' : 'filed');
  return (
    <span class="badge" data-tone={tones[status]}>
      {externalWords[status][visit.lang]}
    </span>
  );
}

/** The status, the deadline while it matters, and who sees the application. */
export function ExternalStatus({ visit, record, closes }: Props & { readonly closes: string | null }): VNode {
  const w = inLang(externalWords, visit.lang);
  const isDue = closes !== null && record.filed_on === null && record.decision === null;
  return (
    <p>
      <ExternalBadge visit={visit} record={record} />{' '}
      {isDue && w.dueBy(formatPartialDate(closes, visit.lang))} {w.private}
    </p>
  );
}
