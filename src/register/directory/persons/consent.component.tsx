import type { VNode } from 'preact';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { personsPath } from '#register/community/contacts/paths.rules.ts';
import { type ListedPerson, whyNotMailed } from './list.rules.ts';
import { consentSourceNames, personWords as w } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly person: ListedPerson;
}

/** Each leads to the people who have it. */
export function Tags({ visit, person: { tags } }: Props): VNode | null {
  if (tags.length === 0) return null;
  return (
    <p class="row">
      <span class="muted">{w.tags[visit.lang]}</span>
      {tags.map((tag) => (
        <a key={tag} href={visit.href(`${personsPath}?${new URLSearchParams({ etiquettes: tag })}`)}>
          {tag}
        </a>
      ))}
    </p>
  );
}

export function ConsentLine({ visit: { lang }, person }: Props): VNode | null {
  const { consent } = person;
  if (!consent) return whyNotMailed(person) ? <p>{w.noConsent[lang]}</p> : null;
  const day = consent.on && formatPartialDate(consent.on, lang);
  return (
    <p>
      <span class="badge" data-tone="success">
        {w.consent[lang]}
      </span>{' '}
      {[consentSourceNames[consent.source][lang], day].filter(Boolean).join(', ')}
      <br />
      <span class="muted">{consent.text}</span>
    </p>
  );
}
