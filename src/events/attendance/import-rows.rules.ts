// Whom the rows of a list of attendees name, and what they say about each person.
import type { Said } from '#kit/base/i18n.ts';
import { columnName } from '#kit/imports/answers.ts';
import type { ImportCell, ImportRow } from '#kit/imports/cells.ts';
import { personWords } from '#kit/imports/messages.ts';
import { type Person, personOf } from '#kit/imports/person-columns.ts';
import { namesIn } from '#kit/imports/person-names.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { whyNoAttendee } from './import-roles.rules.ts';
import { isWaitingTicket } from './import-target.rules.ts';

/** What a row says about a registration. */
export interface Statement {
  /** Undefined where the file has no status. */
  readonly state: 'registered' | 'waiting' | 'cancelled' | undefined;
  readonly attended: boolean;
  /** The cell that cancels it, in words. */
  readonly why?: Said;
}

function leftOut({ text, column }: ImportCell): Said {
  return personWords.valueLeftOut(text, columnName(column));
}

/** The row's person, or the several people that its name stands for. */
export function peopleOf(row: ImportRow, ask: Ask): Person[] {
  const person = personOf(row);
  const first = namesIn(row.cell('firstName'));
  const cell = row.cell('firstName') === '' ? row.cell('name') : first.length > 1 ? (person.name ?? '') : '';
  const names = cell.length > 1000 ? [] : namesIn(cell.replace(/ ?\(.*\)$/, ''));
  if (names.length < 2) return [person];
  const answer = ask({
    name: questionName('several-names', cell),
    label: { fr: `Combien de personnes « ${cell} » désigne-t-il ?`, en: `How many people is “${cell}”?` },
    options: [
      {
        value: 'several',
        label: {
          fr: `${names.length} personnes : ${names.join(', ')}`,
          en: `${names.length} people: ${names.join(', ')}`,
        },
      },
      { value: 'one', label: { fr: 'Une seule personne', en: 'One person' } },
    ],
  });
  return answer === 'several' ? names.map((name) => ({ ...person, name })) : [person];
}

const asQuestion = {
  name: 'as',
  label: { fr: 'Importer ces personnes comme', en: 'Import these people as' },
  options: [
    { value: 'registered', label: { fr: 'Inscrits', en: 'Registered' } },
    { value: 'attended', label: { fr: 'Présents', en: 'Attended' } },
  ],
  suggested: 'registered',
};

/** Statuses combine to the least favourable. Somebody who came on one day of several is present. */
export function statementReader({ rows, ask }: ImportFile): (row: ImportRow) => Statement | Said {
  const saysAttendance = rows.some(
    (row) =>
      row.all('attended').some((cell) => cell.text !== '') ||
      row.all('status').some((cell) => cell.option() === 'present'),
  );
  return (row) => {
    const other = whyNoAttendee(row, ask);
    if (other) return other;
    const flags = ['cancelled', 'waiting', 'absent'].flatMap(row.all);
    const cells = [...row.all('status'), ...row.all('attended'), ...flags];
    const meaning = (cell: ImportCell): string | null | undefined =>
      cell.option() === 'yes' ? cell.column.field : cell.option();
    const saying = (
      standing: string | undefined,
      among: readonly ImportCell[] = cells,
    ): ImportCell | undefined => among.find((cell) => meaning(cell) === standing);
    const [unknown, cancelled, invited] = [saying(undefined), saying('cancelled'), saying('invited')];
    if (unknown) return leftOut(unknown);
    if (cancelled) return { state: 'cancelled', attended: false, why: leftOut(cancelled) };
    const isAbsent = saying('absent', [...row.all('status'), ...flags]) !== undefined;
    if (saying('present') && !isAbsent) return { state: 'registered', attended: true };
    if (invited) return leftOut(invited);
    if (saying('waiting') || isWaitingTicket(row.cell('ticket')))
      return { state: 'waiting', attended: false };
    const attended =
      !saysAttendance &&
      !isAbsent &&
      !saying('unticked', row.all('status')) &&
      ask(asQuestion) === 'attended';
    return { state: saying('registered') ? 'registered' : undefined, attended };
  };
}
