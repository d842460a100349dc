// What an import of people would do with each row. It only adds: a file never replaces a detail, and never lifts a refusal.
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { mayHaveAgreed, settledRefusals } from '#kit/imports/mail-refusals/consent.ts';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { addressesIn, type MailRefusal } from '#kit/imports/mail-refusals/rows.ts';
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
import { subscribedAmong } from '../contacts/subscribed.queries.ts';
import { withImported } from '../subscribers/imported.rules.ts';
import { readRemovedConsents, readSubscribers, readTagSpelling } from '../subscribers/queries.ts';
import { areTagsValid, type Consent, type Subscriber, type SubscriberValues } from '../subscribers/rules.ts';
import { statusWords } from './messages.ts';
import { consentPlaces, peopleImportWords as w } from './people-import.messages.ts';
import { type RowPerson, rowPerson } from './people-import.rules.ts';

export type PeopleItem = { readonly person: SubscriberValues } | { readonly refusal: MailRefusal };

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
  const refusals = status
    ? rows.flatMap((row) => addressesIn(row.cell('email')).map((email) => ({ email, status, since: null })))
    : await settledRefusals(
        rows.map((row) => row.texts),
        file,
        (emails) => subscribedAmong(ctx, emails),
      );
  return refusals.flatMap((one) => {
    const moved = one.status === 'objected' && later.get(one.email);
    return moved ? [one, { ...one, email: moved.email }] : [one];
  });
}

interface Known {
  /** As they will be after the rows so far. */
  readonly held: Map<string, Subscriber>;
  readonly recorded: ReadonlyMap<string, MailStatus>;
  /** The file's. */
  readonly refused: ReadonlyMap<string, MailRefusal>;
  readonly later: ReadonlyMap<string, LaterAddress>;
  isErased(email: string): boolean;
  lostConsent(email: string): boolean;
}

type Outcome = Pick<PreviewRow, 'outcome' | 'detail'> & { readonly person?: SubscriberValues };

/** For a row that adds nobody. */
function leftOut(person: RowPerson, known: Known, { lang }: ImportFile): Outcome | null {
  const { email, name } = person;
  const count = addressesIn(email).length;
  if (count !== 1)
    return { outcome: 'skipped', detail: (count > 1 ? w.severalAddresses : statusWords.noAddress)[lang] };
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

function consentOf(
  row: ImportRow,
  { email, consentDay }: RowPerson,
  known: Known,
  file: ImportFile,
): Consent | null {
  if (known.refused.has(email) || known.recorded.has(email)) return null;
  if (!mayHaveAgreed(row.texts, file.choices.columns)) return null;
  const held = known.held.get(email)?.consent;
  if (held) return { ...held, on: consentDay };
  if (known.lostConsent(email)) return null;
  const answer = askAgreement(file);
  const place = places.find((one) => one === answer);
  return place ? { source: 'import', text: consentPlaces[place][file.lang], on: consentDay } : null;
}

function planRow(row: ImportRow, read: RowPerson, known: Known, file: ImportFile): Outcome {
  const { lang } = file;
  const { consentDay: _day, ...values } = read;
  const person = { ...values, consent: consentOf(row, read, known, file) };
  const held = known.held.get(person.email);
  const after = withImported(held, person, 'preview', '');
  if (after) known.held.set(person.email, after);
  const status = known.refused.get(person.email)?.status ?? known.recorded.get(person.email)?.status;
  const agreement = (after ?? held)?.consent ? w.subscribes : w.noConsent;
  const standing = status ? refusalWords[status === 'dead' ? 'dead' : 'objected'] : agreement;
  const moved = held ? undefined : known.later.get(person.email);
  const detail = [
    standing[lang],
    ...(areTagsValid(person.tags) ? person.tags : [w.tagsLeftOut[lang]]),
    ...(moved ? [w.formerAddress[lang](moved.email)] : []),
  ].join(', ');
  if (!after) return { outcome: 'unchanged', detail };
  return { outcome: held ? 'updated' : 'added', detail, person };
}

export async function planPeople(ctx: Ctx, file: ImportFile): Promise<ImportPlan<PeopleItem>> {
  const [today, spell] = [civilDay(ctx.now()), await readTagSpelling(ctx)];
  const read = file.rows.map((row) => {
    const person = rowPerson(row, today);
    return { row, person: { ...person, tags: person.tags.map(spell) } };
  });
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
  const items: PeopleItem[] = [];
  const firstLines = new Map<string, number>();
  const rows = read.map(({ row, person: given }): PreviewRow => {
    const named = { line: row.line, name: given.name ?? given.email };
    const left = leftOut(given, known, file);
    if (left) return { ...named, ...left };
    const { person, outcome, detail } = planRow(row, given, known, file);
    if (person) items.push({ person });
    const firstLine = firstLines.get(given.email);
    if (firstLine) return { ...named, outcome: 'merged', detail: rowWords.sameAsRow(firstLine)[file.lang] };
    firstLines.set(given.email, row.line);
    return {
      ...named,
      outcome: outcome === 'unchanged' && unrecorded.has(given.email) ? 'updated' : outcome,
      detail,
    };
  });
  if (items.length === 0 && unrecorded.size === 0) return { items, rows };
  const notes = unrecorded.size > 0 ? [refusalWords.note[file.lang](unrecorded.size)] : [];
  return { items: [...items, ...refusals.map((refusal) => ({ refusal }))], rows, notes };
}
