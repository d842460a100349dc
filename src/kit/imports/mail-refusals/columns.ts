// Finds the columns that say who refuses mail, and asks about what is not certain.
import { firstDistinct, mapWithPauses, withFewerRepeats, withPauses } from '../../base/sequence.ts';
import { plainWords } from '../../base/text.ts';
import type { StoredRows } from '../../tables/stored-rows.ts';
import { columnName } from '../answers.ts';
import { mostly } from '../column-values.ts';
import { questionWords } from '../messages.ts';
import { type Ask, questionName } from '../questions.ts';
import { type ColumnChoice, fieldOf, type ImportTarget, type TargetField } from '../target.ts';
import { refusalWords as w } from './messages.ts';
import { mayBeAboutNews, mayHoldRefusals } from './possible.ts';
import { otherKinds, type RefusalReading } from './rows.ts';
import {
  cellKind,
  type HeadingSense,
  type Meaning,
  mayRefuse,
  meaningOf,
  ownMeaning,
  readHeading,
} from './words.ts';

/** A target that has this field gets its refusals read. */
export const mailRefusalField: TargetField = { name: 'mail_refusal', label: w.field, repeats: true };

interface Asking {
  readonly ask: Ask;
  /** Whether this column's field is only a suggestion so far. */
  isSuggested(question: string): boolean;
}

/** More different values than this are free text. */
const kindsMax = 15;

/** One cell of each kind. */
type Examples = ReadonlyMap<string, string>;

async function examplesOf(cells: Iterable<string>): Promise<Examples> {
  const examples = new Map<string, string>();
  for await (const cell of withPauses(withFewerRepeats(cells))) {
    const own = cellKind(cell);
    if (examples.has(own)) continue;
    const isTelling = own === '' || own.startsWith('#') || mayRefuse(own);
    const kind = examples.size < (isTelling ? 4 : 1) * kindsMax ? own : otherKinds;
    if (!examples.has(kind)) examples.set(kind, kind === '' ? '' : cell.slice(0, 40).toWellFormed());
  }
  return examples;
}

type Certainty = 'sure' | 'maybe' | null;

function certaintyOf(sense: HeadingSense, examples: Examples): Certainty {
  const filled = [...examples.keys()].filter(Boolean);
  const isOptOut = sense.yes === 'objected' || sense.yes === 'dead';
  // The day of an opt-in is often not known, and « Abonnés » may be a count.
  if (!isOptOut && examples.has('#number') && sense.yes) return null;
  if (filled.every((kind) => !isOptOut && kind === '#date')) return null;
  if (sense.subject === 'mail') return examples.has(otherKinds) || examples.has('#number') ? 'maybe' : 'sure';
  const telling = filled.filter(ownMeaning);
  const known = filled.filter((kind) => meaningOf(kind, sense, new Set()));
  const isSubscription = telling.includes('subscribed') || filled.some(mayRefuse);
  if (sense.subject !== null && isSubscription && telling.length > 0 && known.length * 2 > filled.length)
    return 'sure';
  const isDoubtful = sense.subject === 'maybe' && !examples.has(otherKinds);
  return isDoubtful || filled.some(mayRefuse) || (telling.length > 0 && known.length < filled.length)
    ? 'maybe'
    : null;
}

const meaningOptions = (['agreed', 'objected', 'dead', 'allowed'] as const).map((value) => ({
  value,
  label: w[value],
}));

function meaningsOf(column: ColumnChoice, examples: Examples, ask: Ask): Omit<RefusalReading, 'addresses'> {
  const [sense, kinds, name] = [readHeading(column.heading), new Set(examples.keys()), columnName(column)];
  const asked = (kind: string, text: string): Meaning | 'agreed' => {
    const answer = ask({
      name: questionName('refusal-value', plainWords(column.heading) || column.index, kind),
      label: kind === otherKinds ? w.otherValues(name) : w.value(name, text),
      options: meaningOptions,
      remembered: true,
    });
    return meaningOptions.find((one) => one.value === answer)?.value ?? 'allowed';
  };
  // In free text, the remarks that do not look like a refusal share one question.
  const isRemark = (kind: string): boolean =>
    sense.subject === null && kinds.has(otherKinds) && !kind.startsWith('#') && !mayRefuse(kind);
  // A form's ticked box repeats its label, so a blank beside one text may be a no.
  const isBox =
    sense.subject === null &&
    kinds.size === 2 &&
    [...kinds].every((kind) => !kind.startsWith('#') && !mayRefuse(kind));
  const meaning = (kind: string, text: string): Meaning | 'agreed' =>
    (kind === '' && isBox ? null : meaningOf(kind, sense, kinds)) ??
    asked(kind !== '' && isRemark(kind) ? otherKinds : kind, text);
  const read = [...examples].map(([kind, text]) => [kind, meaning(kind, text)] as const);
  return {
    meanings: Object.fromEntries(read.map(([kind, one]) => [kind, one === 'agreed' ? 'allowed' : one])),
    agreed: read.flatMap(([kind, one]) => (one === 'agreed' ? kind : [])),
  };
}

function addressesOf(column: ColumnChoice, emails: readonly ColumnChoice[], ask: Ask): number[] {
  // These are all one person's addresses.
  if (emails.every((one) => one.field === 'email')) return emails.map((one) => one.index);
  if (emails.length === 1) return emails.map((one) => one.index);
  const answer = ask({
    name: questionName('refusal-address', plainWords(column.heading) || column.index),
    label: w.address(columnName(column)),
    options: [
      ...emails.map((one) => ({
        value: `${one.index} ${plainWords(one.heading)}`.trim(),
        label: { fr: columnName(one), en: columnName(one) },
      })),
      { value: 'all', label: w.everyAddress },
    ],
    remembered: true,
  });
  return emails
    .map((one) => one.index)
    .filter((index) => answer === 'all' || index === Number.parseInt(answer ?? '', 10));
}

/** Spares most columns of a long file a full reading. */
function isWorthReading(
  { subject }: HeadingSense,
  field: TargetField | undefined,
  cells: Iterable<string>,
): boolean {
  const first = firstDistinct(cells, kindsMax + 1);
  if (subject === 'other' || mostly('email', first) || mostly('website', first)) return false;
  return (
    subject !== null || (field?.holds === undefined && field?.type === undefined && first.length <= kindsMax)
  );
}

/** The same for a column whose heading is not known to be about mail. */
function isWorthAsking(target: ImportTarget, column: ColumnChoice, cells: Iterable<string>): boolean {
  const field = fieldOf(target, column);
  // The column that one file created is an ordinary field for the next.
  const mayHold = target.subscribes ? field?.repeats : mayBeAboutNews(column.heading);
  if (field && !field.creates && !mayHold) return false;
  const first = firstDistinct(cells, kindsMax + 1);
  if (mostly('email', first) || mostly('website', first)) return false;
  if (first.length <= kindsMax) return true;
  if (mostly('number', first)) return false;
  if (mostly('date', first)) return mayHoldRefusals(column.heading, ['#date'], target.subscribes === true);
  return target.subscribes === true || mayBeAboutNews(column.heading);
}

/** The column's field if it does say who refuses mail; else null. */
function confirmedField(
  target: ImportTarget,
  column: ColumnChoice,
  { examples, certainty }: { readonly examples: Examples; readonly certainty: Certainty },
  { ask, isSuggested }: Asking,
): string | null {
  if (column.field === mailRefusalField.name) return column.field;
  const field = fieldOf(target, column);
  // Under a registration's status, « Désinscrit » is about the event.
  const isExplained =
    field?.vocabulary?.read && [...examples.values()].every((text) => !text || field.vocabulary?.knows(text));
  if (certainty === null || (certainty === 'maybe' && isExplained)) return null;
  const kept = column.field ?? mailRefusalField.name;
  const name = questionName('refusal', plainWords(column.heading) || column.index);
  const isFree = !field || field.creates || field.decides;
  if (certainty === 'sure' && isFree && isSuggested(name)) return mailRefusalField.name;
  const answer = ask({
    name,
    label: w.column(columnName(column)),
    hint: questionWords.valuesSeen([...examples.values()].filter(Boolean).slice(0, 5)),
    options: [
      { value: 'yes', label: w.yes },
      { value: 'no', label: w.no },
    ],
    remembered: true,
  });
  return answer === 'yes' ? kept : null;
}

export function addressColumns(target: ImportTarget, columns: readonly ColumnChoice[]): ColumnChoice[] {
  return columns.filter((one) => fieldOf(target, one)?.holds === 'email' || one.field === 'payerEmail');
}

/** Gives `refusals` to each such column. One that also fills another field, such as a column of the team's, keeps it. */
export async function withMailRefusals(
  target: ImportTarget,
  columns: readonly ColumnChoice[],
  rows: StoredRows,
  asking: Asking,
): Promise<readonly ColumnChoice[]> {
  if (!target.fields.includes(mailRefusalField)) return columns;
  const emails = addressColumns(target, columns);
  if (emails.length === 0) return columns;
  return mapWithPauses(columns, async ({ refusals: _earlier, ...column }): Promise<ColumnChoice> => {
    const { index, heading } = column;
    const field = fieldOf(target, column);
    const sense = readHeading(heading);
    const isRead = field === mailRefusalField || isWorthReading(sense, field, rows.filled(index));
    const isAsked = isWorthAsking(target, column, rows.filled(index));
    if (!isRead && !isAsked) return column;
    const examples = await examplesOf(rows.column(index));
    const isPossible = isAsked && mayHoldRefusals(heading, [...examples.keys()], target.subscribes === true);
    const certainty = (isRead ? certaintyOf(sense, examples) : null) ?? (isPossible ? 'maybe' : null);
    const confirmed = confirmedField(target, column, { examples, certainty }, asking);
    if (confirmed === null) return column;
    const { meanings, agreed } = meaningsOf(column, examples, asking.ask);
    const refusesSome = Object.values(meanings).some((one) => one !== 'allowed');
    const addresses = refusesSome ? addressesOf(column, emails, asking.ask) : [];
    return { ...column, field: confirmed, refusals: { meanings, agreed, addresses } };
  });
}
