// Decides many applications in one transaction. Each is decided whole or left as it was, and none is if a budget is short.

import { keyWithContent, runAction } from '#journal/action.ts';
import { claimEachOnce, releaseOnce } from '#journal/once.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { sumCents } from '#kit/base/money.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { fieldRefusals } from '#kit/forms/messages.ts';
import { type Form, formOf } from '#kit/http/form.ts';
import { type Objection, worded } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import type { DocumentOptions } from '../agreements/content.actions.ts';
import { withKnownDetails } from '../agreements/parties.queries.ts';
import { countedTogether } from '../applications/queries.ts';
import { runJobs } from '../applications/queue.actions.ts';
import { planTerms } from '../applications/request.actions.ts';
import { outcomeOf, type StepResult, type StepScene, stepJob } from '../applications/step.actions.ts';
import { planAward, planRefusal } from '../awards/award.actions.ts';
import { ofUndertaking, withLinkedUnits } from '../beneficiaries/linked-units.queries.ts';
import { awaitingRegime } from '../beneficiaries/regime.queries.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { ledgerConstraints } from '../ledger/booking.rules.ts';
import { balancesOn } from '../ledger/entries.queries.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { type Application, isAward, type Proposal } from '../model/application.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import type { DocumentContent } from '../model/document.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { type Line, type RowResult, rowField, takesSimpleTerms, termsFields } from './rules.ts';
import type { DecisionTables } from './tables.ts';

export interface Bulk {
  /** Of applications that this person may decide. */
  readonly lines: readonly Line[];
  readonly form: Form;
  readonly options: DocumentOptions;
}

/** The lines, with what is known of the parties to their agreements. */
async function detailedLines({ ctx }: ActionContext, { lines }: Bulk): Promise<readonly Line[]> {
  const applications = await withKnownDetails(
    ctx,
    lines.map((one) => one.application),
  );
  return lines.map((line, rank) => ({ ...line, application: applications[rank] ?? line.application }));
}

export function formWith(fields: Record<string, string>): Form {
  return formOf(new URLSearchParams(fields));
}

/** The form of a single decision. */
function decisionForm({ form, options }: Bulk, { application }: Line, seen: string): Form {
  const own = options.template.kind === 'refusal' ? form.text(rowField('refusal', application)) : '';
  return formWith({ seen, act: form.text('act'), reasons: own || form.text('reasons') });
}

/** Runs the steps of a single decision. Another amount than the one proposed first makes new terms. */
async function planLine(scene: StepScene, bulk: Bulk, line: Line): Promise<StepResult> {
  const { application, hand } = scene;
  const { options } = bulk;
  if ((application.proposal?.id ?? '') !== line.proposalId)
    return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
  const form = decisionForm(bulk, line, line.proposalId);
  if (options.template.kind === 'refusal') return planRefusal({ ...scene, form }, options);
  if (application.proposal?.cents === line.cents) return planAward({ ...scene, form }, options);
  if (application.call.rules.demands.includes('committee')) return refuse({ field: null, code: 'NO_VOTE' });
  if (!application.proposal && !takesSimpleTerms(application))
    return refuse({ field: null, code: 'TERMS_FIRST' });
  if (application.proposal?.repayment) return refuse({ field: null, code: 'REPAYMENT_FIRST' });
  if (line.cents === 0n) return refuse({ field: null, code: 'AMOUNT_ZERO' });
  if (line.cents > application.askedCents)
    return refuse({ field: null, code: 'ABOVE_REQUEST', amount: line.cents, limit: application.askedCents });
  const fields = termsFields(application, line.cents, bulk.form, hand.today, options.template.lang);
  const terms = await planTerms({ ...scene, form: formWith({ ...fields, seen: line.proposalId }) });
  if (!terms.ok) return terms;
  const { rows = {} } = terms.value;
  const proposal = proposalOf(rows);
  const awarded = await planAward(
    { ...scene, application: { ...application, proposal }, form: decisionForm(bulk, line, proposal.id) },
    options,
  );
  return awarded.ok ? ok({ ...awarded.value, rows: { ...rows, ...awarded.value.rows } }) : awarded;
}

type Rows = NonNullable<Extract<StepResult, { ok: true }>['value']['rows']>;

/** The terms that these rows are about to store. */
function proposalOf({ proposal, tranche = [], partner = [] }: Rows): Proposal {
  const row = present(proposal?.[0], 'terms were planned');
  return {
    id: row.id,
    version: row.version,
    cents: row.cents,
    stake: row.stake ?? null,
    seat: row.seat ?? null,
    pariPassu: row.pari_passu ?? null,
    repayment: row.repayment ? JSON.parse(row.repayment) : null,
    finalReportOn: row.final_report_on,
    yearlyReportOn: row.yearly_report_on ?? null,
    partners: partner.map(({ name, cents = null }) => ({ name, cents })),
    tranches: tranche.map(({ id, rank, cents, due_on, condition, basis = null }) => ({
      id,
      rank,
      cents,
      dueOn: due_on,
      condition,
      basis,
    })),
  };
}

const sentences: Readonly<Record<string, Said>> = { ...fieldRefusals, ...fundingRefusals };

export function faultText(refusals: readonly Objection[]): Said {
  const text = (lang: keyof Said): string => {
    const all = refusals.map((one) => {
      const sentence = sentences[one.code];
      return sentence ? worded(sentence, one, lang) : one.code;
    });
    return [...new Set(all)].join(' ');
  };
  return { fr: text('fr'), en: text('en') };
}

export interface PreviewLine extends Line {
  readonly fault: Said | null;
}

export interface Preview {
  readonly lines: readonly PreviewLine[];
  /** Of the first application that can be decided. */
  readonly letter: DocumentContent | null;
  /** One for each envelope that cannot pay for all the lines that have no fault. */
  readonly shortfalls: readonly Objection<'SHORTFALL'>[];
}

async function shortfallsOf(
  { ctx, today }: ActionContext,
  lines: readonly Line[],
  db = ctx.db,
): Promise<Objection<'SHORTFALL'>[]> {
  const byEnvelope = Map.groupBy(lines, (one) => one.application.call.envelope.id);
  const balancesOf = await balancesOn({ db }, [...byEnvelope.keys()], today);
  return [...byEnvelope].flatMap(([id, own]) => {
    const amount = sumCents(own.map((one) => one.cents)) - balancesOf(id).available;
    const text = own[0]?.application.call.envelope.name.fr ?? '';
    return amount > 0n ? [{ field: null, code: 'SHORTFALL' as const, amount, text }] : [];
  });
}

/** The application as it would be once awarded, for the ceilings of its legal unit's next line. */
function asAwarded(scene: StepScene, planned: Extract<StepResult, { ok: true }>['value']): Application {
  const { hand, application } = scene;
  const blank = { counterpartId: null, awardId: null, trancheId: null, bankReference: null, resolves: null };
  return {
    ...application,
    proposal: planned.rows?.proposal ? proposalOf(planned.rows) : application.proposal,
    decision: { outcome: 'awarded', act: '', reasons: '', vote: null, day: hand.today },
    entries: outcomeOf(hand, application, scene, planned).entries.map((one) => ({
      ...blank,
      reverses: null,
      ...one,
      seq: 0n,
      reversedBy: null,
    })),
  };
}

/** What would become of each line today. Nothing is written. A line that is not `isCounted` is checked, and takes nothing from the next ones. */
export async function previewBulk(
  hand: ActionContext,
  bulk: Bulk,
  isCounted: (line: Line) => boolean = () => true,
): Promise<Preview> {
  const { ctx, today } = hand;
  const applications = await withLinkedUnits(
    ctx,
    bulk.lines.map((one) => one.application),
  );
  const linked = new Map(applications.map((one) => [one.id, one]));
  const stored = countedTogether(ctx.db, applications);
  const withoutRegime = await awaitingRegime(ctx, applications);
  const earlier = new Map<string, Application[]>();
  const counted = async (application: Application): Promise<Application[]> => {
    const all = [
      ...(await stored(application)),
      ...ofUndertaking(linked.get(application.id) ?? application, earlier),
    ];
    return [...new Map(all.map((one) => [one.id, one])).values()];
  };
  const lines: PreviewLine[] = [];
  let letter: DocumentContent | null = null;
  for (const line of await detailedLines(hand, bulk)) {
    const { application, cents } = line;
    const row = { application_id: application.id, on_day: today, at: ctx.now() };
    const held = {
      db: ctx.db,
      counted: () => counted(application),
      awards: async () => (await counted(application)).filter(isAward),
      orders: async () => [],
      awaitsRegime: async () => withoutRegime.some(({ id }) => id === application.id),
    };
    const scene = { ...held, hand, application, row, form: bulk.form, files: [], once: '' };
    const planned = await planLine(scene, bulk, line);
    lines.push({ ...line, fault: planned.ok ? null : faultText(planned.refusals) });
    if (!planned.ok || !isCounted(line)) continue;
    letter ??= JSON.parse(present(planned.value.documents?.()[0], 'a decision has its letter').content);
    const unit = legalUnitOf(application);
    if (cents > 0n) earlier.set(unit, [...(earlier.get(unit) ?? []), asAwarded(scene, planned.value)]);
  }
  const ready = lines.filter((one) => !one.fault && isCounted(one));
  return { lines, letter, shortfalls: await shortfallsOf(hand, ready) };
}

interface Applied {
  readonly results: readonly RowResult[];
  readonly events: readonly JournalEvent[];
}

/** A line whose key is spent was decided by the same form, sent before. */
async function applyLines(
  tx: Tx,
  hand: ActionContext,
  bulk: Bulk,
  key: string,
): Promise<Result<Applied, Objection>> {
  // Proposing terms is open from the same states as a refusal, and to the same people as an award.
  const step = bulk.options.template.kind === 'award' ? 'propose' : 'refuse';
  const all = bulk.lines.map((line) => {
    const sent = { form: formWith({}), files: [], once: `${key}/${line.application.id}` };
    const job = stepJob(step, (scene) => planLine(scene, bulk, line), hand, line.application, sent);
    return { line, job, once: sent.once };
  });
  const free = await claimEachOnce(tx, new Map(all.map(({ once }) => [once, hand.ctx.now()])));
  const answers = await runJobs(
    tx,
    all.filter(({ once }) => free.has(once)).map((one) => one.job),
  );
  const rows = all.map((one) => {
    const answer = answers.get(one.job) ?? ok([]);
    return { ...one, events: answer.ok ? answer.value : [], refusals: answer.ok ? [] : answer.refusals };
  });
  const unfunded = rows.filter((one) => one.refusals.some(({ code }) => code === 'OVER_ENVELOPE'));
  if (unfunded.length > 0) {
    const lines = unfunded.map((one) => one.line);
    // What was booked before them is undone with the refusal.
    const shortfalls = await shortfallsOf(hand, lines, readOnly(tx));
    return refuse(...(shortfalls.length > 0 ? shortfalls : unfunded.flatMap((one) => one.refusals)));
  }
  await releaseOnce(
    tx,
    rows.filter((one) => one.refusals.length > 0).map((one) => one.once),
  );
  return ok({
    results: rows.map(({ line, refusals }) => ({
      id: line.application.id,
      fault: refusals.length > 0 ? faultText(refusals) : null,
    })),
    events: rows.flatMap((one) => one.events),
  });
}

/** Ends the transaction of `decideLines`. A refusal undoes every line. */
type Finish<Done, Refusal> = (
  tx: Tx,
  results: readonly RowResult[],
) => Promise<Result<{ readonly done: Done; readonly events: readonly JournalEvent[] }, Refusal>>;

/** The one action of a selection and of the page that decides from the ranking. `key` tells the same form sent again. */
export async function decideLines<Done, Refusal = never>(
  hand: ActionContext,
  bulks: readonly Bulk[],
  key: string,
  finish: Finish<Done, Refusal>,
): Promise<Result<Done, Refusal | Objection>> {
  const envelopes = new Set(
    bulks.flatMap(({ lines }) => lines.map((one) => one.application.call.envelope.id)),
  );
  const detailed: Bulk[] = [];
  for (const bulk of bulks.filter((one) => one.lines.length > 0))
    detailed.push({ ...bulk, lines: await detailedLines(hand, bulk) });
  const recorded = await runAction<
    { done: Done; events: readonly JournalEvent[] },
    Refusal | Objection,
    void
  >(hand.ctx, {
    allowed: those(fundingPermissions, 'envelope.manage'),
    once: null,
    isLong: true,
    lock: (tx) => holdEnvelopes(tx, [...envelopes]),
    work: async (tx) => {
      const applied: Applied[] = [];
      for (const bulk of detailed) {
        const one = await applyLines(tx, hand, bulk, key);
        if (!one.ok) return one;
        applied.push(one.value);
      }
      const finished = await finish(
        tx,
        applied.flatMap((one) => one.results),
      );
      if (!finished.ok) return finished;
      return ok({ ...finished.value, events: [...applied, finished.value].flatMap((one) => one.events) });
    },
    events: (value) => value.events,
    constraints: ledgerConstraints,
  });
  return recorded.ok ? ok(recorded.value.done) : recorded;
}

/**
 * Decides a selection, saves the results and answers their id. A line with a fault is left as it was, and the same form sent again
 * decides only what it had not decided.
 */
export function decideBulk(hand: ActionContext, bulk: Bulk, sent: Sent): Promise<Result<string, Objection>> {
  const { kind } = bulk.options.template;
  const key = sha256(`${hand.viewer.acting?.id} ${kind} ${keyWithContent(sent)}`);
  return decideLines<string>(hand, [bulk], key, async (tx, results) => {
    const at = hand.ctx.now();
    const row = {
      id: newId(at),
      // A second sending that decides more rows gets its own results.
      key: sha256(JSON.stringify([key, results])),
      organisation_id: present(hand.viewer.acting, 'a manager has a mandate').organisationId,
      kind,
      results: JSON.stringify(results),
      at,
    };
    const db = tx.withTables<DecisionTables>();
    await db
      .insertInto('funding.bulk_decision')
      .values(row)
      .onConflict((conflict) => conflict.column('key').doNothing())
      .execute();
    const saved = db.selectFrom('funding.bulk_decision').select('id').where('key', '=', row.key);
    const { id } = await saved.executeTakeFirstOrThrow();
    // The journal is public: it does not say whether these were awards or refusals.
    const event = { event: 'applications.examined', subject: `funding/bulk-decision/${id}` };
    return ok({ done: id, events: id === row.id ? [event] : [] });
  });
}
