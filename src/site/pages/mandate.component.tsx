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

/** Who holds which role, from when to when, read where. A date that is not known says so. */
export function MandateEntry(props: {
  readonly visit: Visit;
  readonly holder: string;
  readonly role: string;
  readonly held: Held;
  readonly attested?: PartialDate | null;
}) {
  const { visit, held } = props;
  const w = inLang(pageWords, visit.lang);
  const date = (value: PartialDate) => <time datetime={value}>{formatPartialDate(value, visit.lang)}</time>;
  return (
    <li class="mandate">
      <p class="mandate-role">
        <strong>{props.holder}</strong> {props.role}
      </p>
      <p class="mandate-dates">
        {held.starts ? (
          <>
            {w.from} {date(held.starts)}
          </>
        ) : (
          <span class="unknown">{w.startUnknown}</span>
        )}
        {', '}
        {held.ends ? (
          <>
            {w.until} {date(held.ends)}
          </>
        ) : (
          <span class="unknown">{w.endUnknown}</span>
        )}
        {props.attested && (
          <>
            {', '}
            {w.attested} {date(props.attested)}
          </>
        )}
        {'. '}
        {w.source} :{' '}
        <TextLink visit={visit} address={held.source.url}>
          {held.source.title}
        </TextLink>
      </p>
    </li>
  );
}
