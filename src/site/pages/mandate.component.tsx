import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { FactSource } from '#people/public.ts';
import { TextLink } from '../core/text.component.tsx';
import { pageWords } from './messages.ts';

interface Held {
  readonly starts: PartialDate | null;
  readonly ends: PartialDate | null;
  readonly source: FactSource;
}

/** Who holds which role, from when to when, read where. A date that is not known is left out. */
export function MandateEntry(props: {
  readonly visit: Visit;
  readonly holder: string;
  readonly role: string;
  readonly held: Held;
  readonly attested?: PartialDate | null;
}) {
  const { visit, held } = props;
  const w = inLang(pageWords, visit.lang);
  const dates = [
    { word: w.from, day: held.starts },
    { word: w.until, day: held.ends },
    { word: w.attested, day: props.attested },
  ].flatMap(({ word, day }) => (day ? [{ word, day }] : []));
  return (
    <li class="mandate">
      <p class="mandate-role">
        <strong>{props.holder}</strong> {props.role}
      </p>
      <p class="mandate-dates">
        {dates.map(({ word, day }, rank) => (
          <span key={word}>
            {word} <time datetime={day}>{formatPartialDate(day, visit.lang)}</time>
            {rank === dates.length - 1 ? '. ' : ', '}
          </span>
        ))}
        {w.source} :{' '}
        <TextLink visit={visit} address={held.source.url}>
          {held.source.title}
        </TextLink>
      </p>
    </li>
  );
}

/** The entries, with one sentence for all their unknown dates. */
export function MandateList({
  visit,
  children,
}: {
  readonly visit: Visit;
  readonly children: VNode[];
}): VNode {
  const w = inLang(pageWords, visit.lang);
  return (
    <>
      <ul class="mandates">{children}</ul>
      <p class="muted">{w.datesUnknown}</p>
    </>
  );
}
