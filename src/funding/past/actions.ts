import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { those } from '#kit/http/route-line.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import type { OpenImport } from '#kit/imports/stored-routes.tsx';
import { enterOrganisation } from '#people/writes.ts';
import { lockLegalUnits } from '../applications/locking.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { legalThreshold } from '../calls/ceilings.rules.ts';
import { ledgerConstraints } from '../ledger/booking.rules.ts';
import { writeEntries } from '../ledger/record.actions.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import { type CallRules, instruments } from '../model/call.rules.ts';
import { entryEvent, type Posting } from '../model/entry.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { fundingPermissions, stopIfInterested } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { pastWords, storedWords } from './messages.ts';
import type { PlannedAward } from './plan.actions.ts';
import { earliestDay, entryKeyPrefix, type ImportSource, importedEntries, movementOf } from './rules.ts';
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
  items: readonly PlannedAward[],
  at: Date,
): Promise<Map<string, string>> {
  const ids = new Map<string, string>();
  for (const item of items) {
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

interface NewTranche {
  readonly id: string;
  readonly rank: number;
  readonly cents: bigint;
  readonly due_on: string;
  readonly condition: string;
}

/** What was paid, then the rest. */
function tranchesOf({ cents, payment }: PlannedAward, today: string, at: Date): NewTranche[] {
  return [
    { cents: payment?.cents ?? 0n, due_on: payment?.day ?? today, condition: storedWords.paid },
    { cents: cents - (payment?.cents ?? 0n), due_on: today, condition: storedWords.balance },
  ]
    .filter((one) => one.cents > 0n)
    .map((one, index) => ({ ...one, id: newId(at), rank: index + 1 }));
}

interface NewAward extends PlannedAward {
  readonly id: string;
  readonly act: string;
  readonly tranches: readonly NewTranche[];
}

function postingsOf(envelopeId: string, awards: readonly NewAward[]): Omit<Posting, 'key'>[] {
  return awards.flatMap(({ id: awardId, act, day, payment, tranches: own }) => {
    const common = { envelopeId, awardId, act };
    return [
      ...own.map(({ id, cents }) => ({ ...common, kind: 'commitment' as const, trancheId: id, cents, day })),
      ...(payment ? [{ ...common, ...payment, kind: 'past_payment' as const, trancheId: own[0]?.id }] : []),
    ];
  });
}

/** Adds every award with its entries, or none. The envelope is locked. */
export async function applyImport(
  tx: Tx,
  hand: ActionContext,
  { place: envelope, stored }: Open,
  items: readonly PlannedAward[],
): ImportResult<{ added: string[]; events: JournalEvent[] }> {
  const at = hand.ctx.now();
  await lockLegalUnits(tx, items.map(legalUnitOf));
  const callId = await callOfImports(tx, envelope, at);
  const organisations = await organisationsOf(tx, items, at);
  const awards = items.map((item) => {
    const id = newId(at);
    return {
      ...item,
      id,
      proposalId: newId(at),
      act: item.reference || storedWords.act,
      row: { application_id: id, on_day: item.day, at },
      tranches: tranchesOf(item, hand.today, at),
    };
  });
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
    description: one.purpose,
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
  const proposals = awards.map(({ row, proposalId, cents }) => ({
    ...row,
    id: proposalId,
    version: 1,
    asked_cents: cents,
    cents,
    final_report_on: hand.today,
  }));
  const tranches = awards.flatMap((award) =>
    award.tranches.map((one) => ({ ...one, proposal_id: award.proposalId })),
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
  const imported = awards.map(({ id, key, version, payment }) => ({
    application_id: id,
    import_id: stored.id,
    key,
    version,
    paid_cents: payment?.cents ?? 0n,
  }));
  await db.insertInto('funding.application').values(applications).execute();
  await db.insertInto('funding.proposal').values(proposals).execute();
  await db.insertInto('funding.tranche').values(tranches).execute();
  await db.insertInto('funding.decision').values(decisions).execute();
  await db.insertInto('funding.agreement').values(agreements).execute();
  await db.insertInto('funding.imported_award').values(imported).execute();
  const postings = postingsOf(envelope.id, awards);
  const added = awards.map((one) => one.id);
  const events = await post(tx, hand, `${entryKeyPrefix(stored.id)}add`, postings);
  return events.ok
    ? ok({ added, events: [...awardEvents('award.imported', added), ...events.value] })
    : events;
}

/** Reverses the import's entries on their own days, so that past balances are again what they were. The envelope is locked. */
export async function undoImport(
  tx: Tx,
  hand: ActionContext,
  { stored }: Open,
): ImportResult<readonly JournalEvent[]> {
  const awards = await applicationsById({ db: readOnly(tx) }, stored.added);
  await lockLegalUnits(tx, awards.map(legalUnitOf));
  for (const award of awards) stopIfInterested(hand, award);
  const moved = awards.flatMap((award) => {
    const code = movementOf(award, stored.id);
    return code ? [{ field: null, code, text: `${award.beneficiary}, ${award.title}` }] : [];
  });
  if (moved.length > 0) return refuse(...moved);
  const reversals = awards.flatMap((award) => {
    const standing = importedEntries(award, stored.id).filter((one) => !one.reversedBy);
    // A payment that was reversed by hand stood until that day, and so must its commitment.
    const since = award.entries.flatMap((one) => (one.reverses ? [one.day] : []));
    return standing.toReversed().map((one) => ({
      ...one,
      day: [one.day, ...since].sort().at(-1) ?? one.day,
      act: storedWords.undone,
      reverses: one.id,
    }));
  });
  const events = await post(tx, hand, `${entryKeyPrefix(stored.id)}undo`, reversals);
  return events.ok ? ok([...awardEvents('award.import_undone', stored.added), ...events.value]) : events;
}

function awardEvents(event: string, ids: readonly string[]): JournalEvent[] {
  return ids.map((id) => ({ event, subject: applicationSubject(id) }));
}

async function post(
  tx: Tx,
  hand: ActionContext,
  key: string,
  postings: readonly Omit<Posting, 'key'>[],
): ImportResult<JournalEvent[]> {
  const keyed = postings.map((one, rank) => ({ ...one, key: `${key}/${rank}` }));
  const written = await writeEntries(tx, hand, keyed);
  return written.ok ? ok(written.value.map(entryEvent)) : written;
}
