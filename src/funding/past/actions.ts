import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { those } from '#kit/http/route-line.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import type { OpenImport } from '#kit/imports/stored-routes.tsx';
import { inBatches, reportProgress } from '#kit/jobs/progress.ts';
import { enterOrganisation } from '#people/writes.ts';
import { unchanged } from '../amendments/rules.ts';
import { lockLegalUnits } from '../applications/locking.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { legalThreshold } from '../calls/ceilings.rules.ts';
import { ledgerConstraints } from '../ledger/booking.rules.ts';
import { writeEntries } from '../ledger/record.actions.ts';
import { approvedAmendments } from '../model/amendment.rules.ts';
import { type Award, isAward } from '../model/application.rules.ts';
import { tranchesNow } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { type CallRules, instruments } from '../model/call.rules.ts';
import { entryEvent, type Posting } from '../model/entry.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { fundingPermissions, stopIfInterested } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import {
  insertPartners,
  lastChangeDay,
  nextRank,
  recordAmendment,
  termsBefore,
  tranchesWithout,
} from './amend.actions.ts';
import { entryBatches, type NewTranche, newTranches, postingsOf, withAct } from './entries.rules.ts';
import { openSince } from './likeness.rules.ts';
import { pastWords } from './messages.ts';
import {
  earliestDay,
  entryKeyPrefix,
  type ImportSource,
  importedEntries,
  isByImport,
  lastCommitmentDay,
  movementOf,
  type PlannedAward,
  storedWords,
  sumOf,
} from './rules.ts';
import type { ImportedTables } from './tables.ts';

type Open = OpenImport<Envelope, ImportSource>;
export type ImportEvent = JournalEvent;

export function writeImport(
  { ctx }: ActionContext,
  { id, event, once, work }: ImportWrite<JournalEvent>,
): ImportResult<unknown> {
  return runAction<readonly JournalEvent[], FormRefusal<string>>(ctx, {
    allowed: those(fundingPermissions, 'awards.import'),
    once,
    work,
    events: (others) => [{ event: `award_import.${event}`, subject: `funding/import/${id}` }, ...others],
    constraints: { ...ledgerConstraints, award_imported_once: 'IMPORT_CHANGED' },
  });
}

const rules: CallRules = {
  imported: true,
  instruments,
  checklist: [],
  tracks: [{ name: pastWords.awards.fr, minCents: null, maxCents: null }],
  demands: [],
  costShareMax: null,
  stakeBelow: null,
  privateShareMin: null,
  acceptMonths: null,
  threshold: legalThreshold,
};

/** Every application belongs to a call. An envelope's imported awards share one, which is closed and is never listed. */
async function callOfImports(tx: Tx, envelope: Envelope, at: Date): Promise<string> {
  const db = tx.withTables<FundingTables>();
  const slug = `import-${envelope.id}`;
  const ofEnvelope = db.selectFrom('funding.call').select('id').where('envelope_id', '=', envelope.id);
  const known = await ofEnvelope.where('slug', '=', slug).executeTakeFirst();
  if (known) return known.id;
  const id = newId(at);
  await db
    .insertInto('funding.call')
    .values({
      id,
      slug,
      envelope_id: envelope.id,
      title: JSON.stringify(pastWords.awards),
      purpose: 'project',
      opens_on: earliestDay,
      closes_on: earliestDay,
      rules: JSON.stringify(rules),
      at,
    })
    .execute();
  return id;
}

/** One organisation for each beneficiary, without any member. By legal unit. */
async function organisationsOf(
  tx: Tx,
  { ctx }: ActionContext,
  items: readonly PlannedAward[],
  at: Date,
): Promise<Map<string, string>> {
  const ids = new Map<string, string>();
  for (const [rank, item] of items.entries()) {
    // The awards themselves then take about as long.
    reportProgress(ctx, 'writing', rank, 2 * items.length);
    if (ids.has(legalUnitOf(item))) continue;
    const id = item.organisationId ?? newId(at);
    if (item.organisationId === null)
      await enterOrganisation(
        tx,
        { slug: `beneficiaire-${id}`, name: item.beneficiary, kind: 'applicant' },
        at,
        id,
      );
    ids.set(legalUnitOf(item), id);
  }
  return ids;
}

/** A statement takes a limited number of parameters. */
const rowsByInsert = 500;

type Unkeyed = Omit<Posting, 'key'>;

interface Written {
  readonly id: string;
  readonly postings: readonly Unkeyed[];
}

/** Adds every award and every change with its entries, or none. The envelope is locked. */
export async function applyImport(
  tx: Tx,
  hand: ActionContext,
  open: Open,
  items: readonly PlannedAward[],
): ImportResult<{ added: string[]; events: JournalEvent[] }> {
  await lockLegalUnits(tx, items.map(legalUnitOf));
  const written = [
    ...(await addAwards(
      tx,
      hand,
      open,
      items.filter((one) => one.recordedId === null),
    )),
    ...(await changeAwards(tx, hand, open, items)),
  ];
  const added = written.map((one) => one.id);
  const events = await post(
    tx,
    hand,
    `${entryKeyPrefix(open.stored.id)}add`,
    written.flatMap((one) => one.postings),
  );
  return events.ok
    ? ok({ added, events: [...awardEvents('award.imported', added), ...events.value] })
    : events;
}

async function changeAwards(
  tx: Tx,
  hand: ActionContext,
  { place, stored }: Open,
  items: readonly PlannedAward[],
): Promise<Written[]> {
  const at = hand.ctx.now();
  const changes = new Map(items.flatMap((one) => (one.recordedId ? [[one.recordedId, one]] : [])));
  const awards = (await applicationsById({ db: readOnly(tx) }, [...changes.keys()])).filter(isAward);
  const written: Written[] = [];
  for (const [rank, award] of awards.entries()) {
    reportProgress(hand.ctx, 'writing', items.length + rank, items.length + awards.length);
    const { moves, line, terms } = present(changes.get(award.id), 'it was asked for');
    const [added] = newTranches(moves, false, hand.today, () => newId(at));
    if (added || terms)
      await recordAmendment(tx, award, {
        tranches: [
          ...unchanged(award).terms.tranches,
          ...(added ? [{ ...added, rank: nextRank(award) }] : []),
        ],
        terms,
        act: storedWords.amended,
        reasons: storedWords.source(stored.file_name, line, stored.file_sha256),
        day: added?.since ?? lastChangeDay(award),
        at,
      });
    const open = tranchesNow(award).map(({ id, balances }) => ({
      id,
      cents: balances.committed,
      since: openSince(award, id),
    }));
    const common = { envelopeId: place.id, awardId: award.id };
    const postings = postingsOf(moves, open, added ? [added] : []).map((one) => ({
      ...withAct(one, one.kind === 'past_payment' ? award.decision.act : storedWords.amended),
      ...common,
    }));
    written.push({ id: award.id, postings });
  }
  return written;
}

interface NewAward extends PlannedAward {
  readonly id: string;
  readonly cents: bigint;
  readonly proposalId: string;
  readonly act: string;
  readonly row: { readonly application_id: string; readonly on_day: string; readonly at: Date };
  readonly tranches: readonly NewTranche[];
}

function newAward(item: PlannedAward, today: string, at: Date): NewAward {
  const id = newId(at);
  return {
    ...item,
    id,
    cents: sumOf(item.moves, 'commitment'),
    proposalId: newId(at),
    act: item.reference || storedWords.act,
    row: { application_id: id, on_day: item.day, at },
    tranches: newTranches(item.moves, true, today, () => newId(at)),
  };
}

/** As the manager's reopening does, without a mail. The first yearly report is never late on arrival. */
async function followInvestments(
  tx: Tx,
  awards: readonly NewAward[],
  { followUp }: ImportSource,
  today: string,
): Promise<void> {
  const investments = awards.filter((one) => one.instrument !== 'grant');
  if (!followUp || investments.length === 0) return;
  let day = followUp.yearlyReportOn;
  while (day !== null && day < today) day = addMonths(day, 12);
  const rows = investments.map(({ row }) => ({
    ...row,
    on_day: today,
    reopening_reasons: storedWords.followed,
    yearly_report_on: day,
    terms_version: day === null ? null : 1,
  }));
  await tx.withTables<FundingTables>().insertInto('funding.report_waiver').values(rows).execute();
}

async function addAwards(
  tx: Tx,
  hand: ActionContext,
  open: Open,
  items: readonly PlannedAward[],
): Promise<Written[]> {
  const envelope = open.place;
  if (items.length === 0) return [];
  const at = hand.ctx.now();
  const callId = await callOfImports(tx, envelope, at);
  const organisations = await organisationsOf(tx, hand, items, at);
  const awards = items.map((item) => newAward(item, hand.today, at));
  let done = items.length;
  const advance = (count: number): void => {
    done += count;
    reportProgress(hand.ctx, 'writing', done, 2 * items.length);
  };
  await inBatches(awards, rowsByInsert, advance, async (some) => {
    await insertAwards(tx, hand, open, some, { callId, organisations, at });
    if (some[0] === awards[0] && some.length === rowsByInsert) await analyzeAwards(tx);
  });
  return awards.map((one) => entriesOf(one, envelope.id));
}

/** The checks of each row keep a plan that was made for the tables' former size, and would read a small table whole as it grows. */
async function analyzeAwards(tx: Tx): Promise<void> {
  await sql`select set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)`.execute(tx);
  await sql`analyze (skip_locked) people.organisation, funding.application, funding.proposal, funding.tranche, funding.decision,
    funding.agreement, funding.imported_award, funding.imported_payment, funding.entry`.execute(tx);
}

interface Holders {
  readonly callId: string;
  /** By legal unit. */
  readonly organisations: ReadonlyMap<string, string>;
  readonly at: Date;
}

async function insertAwards(
  tx: Tx,
  hand: ActionContext,
  { place: envelope, stored }: Open,
  awards: readonly NewAward[],
  { callId, organisations, at }: Holders,
): Promise<void> {
  const db = tx.withTables<FundingTables & ImportedTables>();
  const applications = awards.map((one) => ({
    id: one.id,
    call_id: callId,
    organisation_id: present(organisations.get(legalUnitOf(one)), 'each beneficiary has an organisation'),
    beneficiary: one.beneficiary,
    siret: one.siret,
    country: one.country,
    registration: one.registration,
    territory: one.territory || storedWords.territory,
    title: one.purpose,
    description: one.description ?? one.purpose,
    track: 0,
    instrument: one.instrument,
    // The columns are required. Pages and exports leave them out for an imported award.
    asked_cents: one.cents,
    cost_cents: one.cents,
    answers: '[]',
    replies: '{}',
    de_minimis_cents: one.isDeMinimis ? 0n : null,
    on_day: one.day,
    at,
  }));
  const proposals = awards.map(({ row, proposalId, cents, terms }) => ({
    ...row,
    id: proposalId,
    version: 1,
    asked_cents: cents,
    cents,
    final_report_on: hand.today,
    stake: terms?.stake ?? null,
  }));
  const tranches = awards.flatMap((award) =>
    award.tranches.map(({ id, cents, dueOn, condition }, index) => ({
      id,
      proposal_id: award.proposalId,
      rank: index + 1,
      cents,
      due_on: dueOn,
      condition,
    })),
  );
  const decisions = awards.map(({ row, proposalId, act, line }) => ({
    ...row,
    outcome: 'awarded' as const,
    envelope_id: envelope.id,
    proposal_id: proposalId,
    act,
    reasons: storedWords.source(stored.file_name, line, stored.file_sha256),
  }));
  const agreements = awards.map((one) => one.row);
  const imported = awards.map(({ id, key, version, moves }) => ({
    application_id: id,
    import_id: stored.id,
    key,
    version,
    paid_cents: sumOf(moves, 'past_payment'),
  }));
  await db.insertInto('funding.application').values(applications).execute();
  await db.insertInto('funding.proposal').values(proposals).execute();
  await db.insertInto('funding.tranche').values(tranches).execute();
  await insertPartners(tx, awards);
  await db.insertInto('funding.decision').values(decisions).execute();
  await db.insertInto('funding.agreement').values(agreements).execute();
  await db.insertInto('funding.imported_award').values(imported).execute();
  await followInvestments(tx, awards, stored.source, hand.today);
}

function entriesOf({ id, act, moves, tranches }: NewAward, envelopeId: string): Written {
  return {
    id,
    postings: postingsOf(moves, [], tranches).map((one) => ({
      ...withAct(one, act),
      envelopeId,
      awardId: id,
    })),
  };
}

/** Reverses the import's entries on their own days, so that past balances are again what they were. The envelope is locked. */
export async function undoImport(
  tx: Tx,
  hand: ActionContext,
  { stored }: Open,
): ImportResult<readonly JournalEvent[]> {
  const units: string[] = [];
  const moved: FormRefusal<string>[] = [];
  const reversals: Unkeyed[] = [];
  if (stored.added.length > rowsByInsert) await analyzeAwards(tx);
  const advance = (): void => reportProgress(hand.ctx, 'undoing', units.length, stored.added.length);
  // Whole awards are large, so only their reversals are kept. A refusal rolls back the amendments of earlier batches.
  await inBatches(stored.added, rowsByInsert, advance, async (ids) => {
    for (const award of await applicationsById({ db: readOnly(tx) }, ids)) {
      stopIfInterested(hand, award);
      units.push(legalUnitOf(award));
      const code = movementOf(award, stored.id);
      if (code) moved.push({ field: null, code, text: `${award.beneficiary}, ${award.title}` });
      else if (moved.length === 0 && isAward(award))
        reversals.push(...(await undoAward(tx, hand, award, stored)));
    }
  });
  if (moved.length > 0) return refuse(...moved);
  await lockLegalUnits(tx, units);
  const events = await post(tx, hand, `${entryKeyPrefix(stored.id)}undo`, reversals);
  return events.ok ? ok([...awardEvents('award.import_undone', stored.added), ...events.value]) : events;
}

/** The reversals of what one import posted for an award. Amended terms fix the amount, so a further amendment restores them. */
async function undoAward(
  tx: Tx,
  hand: ActionContext,
  award: Award,
  stored: Open['stored'],
): Promise<Unkeyed[]> {
  const own = importedEntries(award, stored.id);
  const standing = own.filter((one) => !one.reversedBy);
  // A payment that was reversed by hand stood until that day, and so must its commitment.
  const since = award.entries.flatMap((one) =>
    one.reverses && !isByImport(one) && own.some(({ id }) => id === one.reverses) ? [one.day] : [],
  );
  if (approvedAmendments(award).length > 0) since.push(lastCommitmentDay(award));
  const dayAfter = (day: string): string => [day, ...since].sort().at(-1) ?? day;
  const changes = standing.filter(({ kind }) => kind === 'commitment' || kind === 'decommitment');
  const [change] = changes;
  const terms = termsBefore(award, stored.file_sha256);
  if ((change || terms) && award.entries[0] !== own[0] && approvedAmendments(award).length > 0) {
    const tranches = tranchesWithout(award, changes);
    const { undone } = storedWords;
    await recordAmendment(tx, award, {
      tranches,
      terms,
      act: undone,
      reasons: undone,
      day: dayAfter(change?.day ?? lastChangeDay(award)),
      at: hand.ctx.now(),
    });
  }
  return standing
    .toReversed()
    .map((one) => ({ ...one, day: dayAfter(one.day), act: storedWords.undone, reverses: one.id }));
}

function awardEvents(event: string, ids: readonly string[]): JournalEvent[] {
  return ids.map((id) => ({ event, subject: applicationSubject(id) }));
}

async function post(
  tx: Tx,
  hand: ActionContext,
  key: string,
  postings: readonly Unkeyed[],
): ImportResult<JournalEvent[]> {
  if (postings.length === 0) return ok([]);
  const keyed = postings.map((one, rank) => ({ ...one, key: `${key}/${rank}` }));
  const payments = keyed
    .filter((one) => one.kind === 'past_payment' && !one.reverses)
    .map((one) => ({
      entry_key: one.key,
      application_id: present(one.awardId, 'a payment has its award'),
      cents: one.cents,
    }));
  await inBatches(
    payments,
    rowsByInsert,
    () => {},
    (some) => tx.withTables<ImportedTables>().insertInto('funding.imported_payment').values(some).execute(),
  );
  const events: JournalEvent[] = [];
  for (const batch of entryBatches(keyed, rowsByInsert)) {
    const written = await writeEntries(tx, hand, batch);
    if (!written.ok) return written;
    for (const entry of written.value) events.push(entryEvent(entry));
  }
  return ok(events);
}
