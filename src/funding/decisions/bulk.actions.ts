// Decides many applications at once. Each is its own job in its envelope's queue: it is decided whole or left as it was.
import { keyWithContent, runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { fieldRefusals } from '#kit/forms/messages.ts';
import { type Form, formOf } from '#kit/http/form.ts';
import { type Objection, worded } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import type { DocumentOptions } from '../agreements/content.actions.ts';
import { withKnownDetails } from '../agreements/parties.queries.ts';
import { countedTogether } from '../applications/queries.ts';
import { planTerms } from '../applications/request.actions.ts';
import { type StepResult, type StepScene, stepAction } from '../applications/step.actions.ts';
import { planAward, planRefusal } from '../awards/award.actions.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { balancesOn } from '../ledger/entries.queries.ts';
import { isAward, type Proposal } from '../model/application.rules.ts';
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
async function detailedLines({ ctx }: ActionContext, { lines, options }: Bulk): Promise<readonly Line[]> {
  if (options.template.kind !== 'award') return lines;
  const applications = await withKnownDetails(
    ctx,
    lines.map((one) => one.application),
  );
  return lines.map((line, rank) => ({ ...line, application: applications[rank] ?? line.application }));
}

function formWith(fields: Record<string, string>): Form {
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
    finalReportOn: row.final_report_on,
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
}

/** What would become of each line today. Nothing is written, so two lines of one SIREN are not added up. */
export async function previewBulk(hand: ActionContext, bulk: Bulk): Promise<Preview> {
  const { ctx, today } = hand;
  const applications = bulk.lines.map((one) => one.application);
  const envelopes = [...new Set(applications.map((one) => one.call.envelope.id))];
  const balancesOf = await balancesOn(ctx, envelopes, today);
  const left = new Map(envelopes.map((id) => [id, balancesOf(id).available]));
  const counted = countedTogether(ctx.db, applications);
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
    };
    const scene = { ...held, hand, application, row, form: bulk.form, files: [], once: '' };
    const planned = await planLine(scene, bulk, line);
    const limit = left.get(application.call.envelope.id) ?? 0n;
    if (!planned.ok) lines.push({ ...line, fault: faultText(planned.refusals) });
    else if (cents > limit)
      lines.push({
        ...line,
        fault: faultText([{ field: null, code: 'OVER_ENVELOPE', amount: cents, limit }]),
      });
    else {
      left.set(application.call.envelope.id, limit - cents);
      letter ??= JSON.parse(present(planned.value.documents?.()[0], 'a decision has its letter').content);
      lines.push({ ...line, fault: null });
    }
  }
  return { lines, letter };
}

/**
 * Queues every line at once, so that hundreds share a transaction, then saves the results and answers their id.
 * The same form sent again, after a double click or a crash, decides only what it had not decided.
 */
export async function decideBulk(
  hand: ActionContext,
  bulk: Bulk,
  sent: Sent,
): Promise<Result<string, Objection<'ALREADY_DONE'>>> {
  const { kind } = bulk.options.template;
  const key = sha256(`${hand.viewer.acting?.id} ${kind} ${keyWithContent(sent)}`);
  const results = await Promise.all(
    (await detailedLines(hand, bulk)).map(async (line): Promise<RowResult> => {
      const { id } = line.application;
      // Proposing terms is open from the same states as a refusal, and to the same people as an award.
      const decide = stepAction(kind === 'award' ? 'propose' : 'refuse', (scene) =>
        planLine(scene, bulk, line),
      );
      const done = await decide(hand, line.application, {
        form: formWith({}),
        files: [],
        once: `${key}/${id}`,
      });
      const isDone = done.ok || done.refusals[0]?.code === 'ALREADY_DONE';
      return { id, fault: isDone ? null : faultText(done.refusals) };
    }),
  );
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
  return runAction<string>(hand.ctx, {
    allowed: those(fundingPermissions, 'envelope.manage'),
    once: null,
    work: async (tx) => {
      const db = tx.withTables<DecisionTables>();
      await db
        .insertInto('funding.bulk_decision')
        .values(row)
        .onConflict((conflict) => conflict.column('key').doNothing())
        .execute();
      const saved = db.selectFrom('funding.bulk_decision').select('id').where('key', '=', row.key);
      return ok((await saved.executeTakeFirstOrThrow()).id);
    },
    // The journal is public: it does not say whether these were awards or refusals.
    events: (id) =>
      id === row.id ? [{ event: 'applications.examined', subject: `funding/bulk-decision/${id}` }] : [],
  });
}
