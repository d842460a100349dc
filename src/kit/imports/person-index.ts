// Finds the recorded person whom a row is about, and asks when it only resembles one.
import { personWords } from './messages.ts';
import type { Person } from './person-columns.ts';
import { isFullerName, nameKey } from './person-names.ts';
import { type Ask, questionName } from './questions.ts';

export function personLabel({ name, email, organisation }: Person): string {
  const details = [email, organisation].filter(Boolean).join(', ');
  return name !== null && details !== '' ? `${name} (${details})` : (name ?? details);
}

export class PersonIndex<Row extends Person> {
  readonly #byName: ReadonlyMap<string, readonly Row[]>;
  readonly #byEmail: ReadonlyMap<string | null, readonly Row[]>;
  readonly #byWord = new Map<string, Row[]>();

  constructor(rows: readonly Row[]) {
    const named = rows.filter((row) => row.name !== null);
    this.#byName = Map.groupBy(named, (row) => nameKey(row.name ?? ''));
    this.#byEmail = Map.groupBy(named, (row) => row.email);
    for (const [key, namesakes] of this.#byName)
      for (const word of key.split(' ')) {
        const bearers = this.#byWord.get(word) ?? [];
        bearers.push(...namesakes);
        this.#byWord.set(word, bearers);
      }
  }

  withAddress(email: string | null): readonly Row[] {
    return email === null ? [] : (this.#byEmail.get(email) ?? []);
  }

  /** Those who are certainly this person: the same name unless the addresses differ, or the same address with a fuller name. */
  same({ name, email }: Person): readonly Row[] {
    if (name === null) return this.withAddress(email);
    const namesakes = this.#byName.get(nameKey(name)) ?? [];
    const found = [
      namesakes.filter((row) => row.email === email),
      namesakes.filter((row) => row.email === null || email === null),
      this.withAddress(email).filter((row) => isFullerName(name, row.name ?? '')),
    ];
    return found.find((rows) => rows.length > 0) ?? [];
  }

  /** Those who may be: another name at this address, this name at another address, or a fuller name. */
  resembling({ name, email }: Person): Row[] {
    const key = nameKey(name ?? '');
    const bearers = key.split(' ').flatMap((word) => this.#byWord.get(word) ?? []);
    // A fuller name shares two words at least, so it comes twice.
    const fuller = [...Map.groupBy(bearers, (row) => row)]
      .flatMap(([row, uses]) => (uses.length > 1 ? [row] : []))
      .filter((row) => (row.email === null || email === null) && isFullerName(key, row.name ?? ''));
    return [...new Set([...this.withAddress(email), ...(this.#byName.get(key) ?? []), ...fuller])];
  }
}

/** Which of these recorded people the row is about. Undefined for somebody else, and until it is answered. */
export function askWhichPerson<Row extends Person & { readonly id: string }>(
  ask: Ask,
  person: Person,
  candidates: readonly Row[],
): Row | undefined {
  if (candidates.length === 0) return undefined;
  const shown = candidates.slice(0, 10);
  const answer = ask({
    name: questionName('person', personLabel(person)),
    label: personWords.whichPerson(personLabel(person)),
    options: [
      ...shown.map((row) => ({ value: row.id, label: personWords.samePerson(personLabel(row)) })),
      { value: 'other', label: personWords.otherPerson },
    ],
  });
  return shown.find((row) => row.id === answer);
}
