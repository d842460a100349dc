// What an import of people would do with each row. A file replaces a detail only if the team says so, and never lifts a refusal.

import { isDeepStrictEqual } from 'node:util';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { mayHaveAgreed, settledRefusals } from '#kit/imports/mail-refusals/consent.ts';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { addressesIn, type MailRefusal } from '#kit/imports/mail-refusals/rows.ts';
import {
  askIfLater,
  type SubscribedAmong,
  standingRefusals,
} from '#kit/imports/mail-refusals/subscribed-since.ts';
import { personWords as rowWords } from '#kit/imports/messages.ts';
import { personFault } from '#kit/imports/person-columns.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import {
  isMovedPerson,
  type LaterAddress,
  type MailStatus,
  mailStatusesOf,
  readErasedAddresses,
  readLaterAddresses,
  unrecordedRefusals,
} from '#people/public.ts';
import { subscribedAmong } from '#register/community/contacts/subscribed.queries.ts';
import {
  readRemovedConsents,
  readSubscribers,
  readTagSpelling,
} from '#register/community/subscribers/queries.ts';
import {
  type Consent,
  isOwnConsent,
  newSubscriber,
  type Subscriber,
  type SubscriberValues,
} from '#register/community/subscribers/rules.ts';
import { countImported, withStatements } from '#register/community/subscribers/statements.queries.ts';
import {
  contradicted,
  type ImportedPerson,
  importsThatSaid,
  withFileValues,
} from '#register/community/subscribers/statements.rules.ts';
import { statusWords } from './messages.ts';
import { consentPlaces, peopleImportWords as w } from './people-import.messages.ts';
import { addressesOfRow, type RowPerson, rowPeople } from './people-import.rules.ts';
import { describePerson } from './people-preview.component.ts';

interface PersonItem {
  /** What the file says, from all of its rows with this address. */
  readonly person: ImportedPerson;
  /** What the list will hold. Null if that does not change. */
  readonly stored: SubscriberValues | null;
}

export type PeopleItem = PersonItem | { readonly refusal: MailRefusal; readonly isNew: boolean };

const places = ['site', 'event', 'direct'] as const;
const refusing = ['objected', 'dead'] as const;

function hasStatuses({ choices }: ImportFile): boolean {
  return choices.columns.some((column) => column.refusals);
}

/** Tools also export their unsubscribed addresses alone, without a status. */
function askAgreement(file: ImportFile): string | undefined {
  const isTold = hasStatuses(file);
  return file.ask({
    name: 'agreed',
    label: isTold ? w.agreed : w.agreedWithoutStatus,
    hint: w.agreedHint,
    options: [...places, 'unknown' as const, ...(isTold ? [] : refusing)].map((value) => ({
      value,
      label: w[value],
    })),
  });
}

/** A refusal of an address also holds for the one that replaced it. */
async function readRefusals(
  ctx: Ctx,
  file: ImportFile,
  later: ReadonlyMap<string, LaterAddress>,
): Promise<MailRefusal[]> {
  const rows = [...file.rows, ...file.unreadRows.filter((row) => row.unread !== 'RAGGED')];
  const answer = hasStatuses(file) ? null : askAgreement(file);
  const status = refusing.find((one) => one === answer);
  const subscribed: SubscribedAmong = (emails) => subscribedAmong(ctx, emails);
  const refusals = status
    ? await standingRefusals(
        rows.flatMap((row) => addressesOfRow(row).map((email) => ({ email, status, since: null }))),
        subscribed,
        (_, person) => askIfLater(file.ask, person),
      )
    : await settledRefusals(
        rows.map((row) => row.texts),
        file,
        subscribed,
      );
  return refusals.flatMap((one) => {
    const moved = one.status === 'objected' && later.get(one.email);
    return moved ? [one, { ...one, email: moved.email }] : [one];
  });
}

interface Known {
  readonly held: ReadonlyMap<string, Subscriber>;
  readonly recorded: ReadonlyMap<string, MailStatus>;
  /** The file's. */
  readonly refused: ReadonlyMap<string, MailRefusal>;
  readonly later: ReadonlyMap<string, LaterAddress>;
  isErased(email: string): boolean;
  lostConsent(email: string): boolean;
}

type Outcome = Pick<PreviewRow, 'outcome' | 'detail'>;

/** For a row that adds nobody. */
function leftOut(person: RowPerson, known: Known, { lang }: ImportFile): Outcome | null {
  const { email, name } = person;
  if (addressesIn(email).length === 0) return { outcome: 'skipped', detail: statusWords.noAddress[lang] };
  const fault = personFault(person);
  if (fault) return { outcome: 'skipped', detail: fault[lang] };
  // They may have signed up again since.
  if (known.held.has(email)) return null;
  if (known.isErased(email)) return { outcome: 'skipped', detail: w.erased[lang] };
  const moved = known.later.get(email);
  if (moved && isMovedPerson(moved, name)) return { outcome: 'unchanged', detail: w.moved[lang] };
  const status = known.recorded.get(email)?.status;
  if (!status) return null;
  return { outcome: 'unchanged', detail: refusalWords[status === 'dead' ? 'dead' : 'objected'][lang] };
}

/** The file's own consent is kept beside another file's, so that it outlasts the undoing of that one. */
function consentOf(
  row: ImportRow,
  { email, consentDay }: RowPerson,
  known: Known,
  file: ImportFile,
): Pick<ImportedPerson, 'consent' | 'consentDay'> {
  if (known.refused.has(email) || known.recorded.has(email)) return { consent: null };
  if (!mayHaveAgreed(row.texts, file.choices.columns)) return { consent: null };
  const held = known.held.get(email)?.consent;
  if (held && held.source !== 'import') return { consent: null, consentDay };
  if (!held && known.lostConsent(email)) return { consent: null };
  const answer = askAgreement(file);
  const place = places.find((one) => one === answer);
  const consent: Consent | undefined = place && {
    source: 'import',
    text: consentPlaces[place][file.lang],
    on: consentDay,
  };
  return { consent: consent ?? null };
}

/** What the person gave themselves is never replaced, so it is not asked about. */
function withAnswer(said: ImportedPerson, held: Subscriber, file: ImportFile): ImportedPerson {
  const keys = isOwnConsent(held.consent) ? [] : contradicted(held, said);
  if (keys.length === 0) return said;
  const options = [
    { value: 'keep', label: w.keepStored },
    { value: 'replace', label: w.takeFile },
  ];
  const example = keys.map((key) => `${held[key]} → ${said[key]}`).join(', ');
  const answer = file.ask({ name: 'differs', label: w.differs, options, suggested: 'keep' }, example);
  return answer === 'replace' ? { ...said, replaces: true } : said;
}

interface Planned {
  readonly people: ReadonlyMap<string, PersonItem>;
  /** Some of them depend on an earlier import, and none gave exactly these people. */
  readonly isNewStatement: boolean;
}

async function planChanges(
  ctx: Ctx,
  said: ReadonlyMap<string, ImportedPerson>,
  known: Known,
  file: ImportFile,
): Promise<Planned> {
  const people = new Map<string, PersonItem>();
  for (const [email, person] of said)
    people.set(email, { person, stored: withFileValues(newSubscriber('', email), person) });
  let repeated: readonly string[] | undefined;
  let wasImported = false;
  const listed = [...said.keys()].flatMap((email) => known.held.get(email) ?? []);
  for await (const { row, statements } of withStatements(ctx, listed)) {
    const person = withAnswer(found(said.get(row.email)), row, file);
    const earlier = importsThatSaid(statements, person);
    const after = earlier.length > 0 ? row : withFileValues(row, person);
    people.set(row.email, { person, stored: isDeepStrictEqual(after, row) ? null : after });
    repeated = repeated?.filter((id) => earlier.includes(id)) ?? earlier;
    wasImported ||= statements.length > 0;
  }
  const isRepeat = (await countImported(ctx, repeated ?? [])).includes(said.size);
  return { people, isNewStatement: wasImported && !isRepeat };
}

interface ReadPerson {
  readonly row: ImportRow;
  readonly person: RowPerson;
}

/** By address, what the rows say together. */
function statementsOf(
  read: readonly ReadPerson[],
  known: Known,
  file: ImportFile,
): Map<string, ImportedPerson> {
  const said = new Map<string, ImportedPerson>();
  for (const { row, person } of read) {
    const { consentDay: _day, otherEmails: _others, ...values } = person;
    const given = { ...values, ...consentOf(row, person, known, file) };
    const earlier = said.get(person.email);
    said.set(person.email, earlier ? withFileValues(earlier, given) : given);
  }
  return said;
}

export async function planPeople(ctx: Ctx, file: ImportFile): Promise<ImportPlan<PeopleItem>> {
  const [today, spell, { lang }] = [civilDay(ctx.now()), await readTagSpelling(ctx), file];
  const read = file.rows.flatMap((row) =>
    rowPeople(row, today).map((person) => ({ row, person: { ...person, tags: person.tags.map(spell) } })),
  );
  const emails = read.map(({ person }) => person.email);
  const later = await readLaterAddresses(ctx);
  const refusals = await readRefusals(ctx, file, later);
  const unrecorded = new Set((await unrecordedRefusals(ctx, refusals)).map((one) => one.email));
  const known: Known = {
    held: await readSubscribers(ctx, emails),
    recorded: await mailStatusesOf(ctx, emails),
    refused: new Map(refusals.map((one) => [one.email, one])),
    later,
    isErased: await readErasedAddresses(ctx),
    lostConsent: await readRemovedConsents(ctx),
  };
  const left = new Map(read.map((one) => [one, leftOut(one.person, known, file)]));
  const said = statementsOf(
    read.filter((one) => !left.get(one)),
    known,
    file,
  );
  const { people, isNewStatement } = await planChanges(ctx, said, known, file);
  const firstLines = new Map<string, number>();
  const rows = read.map((one): PreviewRow => {
    const [{ line }, { email, name, otherEmails }] = [one.row, one.person];
    const [why, firstLine] = [left.get(one), firstLines.get(email)];
    if (why) return { line, name: name ?? (email || one.row.cell('email')), ...why };
    if (firstLine)
      return { line, name: name ?? email, outcome: 'merged', detail: rowWords.sameAsRow(firstLine)[lang] };
    firstLines.set(email, line);
    const [{ person, stored }, held] = [found(people.get(email)), known.held.get(email)];
    const status = known.refused.get(email)?.status ?? known.recorded.get(email)?.status;
    const after = found(stored ?? held);
    const movedTo = held ? undefined : later.get(email)?.email;
    const isChanged = stored !== null || unrecorded.has(email);
    return {
      line,
      name: after.name ?? email,
      outcome: held ? (isChanged ? 'updated' : 'unchanged') : 'added',
      detail: describePerson({ said: person, held, after, status, otherEmails, movedTo }, lang),
    };
  });
  const changesNothing = unrecorded.size === 0 && [...people.values()].every((one) => one.stored === null);
  if (changesNothing && !isNewStatement) return { items: [], rows };
  const notes = [
    ...(unrecorded.size > 0 ? [refusalWords.note[lang](unrecorded.size)] : []),
    ...(changesNothing ? [w.onlyConfirms[lang]] : []),
  ];
  const refused = refusals.map((refusal) => ({ refusal, isNew: unrecorded.has(refusal.email) }));
  return { items: [...people.values(), ...refused], rows, notes };
}
