// /financements/paiements/selection?act=…: one step, for a selection of the list of awards or of payments.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { type ActPage, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { fieldRefusals } from '#kit/forms/messages.ts';
import { type Objection, worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { awardsList } from '../applications/lists.page.tsx';
import { applicationWords } from '../applications/messages.ts';
import { ownApplications } from '../applications/queries.ts';
import { fundingCrumb, rehearsalNotice } from '../core/layout.component.tsx';
import { LeftOut } from '../core/left-out.component.tsx';
import { toSides } from '../core/mailed.component.ts';
import { actTitles, selectionWords } from '../core/messages.ts';
import type { Application } from '../model/application.rules.ts';
import { awardsPath, inBooks, paymentsPath } from '../model/paths.rules.ts';
import { isInterested, stopIfInterested } from '../model/rights.rules.ts';
import type { ActName } from '../model/selection.rules.ts';
import { accountNeedsAttention } from '../payments/account.component.tsx';
import { type Accounts, readAccounts } from '../payments/account.queries.ts';
import { paymentsList } from '../payments/list.page.tsx';
import { paymentWords } from '../payments/messages.ts';
import type { Plan, SelectionAct } from './act.page.ts';
import { type RowJob, type RowResult, refusing, runRows } from './actions.ts';
import { closeAct, copyAct, remindAct, reopenAct, reportAct } from './award-acts.page.ts';
import { actLeads, amountHeads, pageWords, rowRefusals, selectionRefusals } from './messages.ts';
import { approveAct, confirmAct, prepareAct } from './payment-acts.page.ts';
import { rowsQuestion } from './rows.component.tsx';
import {
  decodeLines,
  encodeLines,
  type Line,
  lineField,
  lineVersion,
  type SeenLine,
  selectionMax,
} from './rules.ts';

const acts: Readonly<Record<ActName, SelectionAct>> = {
  convention: copyAct,
  rapport: reportAct,
  cloture: closeAct,
  relance: remindAct,
  reouverture: reopenAct,
  ordre: prepareAct,
  approbation: approveAct,
  confirmation: confirmAct,
};

interface Selection {
  readonly name: ActName;
  /** The rows that the form carried, with the versions that its author saw. */
  readonly posted: readonly SeenLine[];
  readonly ready: readonly (SeenLine & Plan)[];
  readonly leftOut: readonly RowResult[];
  readonly accounts: Accounts;
}

/** The keys of the rows that a request saved. The page that names the other rows no longer shows them. */
const savedBy = new WeakMap<Request, ReadonlySet<string>>();

/** The list's filters choose the rows once. The form then carries them, so no row is added unseen. */
async function askedRows(
  request: Visit,
): Promise<{ name: ActName; lines: readonly Line[]; posted: SeenLine[] }> {
  const form = request.request.method === 'POST' ? await request.form() : null;
  const visit = form ? request : await withSelection(request);
  const asked = form ? form.text('act') : (visit.url.searchParams.get('act') ?? 'ordre');
  const name = found(Object.hasOwn(acts, asked) ? (asked as ActName) : null);
  if (form) {
    const saved = savedBy.get(request.request);
    const all = decodeLines(form.text('lines'), await ownApplications(actionContextOf(visit)));
    const posted = all.filter((one) => !saved?.has(one.key));
    return { name, lines: posted, posted };
  }
  const lines =
    acts[name].list === 'awards'
      ? (await selectedRows(visit, await awardsList(visit))).map((award) => ({ key: award.id, award }))
      : (await selectedRows(visit, await paymentsList(visit))).map(({ id, award }) => ({ key: id, award }));
  return { name, lines, posted: [] };
}

async function loadSelection(visit: Visit): Promise<Selection> {
  const hand = actionContextOf(visit);
  const { name, lines, posted } = await askedRows(visit);
  const act = acts[name];
  const allowed = lines.filter((one) => act.may(hand, one.award));
  if (lines[0] && allowed.length === 0 && !savedBy.has(visit.request)) {
    stopIfInterested(hand, lines[0].award);
    throw new Stop('FORBIDDEN');
  }
  const accounts = await readAccounts(
    visit,
    allowed.map((one) => one.award),
  );
  const plan = await act.planner(visit, allowed, accounts);
  const ready: Selection['ready'][number][] = [];
  const leftOut: RowResult[] = [];
  for (const line of lines) {
    const planned = act.may(hand, line.award) ? plan(line) : refuse({ field: null, code: 'NOT_YOURS' });
    if (!planned.ok) leftOut.push({ line, refusals: planned.refusals });
    else if (ready.length === selectionMax)
      leftOut.push({ line, refusals: [{ field: null, code: 'TOO_MANY', text: `${selectionMax}` }] });
    else {
      const { cents, seen } = planned.value;
      const version = lineVersion([cents, ...Object.values(seen), line.award.accounts.at(-1)?.id]);
      ready.push({ ...line, ...planned.value, version });
    }
  }
  return { name, posted, ready, leftOut, accounts };
}

const sentences: Readonly<Record<string, Said>> = { ...fieldRefusals, ...rowRefusals };

function reasonOf(hand: ActionContext, { line, refusals }: RowResult, lang: Lang): string {
  if (isInterested(hand, line.award)) return conflictOfInterest(line.award.organisationName)[lang];
  const texts = refusals.map((one) => worded(sentences[one.code] ?? rowRefusals.NOT_NOW, one, lang));
  return [...new Set(texts)].join(' ');
}

function listPath({ name, ready, leftOut }: Selection): string {
  const award: Application | undefined = ready[0]?.award ?? leftOut[0]?.line.award;
  if (acts[name].list === 'awards') return awardsPath;
  return award ? inBooks(paymentsPath, award.call.envelope.standing) : paymentsPath;
}

function selectionPage(visit: Visit, selection: Selection): ActPage {
  const { lang } = visit;
  const hand = actionContextOf(visit);
  const { name, ready, leftOut, accounts } = selection;
  const { questions = [], values } = acts[name].asks?.(visit) ?? {};
  const list = acts[name].list === 'awards' ? applicationWords.awards : paymentWords.payments;
  const nothing = (leftOut.length === 0 ? listWords.noneSelected : selectionWords.noneApplies)[lang];
  const byAttention = Map.groupBy(
    ready,
    (one) =>
      Boolean(one.attestation || one.warnings?.length) ||
      (amountHeads[name] !== null && accountNeedsAttention({ ...one, accounts })),
  );
  const [marked = [], ticked = []] = [byAttention.get(true), byAttention.get(false)];
  const isPractice =
    ready.length > 0 && ready.every((one) => one.award.call.envelope.standing === 'rehearsal');
  return {
    title: actTitles[name][lang],
    lead: actLeads[name][lang],
    crumbs: [fundingCrumb(lang), { path: listPath(selection), label: list[lang] }],
    notice: rehearsalNotice(isPractice ? 'rehearsal' : undefined, lang),
    before: (
      <>
        {name !== 'ordre' && name !== 'approbation' && <MissingMail visit={visit} />}
        <LeftOut
          visit={visit}
          rows={leftOut.map((one) => ({ award: one.line.award, reason: reasonOf(hand, one, lang) }))}
        />
      </>
    ),
    closed: ready.length === 0 ? nothing : null,
    hidden: { act: name, lines: encodeLines(ready) },
    values: { ...values, ...Object.fromEntries(ticked.map((one) => [lineField('row', one), 'yes'])) },
    questions: [
      rowsQuestion({ visit, rows: [...marked, ...ticked], accounts, amountHead: amountHeads[name]?.[lang] }),
      ...questions,
    ],
    button: { label: actTitles[name][lang], blocked: ready.length === 0 ? nothing : undefined },
    data: { width: 'full' },
  };
}

type Refusal = FormRefusal<keyof typeof selectionRefusals | FieldRefusal>;

function namedRefusal(visit: Visit, result: RowResult): Refusal {
  const { title, beneficiary } = result.line.award;
  const reason = reasonOf(actionContextOf(visit), result, visit.lang);
  return {
    code: 'ROW_CHANGED',
    sentence: pageWords.named[visit.lang](`${title} (${beneficiary})`, reason),
  };
}

/** Saves the ticked rows that are still as the page showed them, and names the others. */
async function saveSelection(
  visit: Visit,
  selection: Selection,
  sent: Sent,
): Promise<Result<number, Refusal>> {
  const hand = actionContextOf(visit);
  const act = acts[selection.name];
  const read = new FormReader(sent.form);
  const plans = new Map(selection.ready.map((one) => [one.key, one]));
  const obstacles = new Map(selection.leftOut.map((one) => [one.line.key, one.refusals[0]]));
  const jobs: RowJob[] = [];
  const stale: RowResult[] = [];
  for (const line of selection.posted) {
    const own = (name: string): string => lineField(name, line);
    const plan = plans.get(line.key);
    // A reason without its tick would be lost in silence.
    if (!read.has(own('row')) && plan?.attestation && read.has(own('reason')))
      read.object(own('row'), 'REQUIRED');
    if (!read.has(own('row')) || !act.may(hand, line.award)) continue;
    if (plan?.version === line.version)
      jobs.push({
        line,
        action: plan.action,
        fields: { ...plan.seen, ...act.fields?.(read, own, plan, hand) },
      });
    else {
      const refusal: Objection = obstacles.get(line.key) ?? { field: null, code: 'CHANGED_MEANWHILE' };
      stale.push({ line, refusals: [refusal] });
      jobs.push({ line, action: refusing(line, refusal), fields: {} });
    }
  }
  const typed = read.result(jobs);
  if (!typed.ok) return refuse<Refusal>(...typed.refusals, ...stale.map((one) => namedRefusal(visit, one)));
  if (jobs.length === 0) return refuse({ field: null, code: 'NONE_TICKED' });
  const results = await runRows(hand, jobs, sent);
  const failed = results.filter((one) => one.refusals.length > 0);
  const saved = results.filter((one) => one.refusals.length === 0).map((one) => one.line.key);
  if (failed.length === 0) return ok(saved.length);
  savedBy.set(visit.request, new Set(saved));
  const count = {
    code: 'OTHERS_CHANGED',
    sentence: pageWords.partlySaved[visit.lang](saved.length, failed.length),
  };
  return refuse<Refusal>(count, ...failed.map((one) => namedRefusal(visit, one)));
}

export const selectionScreens = actScreens({
  refusals: selectionRefusals,
  reloads: true,
  load: loadSelection,
  page: selectionPage,
  mails: (visit, { name, ready }) =>
    ['ordre', 'approbation'].includes(name)
      ? null
      : toSides(
          visit,
          'applicant',
          ready.map((one) => one.award),
        ),
  act: saveSelection,
  next: (_count, _visit, selection) => {
    const path = listPath(selection);
    return `${path}${path.includes('?') ? '&' : '?'}fait=${selection.name}`;
  },
});
