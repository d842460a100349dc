import { parseBoolean } from '#kit/base/boolean.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount, readAmount } from '#kit/base/money.ts';
import { plainWords } from '#kit/base/text.ts';
import { shortImportWords } from '#kit/imports/messages.ts';
import { type Cells, isCancelledOrder, personFields, personOf } from '#kit/imports/person-columns.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportFile } from '#kit/imports/short-import.tsx';
import type { ImportTarget } from '#kit/imports/target.ts';
import { isEmail } from '#people/public.ts';
import { isYear, type Member, MemberIndex, type Membership, type MembershipValues } from './rules.ts';

export const membersTarget: ImportTarget = {
  name: 'memberships',
  label: { fr: 'Des adhésions', en: 'Memberships' },
  rowsMax: 5000,
  fields: [
    ...personFields,
    { name: 'siren', label: { fr: 'SIREN', en: 'SIREN' }, headings: ['siren', 'siret'] },
    { name: 'year', label: { fr: 'Année', en: 'Year' }, headings: ['année', 'exercice', 'year'] },
    {
      name: 'category',
      label: { fr: 'Catégorie', en: 'Category' },
      headings: ['catégorie', 'tarif', 'formule', 'collège', 'category'],
    },
    {
      name: 'dues',
      label: { fr: 'Cotisation', en: 'Dues' },
      headings: ['cotisation', 'montant', 'montant tarif', 'montant cotisation', 'dues', 'amount'],
    },
    {
      name: 'paid',
      label: { fr: 'Payée', en: 'Paid' },
      headings: ['payé', 'payée', 'réglé', 'réglée', 'paiement', 'paid', 'payment'],
    },
  ],
};

const words = {
  dues: { fr: 'La cotisation n’est pas un montant en euros.', en: 'The dues must be an amount in euros.' },
  year: { fr: 'L’année doit avoir quatre chiffres.', en: 'The year must have four digits.' },
  paid: { fr: 'Indiquez « oui » ou « non » pour le paiement.', en: 'Enter “yes” or “no” for the payment.' },
  isPaid: { fr: 'payée', en: 'paid' },
  unpaid: { fr: 'non payée', en: 'not paid' },
  unlisted: { fr: 'absente de l’annuaire', en: 'not in the directory' },
  ambiguous: {
    fr: (links: string) =>
      `Plusieurs fiches portent ce nom. Ajoutez le SIREN, ou remplacez le nom par l’un de ces liens : ${links}.`,
    en: (links: string) =>
      `Several profiles have this name. Add the SIREN, or replace the name with one of these links: ${links}.`,
  },
} as const;

/** The one listed organisation with this SIREN, or else this name, or else this name apart from legal forms and spaces. */
export type FindActor = (
  name: string,
  siren?: string,
) => { readonly id: string; readonly name: string } | null;

interface Planning {
  readonly findActor: FindActor;
  /** The file's names that several listed organisations share, each with the links to choose from. */
  readonly shared: ReadonlyMap<string, string>;
  readonly newId: () => string;
  readonly lang: Lang;
}

/** The name that a row gives to look up in the directory. In a list of companies, « Nom » is the company's. */
export function organisationName(cells: Cells): string {
  return personOf(cells).organisation ?? (cells('firstName') === '' ? cells('name') : '');
}

function memberOf(cells: Cells, findActor: FindActor): Member {
  const person = personOf(cells);
  const actor = findActor(organisationName(cells), cells('siren'));
  if (!actor) return { ...person, actorId: null };
  const isAlone = person.organisation === null && cells('firstName') === '';
  return { ...person, name: isAlone ? null : person.name, organisation: actor.name, actorId: actor.id };
}

function paymentOf(text: string): boolean | null {
  if (/^(non |pas |not |impaye|unpaid|a payer|en attente|pending)/.test(plainWords(text))) return false;
  return /^(valide|paye|regle|paid|x$)/.test(plainWords(text)) || parseBoolean(text);
}

/** The row's values, or why it has none. */
function readRow(
  cells: Cells,
  member: Member,
  answers: ImportFile['answers'],
  lang: Lang,
): MembershipValues | string {
  const dues = readAmount(cells('dues'));
  const year = cells('year').replace(/\s/g, '') || (answers['year'] ?? '');
  const paid = cells('paid')
    ? paymentOf(cells('paid'))
    : (paymentOf(cells('status')) ?? answers['paid'] === 'yes');
  if ((member.name ?? member.organisation) === null) return shortImportWords.noName[lang];
  if (member.email !== null && !isEmail(member.email)) return shortImportWords.badEmail[lang];
  if (!dues.ok) return words.dues[lang];
  if (!isYear(year)) return words.year[lang];
  if (paid === null) return words.paid[lang];
  return { ...member, year: Number(year), category: cells('category') || null, duesCents: dues.value, paid };
}

function describe(row: MembershipValues, isShared: boolean, lang: Lang): string {
  const w = inLang(words, lang);
  const dues = row.duesCents !== null && formatAmount(row.duesCents, lang);
  const isUnlisted = row.organisation !== null && row.actorId === null && !isShared;
  return [row.year, row.category, dues, row.paid ? w.isPaid : w.unpaid, isUnlisted && w.unlisted]
    .filter(Boolean)
    .join(', ');
}

/** A membership that is recorded already only changes when the file shows that it has been paid since. */
export function planImport(
  all: readonly Membership[],
  { rows, answers }: ImportFile,
  { findActor, shared, newId, lang }: Planning,
): { preview: PreviewRow[]; writes: Membership[] } {
  const w = inLang(shortImportWords, lang);
  const index = new MemberIndex(all);
  const stored = new Set(all);
  const seen = new Set<string>();
  const writes: Membership[] = [];
  const judge = (cells: Cells, member: Member): [PreviewRow['outcome'], string] => {
    const values = readRow(cells, member, answers, lang);
    if (typeof values === 'string') return ['skipped', isCancelledOrder(cells) ? w.cancelled : values];
    const known = index.find(values);
    const held = known.find((row) => row.year === values.year);
    if (isCancelledOrder(cells))
      return ['skipped', held && stored.has(held) ? w.cancelledButListed : w.cancelled];
    if (held && seen.has(held.id)) return ['skipped', w.repeated];
    // With a SIREN that no profile has, the row is another company of that name.
    const isByName = member.actorId === null && cells('siren') === '';
    const links = isByName ? shared.get(organisationName(cells)) : undefined;
    // A membership that was recorded under the bare name is this row's; one on a profile may be a namesake's.
    if (links !== undefined && held?.actorId !== null) return ['skipped', words.ambiguous[lang](links)];
    const row: Membership = held
      ? {
          ...held,
          category: values.category ?? held.category,
          duesCents: values.duesCents ?? held.duesCents,
          paid: true,
        }
      : { ...values, id: newId(), holder: known[0]?.holder ?? newId(), slug: null };
    seen.add(row.id);
    if (held && (held.paid || !values.paid)) return ['unchanged', describe(held, links !== undefined, lang)];
    if (!held) index.add(row);
    writes.push(row);
    return [held ? 'updated' : 'added', describe(row, links !== undefined, lang)];
  };
  const preview = rows.map(({ line, cells }) => {
    const member = memberOf(cells, findActor);
    const [outcome, detail] = judge(cells, member);
    return { line, name: member.organisation ?? member.name ?? '', outcome, detail };
  });
  return { preview, writes };
}
