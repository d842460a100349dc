// The columns of a list of people, and what one of its rows says.
import type { Lang } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { rowAddresses, withAddressColumns } from '#kit/imports/address-lines.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { mailRefusalField } from '#kit/imports/mail-refusals/columns.ts';
import { addressesIn } from '#kit/imports/mail-refusals/rows.ts';
import { mayRefuse } from '#kit/imports/mail-refusals/words.ts';
import { personFields, personFillers, personOf, reviewPersonColumns } from '#kit/imports/person-columns.ts';
import { spellsName } from '#kit/imports/person-names.ts';
import type { ImportTarget } from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { type SubscriberValues, tagsIn, withTags } from '#register/community/subscribers/rules.ts';

export const peopleTarget: ImportTarget = {
  name: 'people',
  label: { fr: 'Des personnes', en: 'People' },
  rowsMax: 20_000,
  required: [['email']],
  subscribes: true,
  fillers: personFillers,
  fields: [
    ...personFields
      .filter(({ name }) => !name.startsWith('payer'))
      .map((field) => (field.name === 'email' ? { ...field, repeats: true } : field)),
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
        'labels',
        'libellés',
        'group membership',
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
  review: (guessed, headings, rows) => {
    const own = reviewPersonColumns(guessed, headings, rows).map((field) =>
      field?.startsWith('payer') ? null : field,
    );
    const fields = withAddressColumns(own, headings, rows);
    return headings.some(Boolean) ? fields : withSpeltNames(fields, rows);
  },
};

/** Without a header, the column of names is the one whose words make up the addresses. */
function withSpeltNames(fields: (string | null)[], rows: readonly SheetRow[]): (string | null)[] {
  const emailAt = fields.indexOf('email');
  const isSpelt = ({ cells }: SheetRow, index: number): boolean =>
    (cells[index] ?? '').includes(' ') && spellsName(cells[emailAt] ?? '', cells[index] ?? '');
  const nameAt = fields.findIndex(
    (field, index) => field === null && rows.filter((row) => isSpelt(row, index)).length * 2 > rows.length,
  );
  return nameAt < 0 || fields.includes('name') ? fields : fields.with(nameAt, 'name');
}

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
  /** Their further addresses, which are not stored. */
  readonly otherEmails: readonly string[];
}

/** A refusal holds for each of them. */
export function addressesOfRow(row: ImportRow): string[] {
  return [...new Set(row.all('email').flatMap((cell) => addressesIn(cell.text)))];
}

/** Google Contacts separates labels with `:::`, and starts its own with a star. */
function labelsIn(cell: string): string[] {
  return cell.split(':::').flatMap((label) => (/^\s*\* \w/.test(label) ? [] : tagsIn(label)));
}

/**
 * A row with a name is one person, at their first address. Otherwise each address is one.
 * A row without an address gives one person, whose address is empty.
 */
export function rowPeople(row: ImportRow, today: string): RowPerson[] {
  const { name, organisation } = personOf(row);
  const day = row.date('consentDay');
  const shared = {
    organisation,
    tags: withTags(
      [],
      row.all('tags').flatMap((cell) => labelsIn(cell.text)),
    ),
    lang: langOf(row.cell('lang')),
    consentDay: day && isPlainDate(day) && day <= today ? day : null,
  };
  const addresses = rowAddresses(row);
  if (name === null && addresses.length > 0)
    return addresses.map((one) => ({ ...shared, ...one, firstName: null, otherEmails: [] }));
  const [email = '', ...otherEmails] = addresses.map((one) => one.email);
  return [{ ...shared, email, name, firstName: row.cell('firstName') || null, otherEmails }];
}
