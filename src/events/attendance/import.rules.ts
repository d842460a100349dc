// What an import of attendees would change: the rows of one person are combined, then compared with what is recorded.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { personWords } from '#kit/imports/messages.ts';
import { type IsErased, type Person, personFault, personOf } from '#kit/imports/person-columns.ts';
import { askWhichPerson, PersonIndex, personLabel } from '#kit/imports/person-index.ts';
import { nameKey } from '#kit/imports/person-names.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { isSameOrganisation, nameKey as organisationKey } from '#register/public.ts';
import {
  type ImportedRegistration,
  isActive,
  type Registration,
  type RegistrationValues,
} from '../registrations/rules.ts';
import { peopleOf, type Statement, statementReader } from './import-rows.rules.ts';
import { standingWords } from './import-target.rules.ts';

/** Starts the id of a registration that is not stored yet. */
export const newPrefix = 'new-';

type Held = RegistrationValues & Pick<Registration, 'imported'>;

interface Entry extends Statement {
  readonly line: number;
}

/** The rows of the file about one person. */
interface Group {
  readonly person: Person;
  readonly held: Held | undefined;
  readonly entries: [Entry, ...Entry[]];
}

const words = {
  unknownAddress: {
    fr: 'Le nom manque, et personne n’est inscrit avec cette adresse.',
    en: 'The name is missing, and nobody is registered with this address.',
  },
  cancelledSince: {
    fr: 'Inscription annulée dans votre liste.',
    en: 'This registration is cancelled on your list.',
  },
  stillListed: {
    fr: 'Ce nom figure dans votre liste : retirez-le si nécessaire.',
    en: 'This name is on your list: remove it if necessary.',
  },
  differs: (recorded: Said, given: Said): Said => ({
    fr: `Ces personnes sont enregistrées comme « ${recorded.fr} », et le fichier indique « ${given.fr} ». Que faut-il retenir ?`,
    en: `These people are recorded as “${recorded.en}”, and the file says “${given.en}”. Which is right?`,
  }),
  cancelledLater: {
    name: 'cancelled-later',
    label: {
      fr: 'Ces personnes ont une ligne d’inscription, puis une ligne d’annulation. Viennent-elles ?',
      en: 'These people have a row that registers them, then one that cancels. Are they coming?',
    },
    options: [
      {
        value: 'yes',
        label: {
          fr: 'Oui : seul un de leurs billets est annulé',
          en: 'Yes: only one of their tickets is cancelled',
        },
      },
      { value: 'no', label: { fr: 'Non : la dernière ligne compte', en: 'No: the last row counts' } },
    ],
  },
  namesakes: (name: string) => ({
    name: questionName('namesakes', nameKey(name)),
    label: {
      fr: `${name} figure plusieurs fois, avec des organisations différentes. Est-ce la même personne ?`,
      en: `${name} appears several times, with different organisations. Is it one person?`,
    },
    options: [
      { value: 'same', label: { fr: 'Oui, la même personne', en: 'Yes, one person' } },
      { value: 'other', label: { fr: 'Non, des homonymes', en: 'No, people with the same name' } },
    ],
  }),
} as const;

function standingOf({ state, attended }: Pick<RegistrationValues, 'state' | 'attended'>): Said {
  return standingWords[attended ? 'present' : state === 'removed' ? 'cancelled' : state];
}

function describe(row: RegistrationValues, lang: Lang): string {
  return [standingOf(row)[lang], row.email].filter(Boolean).join(', ');
}

function sameKey(...texts: readonly (string | null | undefined)[]): string {
  return JSON.stringify(
    texts.map((text) =>
      tidyValue(text ?? '')
        .normalize('NFC')
        .toLowerCase(),
    ),
  );
}

/** Takes the registration that a row repeats exactly, as in the list's own export, where namesakes each have their row. */
function exactFinder(held: readonly Held[]): (row: ImportRow, said: Statement) => Held | undefined {
  const byKey = Map.groupBy(held, (row) =>
    sameKey(row.name, row.email, row.organisation, row.state, `${row.attended}`),
  );
  return (row, { state, attended }) =>
    row.cell('firstName') === ''
      ? byKey.get(sameKey(...['name', 'email', 'organisation'].map(row.cell), state, `${attended}`))?.shift()
      : undefined;
}

/** Finds the recorded registration of a person. An active one comes before one that was cancelled or removed. */
function heldFinder(held: readonly Held[], { rows, ask }: ImportFile): (person: Person) => Held | undefined {
  const [active, inactive] = [
    new PersonIndex(held.filter(isActive)),
    new PersonIndex(held.filter((row) => !isActive(row))),
  ];
  const inFile = new Set(rows.flatMap((row) => active.same(personOf(row))));
  return (person) => {
    const same = active.same(person);
    const colleagues = same.filter(
      (row) => organisationKey(row.organisation ?? '') === organisationKey(person.organisation ?? ''),
    );
    if (same.length === 1 || colleagues.length === 1) return colleagues[0] ?? same[0];
    if (same.length > 1) return askWhichPerson(ask, person, same);
    const former = inactive.same(person).at(-1);
    if (former || person.name === null) return former;
    const candidates = active.resembling(person).filter((row) => !inFile.has(row));
    return askWhichPerson(ask, person, candidates);
  };
}

/** Gathers the rows by person, and accounts for those that name nobody or change nothing. */
function groupsOf(
  held: readonly Held[],
  file: ImportFile,
  { rows: preview, repeated }: { readonly rows: PreviewRow[]; readonly repeated: ImportedRegistration[] },
  isErased: IsErased,
): Group[] {
  const { lang, ask } = file;
  const [statementOf, exactOf, heldOf] = [statementReader(file), exactFinder(held), heldFinder(held, file)];
  const groups = new Map<string, Group[]>();
  const add = (person: Person, entry: Entry): Said | null => {
    const known = heldOf(person);
    if (!known && isErased(person)) return personWords.erased;
    if (!known && person.name === null)
      return person.email === null ? personWords.noName : words.unknownAddress;
    const key = known?.id ?? nameKey(person.name ?? '');
    const namesakes = groups.get(key) ?? [];
    const isSame = ({ person: { email, organisation } }: Group): boolean => {
      if (known || (email !== null && person.email !== null))
        return known !== undefined || email === person.email;
      const differs =
        organisation && person.organisation && !isSameOrganisation(organisation, person.organisation);
      return !differs || ask(words.namesakes(person.name ?? '')) === 'same';
    };
    const group = namesakes.find(isSame);
    if (group) group.entries.push(entry);
    else groups.set(key, [...namesakes, { person, held: known, entries: [entry] }]);
    return null;
  };
  for (const row of file.rows) {
    const { line } = row;
    const note = ({ name, email }: Person, outcome: PreviewRow['outcome'], detail: string): unknown =>
      preview.push({ line, name: name ?? email ?? '', outcome, detail });
    const said = statementOf(row);
    const exact = 'attended' in said ? exactOf(row, said) : undefined;
    if (exact) repeated.push({ ...exact, imported: { state: exact.state, attended: exact.attended } });
    if (exact) note(exact, 'unchanged', describe(exact, lang));
    else if (!('attended' in said)) note(personOf(row), 'skipped', said[lang]);
    else
      for (const person of peopleOf(row, ask)) {
        const fault = personFault(person) ?? add(person, { ...said, line });
        if (fault) note(person, 'skipped', fault[lang]);
      }
  }
  return [...groups.values()].flat().sort((a, b) => a.entries[0].line - b.entries[0].line);
}

/** The row that counts, among those about one person. */
function mainEntry({ person, entries }: Group, ask: Ask): Entry {
  const valid = entries.filter((one) => one.state !== 'cancelled');
  const best = valid.find((one) => one.attended) ?? valid.find((one) => one.state !== 'waiting') ?? valid[0];
  const last = entries.at(-1) ?? entries[0];
  if (best === undefined || best.attended || last.state !== 'cancelled') return best ?? last;
  return ask(words.cancelledLater, personLabel(person)) === 'no' ? last : best;
}

type Decision = Pick<RegistrationValues, 'state' | 'attended'> | Said | 'unchanged';

/** A file takes nobody's attendance back, and what the last file said too is no news: what was typed since stays. */
function decide(held: Held, entry: Entry, ask: Ask): Decision {
  const { imported } = held;
  if (entry.attended && !held.attended)
    return imported?.attended ? personWords.editedSince : { state: 'registered', attended: true };
  const state = entry.state ?? (isActive(held) ? held.state : 'registered');
  if (held.attended || state === held.state) return 'unchanged';
  if (!isActive(held) && state === 'cancelled') return entry.why ?? 'unchanged';
  if (held.state === 'removed') {
    const isAdded = imported === null || ask(personWords.addAgain, personLabel(held)) === 'yes';
    return isAdded ? { state, attended: false } : personWords.removedSince;
  }
  if (imported?.state === state) return isActive(held) ? personWords.editedSince : words.cancelledSince;
  const given = { state, attended: false };
  const question = {
    name: `${held.state}-or-${state}`,
    label: words.differs(standingOf(held), standingOf(given)),
    options: [
      { value: 'keep', label: personWords.keepRecorded },
      { value: 'update', label: personWords.takeFile },
    ],
  };
  if (ask(question, personLabel(held)) === 'update') return given;
  return state === 'cancelled' ? words.stillListed : isActive(held) ? 'unchanged' : words.cancelledSince;
}

/** `held` includes the removed registrations. */
export function planImport(
  held: readonly Held[],
  file: ImportFile,
  isErased: IsErased = () => false,
  settleName: (organisation: string) => string = (name) => name,
): ImportPlan<ImportedRegistration> {
  const { lang, ask } = file;
  const rows: PreviewRow[] = [];
  const repeated: ImportedRegistration[] = [];
  const addresses = new Set(held.filter(isActive).map((row) => row.email));
  const items = groupsOf(held, file, { rows, repeated }, isErased).flatMap(
    (group, rank): ImportedRegistration | [] => {
      const { person, held: known } = group;
      const name = person.name ?? known?.name ?? '';
      const entry = mainEntry(group, ask);
      const note = (outcome: PreviewRow['outcome'], detail: string, { line } = entry): unknown =>
        rows.push({ line, name, outcome, detail });
      for (const other of group.entries.filter((one) => one !== entry))
        note(other.why ? 'skipped' : 'merged', (other.why ?? personWords.sameAsRow(entry.line))[lang], other);
      const given = { state: entry.state ?? 'registered', attended: entry.attended };
      const decision = known ? decide(known, entry, ask) : (entry.why ?? given);
      if (known && decision === 'unchanged' && !entry.why) repeated.push({ ...known, imported: given });
      if (decision === 'unchanged') note('unchanged', known ? describe(known, lang) : '');
      else if (!('state' in decision)) note('skipped', decision[lang]);
      if (decision === 'unchanged' || !('state' in decision)) return [];
      const isKept = known !== undefined && isActive(known);
      // An address has one registration: whoever shares it is added without it.
      const email = addresses.has(person.email) ? null : person.email;
      if (!isKept) addresses.add(email);
      const organisation = isKept ? null : person.organisation && settleName(person.organisation);
      const base = isKept ? known : { name, email, organisation, id: `${newPrefix}${rank}`, lang };
      const row = { ...base, ...decision, imported: decision };
      note(isKept ? 'updated' : 'added', describe(row, lang));
      return row;
    },
  );
  return { items, rows, repeated };
}
