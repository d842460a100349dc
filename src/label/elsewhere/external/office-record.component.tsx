import type { VNode } from 'preact';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { eventNames } from '../../core/messages.ts';
import type { OfficeRecord } from '../../model/office-application.rules.ts';
import { officeRecordWords } from './office-record.messages.ts';

export function OfficeSteps({ lang, record }: { lang: Lang; record: OfficeRecord | null }): VNode | null {
  if (!record) return null;
  const w = inLang(officeRecordWords, lang);
  const { office, application } = record;
  return (
    <section class="stack" aria-labelledby="programme">
      <h2 id="programme">{w.title}</h2>
      <p>{w.lead(office.name)}</p>
      {application.labelGranted && (
        <p>{labelRequestWords.grantedIs[lang](application.labelGranted.name[lang])}</p>
      )}
      <dl class="facts">
        {application.steps.map(({ event, on }) => (
          <Fact key={`${event} ${on}`} term={eventNames[event][lang]}>
            {formatPartialDate(on, lang)}
          </Fact>
        ))}
      </dl>
      <p>
        <a href={office.url + addressIn(lang, `/candidatures/${application.slug}`)}>{w.open}</a>
      </p>
    </section>
  );
}
