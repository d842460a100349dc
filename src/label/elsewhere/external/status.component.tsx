import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { ExternalRecord } from '../../candidature/candidatures/external.queries.ts';
import { stateNames } from '../../core/messages.ts';
import { isFiledAtOffice } from '../../model/office-application.rules.ts';
import { externalWords } from './messages.ts';
import { endAtOffice } from './office-record.rules.ts';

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
  const stopped = record.office_record?.application.state === 'suspended' ? 'suspended' : endAtOffice(record);
  if (stopped) {
    const name = stateNames[stopped][visit.lang];
    return (
      <span class="badge" data-tone="warning">
        {name.charAt(0).toUpperCase() + name.slice(1)}
      </span>
    );
  }
  const status =
    record.decision ?? (record.filed_on === null && !isFiledAtOffice(record) ? 'draft' : 'filed');
  return (
    <span class="badge" data-tone={tones[status]}>
      {externalWords[status][visit.lang]}
    </span>
  );
}

/** The status, and who sees the application. */
export function ExternalStatus({ visit, record }: Props): VNode {
  const w = inLang(externalWords, visit.lang);
  return (
    <p>
      <ExternalBadge visit={visit} record={record} /> {w.private}
    </p>
  );
}
