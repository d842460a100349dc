// Reads the rows of a list of members, and gathers them by membership.
import type { Said } from '#kit/base/i18n.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { personOf } from '#kit/imports/person-columns.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportFile } from '#kit/imports/spec.ts';
import { memberReader } from '../import-members.rules.ts';
import { paymentReader } from '../import-payment.rules.ts';
import { type RowTerms, termsReader } from '../import-terms.rules.ts';
import { questions, remarks } from '../import-words.rules.ts';
import { type RowYear, statesMembership, yearReader } from '../import-years.rules.ts';
import { type Payment, paymentNews } from '../payment.rules.ts';
import { dayFault, isAbsurd, limitRefusals } from '../payments/limits.rules.ts';
import { MemberIndex, type Membership, withoutDuplicates } from '../rules.ts';
import { describe } from './changes.rules.ts';
import {
  type Entry,
  type Group,
  type ImportedMembership,
  nameOf,
  newMembership,
  newPrefix,
  type Recorded,
} from './entries.rules.ts';
import { asRepeated, repeatFinder } from './merged.rules.ts';

function sameKey(year: number | null, ...texts: readonly (string | null)[]): string {
  return JSON.stringify([
    year,
    ...texts.map((text) =>
      tidyValue(text ?? '')
        .normalize('NFC')
        .toLowerCase(),
    ),
  ]);
}

/** Takes the recorded membership that a row repeats exactly, as in the list's own export, where namesakes each have their row. */
function exactFinder(all: readonly Membership[]): (row: ImportRow, year: RowYear) => Membership | undefined {
  const byKey = Map.groupBy(all, (row) =>
    sameKey(row.year, row.organisation, row.name, row.email, row.category),
  );
  return (row, { year, cells }) => {
    const same =
      byKey.get(sameKey(year, ...['organisation', 'name', 'email', 'category'].map(row.cell))) ?? [];
    const [dues = null, payment] = [cells('dues')[0]?.amount(), cells('paid')[0]?.option()];
    const at = same.findIndex((one) => one.duesCents === dues && payment === (one.paid ? 'paid' : 'unpaid'));
    return at < 0 || row.cell('firstName') !== '' || cells('status').length > 0
      ? undefined
      : same.splice(at, 1)[0];
  };
}

/** The terms, or why their amount or their payment's day is refused. */
function withinLimits(
  terms: RowTerms | Said,
  { paidOn }: Payment,
  year: number,
  today: string,
): RowTerms | Said {
  if (!('order' in terms) || terms.order !== 'valid') return terms;
  if ([terms.duesCents, terms.receivedCents].some(isAbsurd)) return limitRefusals.AMOUNT_ABSURD;
  const fault = (terms.paid !== false || terms.isPartPaid) && dayFault(paidOn, year, today);
  return fault ? limitRefusals[fault] : terms;
}

/** The rows of one membership are compared with each other. So many usually mean that the column of names is the wrong one. */
const entriesMax = 400;

/** Gathers the rows by membership, and accounts for those that are about none. */
export function groupsOf(
  recorded: Recorded,
  file: ImportFile,
  preview: PreviewRow[],
  repeats: ImportedMembership[],
): Group[] {
  const { all, findActor, organisationOf, year: asked } = recorded;
  const { lang, ask } = file;
  const options = asked.choices.map((value) => ({ value, label: { fr: value, en: value } }));
  const yearsOf = yearReader(file, () =>
    options.length === 0
      ? asked.suggested
      : Number(ask({ name: 'year', label: questions.year, options, suggested: String(asked.suggested) })),
  );
  const memberOf = organisationOf ?? memberReader(all, file, findActor, recorded.isErased);
  const termsOf = termsReader(file);
  // Only Totem's own export has both a year and these exact headings.
  const isExport = file.choices.columns.some(({ heading }) =>
    /^(?:Nom de la personne|Person’s name)$/.test(heading),
  );
  const exactOf = exactFinder(isExport ? all : []);
  const index = new MemberIndex(all);
  const paymentIn = paymentReader(file);
  const groups = new Map<string, Group>();
  const repeatedBy = repeatFinder();
  const gather = (entry: Entry, year: number): void => {
    const { member, line } = entry;
    const known = index.find(member);
    const ofYear = known.filter((one) => one.year === year);
    const counted = withoutDuplicates(ofYear);
    const repeated = repeatedBy(ofYear, entry);
    if (repeated) repeats.push(asRepeated(repeated, entry));
    if (repeated && !counted.includes(repeated)) {
      preview.push({ line, name: nameOf(repeated), outcome: 'unchanged', detail: describe(repeated, lang) });
      return;
    }
    const held = repeated ?? counted[0];
    const row = held ?? newMembership(member, year, `${newPrefix}${groups.size}`, known[0]?.holder);
    if (!held) index.add(row);
    const group = groups.get(row.id) ?? { row, namesakes: counted.filter((one) => one !== row), entries: [] };
    group.entries.push(entry);
    groups.set(row.id, group);
  };
  for (const row of file.rows) {
    const { line } = row;
    const name = nameOf(personOf(row)) || row.cell('email');
    const skip = (why: Said): unknown => preview.push({ line, name, outcome: 'skipped', detail: why[lang] });
    const years = yearsOf(row).filter((one) => !organisationOf || statesMembership(one, ask));
    if (years.length === 0 && organisationOf)
      preview.push({ line, name, outcome: 'empty', detail: remarks.notMember[lang] });
    else if (years.length === 0) skip(remarks.noYear);
    for (const rowYear of years) {
      const exact = exactOf(row, rowYear);
      const payment = paymentIn(rowYear);
      if (exact && paymentNews(payment, exact).length === 0) {
        preview.push({ line, name, outcome: 'unchanged', detail: describe(exact, lang) });
        continue;
      }
      const { year } = rowYear;
      const terms =
        year === null
          ? remarks.year
          : withinLimits(termsOf(row, rowYear, name), payment, year, recorded.today);
      const member = year !== null && 'order' in terms ? memberOf(row, year) : null;
      if (!('order' in terms)) skip(terms);
      else if (member && !('actorId' in member)) skip(member);
      else if (member && year !== null) gather({ ...terms, line, member, payment }, year);
    }
  }
  const { kept = [], crowded = [] } = Object.groupBy(groups.values(), ({ entries }) =>
    entries.length > entriesMax ? 'crowded' : 'kept',
  );
  const detail = remarks.tooManyRows(entriesMax)[lang];
  for (const { row, entries } of crowded)
    for (const { line } of entries) preview.push({ line, name: nameOf(row), outcome: 'skipped', detail });
  return kept;
}
