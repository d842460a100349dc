import type { TimelineEvent } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { TextLink } from '../core/text.component.tsx';
import { pageWords } from './messages.ts';

/** What happened, in the order the sources allow; an unknown date keeps its place and says its bounds. */
export function Timeline({ visit, events }: { visit: Visit; events: readonly TimelineEvent[] }) {
  return (
    <ol class="timeline" data-wide="yes">
      {events.map((event) => (
        <li key={event.id} class="moment" data-certainty={certaintyOf(event)}>
          <p class="moment-date">
            <When event={event} lang={visit.lang} />
          </p>
          <h3>{event.title[visit.lang]}</h3>
          {event.text && <p>{event.text[visit.lang]}</p>}
          <p class="moment-note">
            {event.sources.map((source, at) => [
              at > 0 && ', ',
              <TextLink key={source.id} visit={visit} address={source.url ?? undefined}>
                {source.publisher}
              </TextLink>,
            ])}
          </p>
        </li>
      ))}
    </ol>
  );
}

function certaintyOf(event: TimelineEvent): 'exact' | 'between' | 'unknown' {
  if (event.at !== null) return 'exact';
  return event.notBefore !== null || event.notAfter !== null ? 'between' : 'unknown';
}

function When({ event, lang }: { event: TimelineEvent; lang: Lang }) {
  const w = inLang(pageWords, lang);
  if (event.dateWords) return <>{event.dateWords[lang]}</>;
  if (event.at !== null) return <time datetime={event.at}>{formatPartialDate(event.at, lang)}</time>;
  const bounds =
    event.notBefore !== null && event.notAfter !== null
      ? `, ${w.between(formatPartialDate(event.notBefore, lang), formatPartialDate(event.notAfter, lang))}`
      : '';
  return (
    <>
      <span class="unknown">{w.unknownDate}</span>
      {bounds}
    </>
  );
}
