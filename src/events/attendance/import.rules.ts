import { parseBoolean } from '#kit/base/boolean.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { shortImportWords } from '#kit/imports/messages.ts';
import {
  type Cells,
  isCancelledOrder,
  type Person,
  personFields,
  personOf,
} from '#kit/imports/person-columns.ts';
import { nameKey } from '#kit/imports/person-names.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportFile } from '#kit/imports/short-import.tsx';
import type { ImportTarget } from '#kit/imports/target.ts';
import { isEmail } from '#people/public.ts';
import { isActive, type RegistrationValues, withAttendance } from '../registrations/rules.ts';

export const attendeesTarget: ImportTarget = {
  name: 'attendees',
  label: { fr: 'Des participants', en: 'Attendees' },
  rowsMax: 5000,
  fields: [
    ...personFields,
    {
      name: 'attended',
      label: { fr: 'Présence', en: 'Attendance' },
      headings: ['présence', 'présent', 'présente', 'émargement', 'attendance', 'attended', 'present'],
    },
  ],
  fieldOfHeading: (heading) =>
    ({ 'prenom et nom': 'name', inscription: 'status', registration: 'status' })[plainWords(heading)] ?? null,
};

const words = {
  present: { fr: 'Présent', en: 'Present' },
  registered: { fr: 'Inscrit', en: 'Registered' },
} as const;

function saysPresent(text: string): boolean {
  return parseBoolean(text) ?? /^(x|presente?)$/.test(plainWords(text));
}

/** A person is found by name, then by address. Nobody's attendance is taken back by a file. */
export function planImport(
  held: readonly RegistrationValues[],
  { rows, answers }: ImportFile,
  { newId, lang }: { newId: () => string; lang: Lang },
): { preview: PreviewRow[]; writes: RegistrationValues[] } {
  const w = inLang(shortImportWords, lang);
  const byName = Map.groupBy(held.filter(isActive), (row) => nameKey(row.name ?? ''));
  const byEmail = new Map(held.filter(isActive).map((row) => [row.email, row]));
  const hasColumn = rows.some(({ cells }) => cells('attended') !== '');
  const seen = new Set<string>();
  const writes: RegistrationValues[] = [];
  const judge = (cells: Cells, person: Person): [PreviewRow['outcome'], string] => {
    const { name, email } = person;
    if (name === null) return ['skipped', w.noName];
    if (email !== null && !isEmail(email)) return ['skipped', w.badEmail];
    const namesakes = byName.get(nameKey(name)) ?? [];
    const owner = email === null ? undefined : byEmail.get(email);
    // An address that an earlier row used is shared: this is somebody else, who is added without it.
    const known =
      namesakes.find((row) => row.email === email) ??
      namesakes.find((row) => row.email === null || email === null) ??
      (owner && !seen.has(owner.id) ? owner : undefined);
    if (isCancelledOrder(cells))
      return ['skipped', known && !seen.has(known.id) ? w.cancelledButListed : w.cancelled];
    if (known && seen.has(known.id)) return ['skipped', w.repeated];
    const attended = hasColumn ? saysPresent(cells('attended')) : answers['as'] === 'attended';
    const row: RegistrationValues = known
      ? withAttendance(known, known.attended || attended)
      : { ...person, email: owner ? null : email, id: newId(), state: 'registered', attended, lang };
    const detail = [words[row.attended ? 'present' : 'registered'][lang], row.email]
      .filter(Boolean)
      .join(', ');
    seen.add(row.id);
    if (known?.attended === row.attended) return ['unchanged', detail];
    if (!known) byName.set(nameKey(name), [...namesakes, row]);
    byEmail.set(row.email, row);
    writes.push(row);
    return [known ? 'updated' : 'added', detail];
  };
  const preview = rows.map(({ line, cells }) => {
    const person = personOf(cells);
    const [outcome, detail] = judge(cells, person);
    return { line, name: person.name ?? '', outcome, detail };
  });
  return { preview, writes };
}
