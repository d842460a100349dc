// Turns a round of the jury's decision page into the awards and refusals of a selection.
import type { Round, ShortlistMail } from '#jury/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Cents } from '#kit/base/money.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { FormRefusal, WordedRefusal } from '#kit/forms/faults.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { readDocumentOptions } from '../agreements/documents.actions.ts';
import { tell } from '../applications/notify.actions.ts';
import { applicationsById } from '../applications/queries.ts';
import type { Application } from '../model/application.rules.ts';
import { type Bulk, decideLines, formWith, type PreviewLine, previewBulk } from './bulk.actions.ts';
import { rankingWords } from './messages.ts';
import { type BulkFormRefusal, type Line, type RowResult, readLines, rowField } from './rules.ts';

/** A call's applications, by id. */
export type Applications = ReadonlyMap<string, Application>;

function applicationOf(applications: Applications, id: string): Application {
  return present(applications.get(id), 'the page decides the applications of its call');
}

function lineOf(applications: Applications, id: string, cents: Cents | null): Line {
  const application = applicationOf(applications, id);
  return { application, proposalId: application.proposal?.id ?? '', cents: cents ?? 0n };
}

/** Why each application could not be awarded its amount, whatever the manager then types for all of them. */
export async function checkAwards(
  hand: ActionContext,
  applications: Applications,
  rows: readonly (Round['chosen'][number] & { readonly isChosen: boolean })[],
): Promise<readonly PreviewLine[]> {
  const [text, day] = ['–', hand.today];
  const form = formWith({
    act: text,
    reasons: text,
    condition: text,
    dueOn: day,
    finalReportOn: day,
    eligible: 'yes',
  });
  const options = await readDocumentOptions({ db: hand.ctx.db, hand, form }, 'award');
  const bulk = {
    lines: rows.map(({ id, cents }) => lineOf(applications, id, cents)),
    form,
    options: present(options.ok ? options.value : null, 'the standard letter needs no answer'),
  };
  const chosen = new Set(rows.filter((one) => one.isChosen).map((one) => one.id));
  return (await previewBulk(hand, bulk, (line) => chosen.has(line.application.id))).lines;
}

/** The awards, then the refusals. */
export async function bulksOf(
  hand: ActionContext,
  applications: Applications,
  { chosen, refused, advice, sent: { values: form } }: Round<Form>,
): Promise<Result<readonly [Bulk, Bulk], Objection>> {
  const awards = chosen.map(({ id, cents }) => lineOf(applications, id, cents));
  const read = new FormReader<BulkFormRefusal>(form);
  const awarded = awards.map((one) => one.application);
  if (awards.length > 0) readLines(read, form, 'award', awarded, hand.today);
  else if (refused.length > 0) read.text('act');
  const scene = { db: hand.ctx.db, hand };
  const award = await readDocumentOptions({ ...scene, form }, 'award');
  const refusalForm = formWith({ ...form.values, template: form.text('refusalTemplate') });
  const refusal = await readDocumentOptions({ ...scene, form: refusalForm }, 'refusal');
  if (!refusal.ok && refusal.refusals.some((one) => one.field === 'template'))
    read.object('refusalTemplate', 'NOT_OFFERED');
  const typed = read.result(null);
  if (!typed.ok || !award.ok || !refusal.ok)
    return refuse<Objection>(...(typed.ok ? [] : typed.refusals), ...(award.ok ? [] : award.refusals));
  const cited = (reasons: string, { template }: Bulk['options']): string =>
    advice ? `${advice[template.lang]}\n${reasons}` : reasons;
  const ownReasons = refused.map(({ id, reasons }) => [
    rowField('refusal', applicationOf(applications, id)),
    cited(reasons, refusal.value),
  ]);
  return ok([
    {
      lines: awards,
      form: formWith({ ...form.values, reasons: cited(form.text('reasons'), award.value) }),
      options: award.value,
    },
    {
      lines: refused.map(({ id }) => lineOf(applications, id, null)),
      form: formWith({ act: form.text('act'), ...Object.fromEntries(ownReasons) }),
      options: refusal.value,
    },
  ]);
}

/** Each beside its row's choice. */
export function rowFaults(results: readonly RowResult[], lang: Lang): WordedRefusal[] {
  return results.flatMap(({ id, fault }) =>
    fault ? [{ code: 'BLOCKED', field: `choice-${id}`, sentence: fault[lang] }] : [],
  );
}

/** Unlike a selection, a round is decided whole: one blocked row would change who is above the line. */
export async function decideGrants(
  hand: ActionContext,
  applications: Applications,
  round: Round<Form>,
  lang: Lang,
): Promise<Result<null, FormRefusal<string>>> {
  const bulks = await bulksOf(hand, applications, round);
  if (!bulks.ok) return bulks;
  const key = sha256(`${hand.viewer.acting?.id} ranking ${round.sent.key}`);
  return decideLines<null, WordedRefusal>(hand, bulks.value, key, async (tx, results) => {
    const faults = rowFaults(results, lang);
    if (faults.length > 0) return refuse(...faults);
    const news = { hand, to: ['applicant'], subject: 'waitlisted', says: rankingWords.waitlisted } as const;
    await tell(
      tx,
      round.waitlisted.map((id) => ({ ...news, application: applicationOf(applications, id) })),
    );
    return ok({ done: null, events: [] });
  });
}

export async function mailShortlisted(
  tx: Tx,
  context: ActionContext,
  { applicationIds, says, text, keyOf }: ShortlistMail,
): Promise<void> {
  const applications = await applicationsById({ db: readOnly(tx) }, applicationIds);
  const news = { hand: context, to: ['applicant'], subject: 'shortlisted', says, text } as const;
  await tell(
    tx,
    applications.map((application) => ({ ...news, application, announces: [keyOf(application.id)] })),
  );
}
