// The columns of a list of people, and what one of its rows says.
import type { Lang } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { mailRefusalField } from '#kit/imports/mail-refusals/columns.ts';
import { mayRefuse } from '#kit/imports/mail-refusals/words.ts';
import { personFields, personFillers, personOf, reviewPersonColumns } from '#kit/imports/person-columns.ts';
import type { ImportTarget } from '#kit/imports/target.ts';
import { type SubscriberValues, tagsIn, withTags } from '../subscribers/rules.ts';

export const peopleTarget: ImportTarget = {
  name: 'people',
  label: { fr: 'Des personnes', en: 'People' },
  rowsMax: 20_000,
  required: [['email']],
  fillers: personFillers,
  fields: [
    ...personFields.filter(({ name }) => !name.startsWith('payer')),
    {
      name: 'tags',
      label: { fr: 'Étiquettes', en: 'Tags' },
      headings: [
        'étiquettes',
        'étiquette',
        'tags',
        'tag',
        'profil',
        'profile',
        'catégorie',
        'category',
        'groupes',
        'groups',
        'segment',
        'mots-clés',
      ],
      repeats: true,
    },
    {
      // The day on which a tool added an address proves no consent.
      name: 'consentDay',
      label: { fr: 'Date de l’accord', en: 'Consent date' },
      headings: [
        'date de l’accord',
        'date du consentement',
        'consent date',
        'optin time',
        'opt-in date',
        'date d’opt-in',
      ],
      type: 'date',
      isRecent: true,
    },
    {
      name: 'lang',
      label: { fr: 'Langue', en: 'Language' },
      headings: ['langue', 'language', 'lang', 'mc language'],
    },
    mailRefusalField,
  ],
  review: (guessed, headings, rows) =>
    reviewPersonColumns(guessed, headings, rows).map((field) => (field?.startsWith('payer') ? null : field)),
};

/** The status that the name of one of an export's lists gives its rows. Those who never subscribed neither agree nor refuse. */
export function statusOfList(name: string): string | null {
  const words = plainWords(name);
  if (/^(?:non ?subscribed|non abonne)/.test(words)) return '';
  return /^(?:subscribed|unsubscribed|cleaned)\b/.exec(words)?.[0] ?? (mayRefuse(words) ? name : null);
}

function langOf(text: string): Lang | null {
  const words = plainWords(text);
  if (/^(?:fr|francais|french)\b/.test(words)) return 'fr';
  return /^(?:en|anglais|english)\b/.test(words) ? 'en' : null;
}

export interface RowPerson extends Omit<SubscriberValues, 'consent'> {
  /** Null unless the row gives a past day. */
  readonly consentDay: string | null;
}

/** Its address is empty if the row has none. */
export function rowPerson(row: ImportRow, today: string): RowPerson {
  const { name, email, organisation } = personOf(row);
  const day = row.date('consentDay');
  const tags = row.all('tags').flatMap((cell) => tagsIn(cell.text));
  return {
    email: email ?? '',
    name,
    firstName: row.cell('firstName') || null,
    organisation,
    tags: withTags([], tags),
    lang: langOf(row.cell('lang')),
    consentDay: day && isPlainDate(day) && day <= today ? day : null,
  };
}
