import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { AssemblyDescribed } from '../assemblies/assembly.rules.ts';
import { isWebAddress } from '../assemblies/new-assembly.rules.ts';
import { type CompletionFault, completionFaults } from '../deliberations/complete.rules.ts';
import type { OutcomeName } from '../law/outcome.rules.ts';
import {
  type CountName,
  countNames,
  type Deliberation,
  type GroupPosition,
  type MarkedCount,
  type NamedSource,
} from '../model/deliberation.rules.ts';

// Fields shared by the forms that record what a source says of the past.

export type PastRefusal =
  | CompletionFault['code']
  | 'URL_INVALID'
  | 'SEATS_DO_NOT_ADD_UP'
  | 'DAY_OR_BOUNDS'
  | 'BOUNDS_REVERSED'
  | 'TOTAL_TOO_SHORT'
  | 'OUTCOME_CONTRADICTED';
export type PastObjection = Objection<PastRefusal | FieldRefusal>;
export type PastReader = FormReader<PastRefusal>;

export function readSource(read: PastReader, prefix: string): NamedSource {
  const url = read.has(`${prefix}url`) ? read.text(`${prefix}url`, 2000) : '';
  if (url !== '' && !isWebAddress(url)) read.object(`${prefix}url`, 'URL_INVALID');
  return { title: read.text(`${prefix}title`, 200), url };
}

export function readOptionalSaid(read: PastReader, field: string): Said | null {
  return read.has(`${field}Fr`) || read.has(`${field}En`) ? read.said(field, 2000) : null;
}

/** The id of a group that a source describes in this assembly, and in no other. */
export function readDescribedGroup(
  read: PastReader,
  field: string,
  assembly: AssemblyDescribed,
): string | null {
  const ids = assembly.descriptions.flatMap((one) => one.groups.map((group) => group.id));
  return read.has(field) ? read.choice(field, ids) : null;
}

export interface NewGroupsDescription {
  readonly key: string;
  readonly asOf: string | null;
  readonly note: Said;
  readonly source: NamedSource;
  readonly groups: readonly {
    readonly name: string;
    readonly leaning: string | null;
    readonly seats: number | null;
    /** Id of the group of another description that this one is taken to be. */
    readonly mappedTo: string | null;
  }[];
}

/** The seats of a description add up to those of the assembly, or some are not known. */
export function seatsAddUp(
  groups: readonly { readonly seats: number | null }[],
  assemblySeats: number,
): boolean {
  const known = groups.reduce((sum, group) => sum + (group.seats ?? 0), 0);
  return groups.some((group) => group.seats === null) ? known <= assemblySeats : known === assemblySeats;
}

export function readGroupsDescription(
  form: Form,
  assembly: AssemblyDescribed,
  today: string,
): Result<Omit<NewGroupsDescription, 'key'>, PastObjection> {
  const read = new FormReader<PastRefusal>(form);
  const groups = read.rows('group', 1).map((row) => ({
    name: read.text(`${row}name`, 120),
    leaning: read.optional('text', `${row}leaning`),
    seats: read.has(`${row}seats`) ? read.count(`${row}seats`, 0, assembly.seats) : null,
    mappedTo: readDescribedGroup(read, `${row}described`, assembly),
  }));
  if (!seatsAddUp(groups, assembly.seats))
    read.object(null, 'SEATS_DO_NOT_ADD_UP', { text: String(assembly.seats) });
  return read.result({
    groups,
    asOf: read.has('asOf') ? read.day('asOf', today) : null,
    note: readOptionalSaid(read, 'note') ?? { fr: '', en: '' },
    source: readSource(read, 'source-'),
  });
}

/** A deliberation voted outside Totem, as its sources tell it. Null is unknown, never zero. */
export interface PastDeliberation
  extends Pick<
    Deliberation,
    'title' | 'object' | 'subject' | 'rapporteur' | 'date' | 'wording' | 'counts' | 'note' | 'sources'
  > {
  readonly notBefore: string | null;
  readonly notAfter: string | null;
  readonly outcome: OutcomeName;
  readonly presentationMin: number | null;
  readonly totalMin: number | null;
  /** Read in the first source. `described` is the id of a described group. */
  readonly positions: readonly (Pick<GroupPosition, 'group' | 'position' | 'objection' | 'mark'> & {
    readonly described: string | null;
  })[];
}

/** Reads the form and reports every fault. `subjects` are the dossiers that this person may attach. */
export function readPastDeliberation(
  form: Form,
  assembly: AssemblyDescribed,
  subjects: readonly string[],
  today: string,
): Result<PastDeliberation, PastObjection> {
  const read = new FormReader<PastRefusal>(form);
  const title = read.said('title', 300);
  const outcome = read.choice('outcome', ['adopted', 'rejected', 'not_adopted']);
  const counts = readCounts(read, today);
  checkOutcome(read, outcome, counts.for.value, counts.against.value);
  const presentationMin = read.optional('count', 'presentationMin');
  const totalMin = read.optional('count', 'totalMin');
  if (totalMin !== null && totalMin < (presentationMin ?? 0)) read.object('totalMin', 'TOTAL_TOO_SHORT');
  const capacity = readOptionalSaid(read, 'capacity');
  return read.result({
    title,
    outcome,
    counts,
    presentationMin,
    totalMin,
    ...readDays(read, today),
    object: read.has('object') ? read.text('object', 2000) : title.fr,
    subject: read.has('subject') ? read.choice('subject', subjects) : null,
    rapporteur: read.has('rapporteur') || capacity ? { name: read.text('rapporteur', 200), capacity } : null,
    wording: read.said('wording', 300),
    note: readOptionalSaid(read, 'note'),
    sources: read.rows('source', 1).map((row) => readSource(read, row)),
    positions: read.rows('position').map((row) => readPosition(read, row, assembly)),
  });
}

export function checkOutcome(
  read: PastReader,
  outcome: OutcomeName,
  inFavour: number | null,
  against: number | null,
): void {
  if (inFavour === null || against === null) return;
  if ((outcome === 'adopted' && inFavour < against) || (outcome === 'rejected' && inFavour > against))
    read.object('outcome', 'OUTCOME_CONTRADICTED');
}

function readDays(
  read: PastReader,
  today: string,
): Pick<PastDeliberation, 'date' | 'notBefore' | 'notAfter'> {
  const date = read.has('date') ? read.day('date', today) : null;
  if (!read.has('notBefore') && !read.has('notAfter')) return { date, notBefore: null, notAfter: null };
  const [notBefore, notAfter] = [read.day('notBefore', today), read.day('notAfter', today)];
  if (date !== null) read.object('date', 'DAY_OR_BOUNDS');
  if (notAfter <= notBefore) read.object('notAfter', 'BOUNDS_REVERSED');
  return { date, notBefore, notAfter };
}

function readCounts(read: PastReader, today: string): Deliberation['counts'] {
  const each = <T>(value: (name: CountName) => T): Record<CountName, T> =>
    Object.fromEntries(countNames.map((name) => [name, value(name)])) as Record<CountName, T>;
  const counts = each((name) => (read.has(name) ? read.count(name, name === 'inOffice' ? 1 : 0, 999) : null));
  if (read.sound(...countNames))
    for (const { field, code } of completionFaults({ date: null, counts }, today)) read.object(field, code);
  return each(
    (name): MarkedCount =>
      counts[name] === null
        ? { value: null, mark: '?' }
        : { value: counts[name], mark: read.has(`${name}Inferred`) ? 'I' : 'S' },
  );
}

function readPosition(
  read: PastReader,
  row: string,
  assembly: AssemblyDescribed,
): PastDeliberation['positions'][number] {
  const position = read.choice(`${row}position`, ['for', 'against', 'reservations', 'not_mentioned']);
  return {
    group: read.text(`${row}group`, 120),
    position,
    objection: read.has(`${row}publicMoney`) ? 'public_money' : null,
    mark: position === 'not_mentioned' ? '?' : 'S',
    described: readDescribedGroup(read, `${row}described`, assembly),
  };
}
