import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { Cited } from '../../core/citation.component.tsx';
import { labelWords } from '../../core/messages.ts';
import type { Waiver } from './waivers.queries.ts';

/** A waiver, printed beside its item wherever the item is shown (LBL-09): who, when, why, where it was read. */
export function WaiverNote({ visit, waiver }: { visit: Visit; waiver: Waiver }) {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  const when = waiver.dateWords?.[lang] ?? formatPartialDate(waiver.knownDate, lang);
  return (
    <Notice kind="info">
      <p>
        <span class="notice-kind">
          {w.waived}
          {lang === 'fr' ? '\u00a0:' : ':'}
        </span>{' '}
        {waiver.reason[lang]} {w.waivedBy(waiver.grantedBy[lang], when)}
        {waiver.basis !== null && ` ${w.waivedOn(waiver.basis)}`}
      </p>
      <Cited visit={visit} sources={waiver.sources} />
    </Notice>
  );
}
