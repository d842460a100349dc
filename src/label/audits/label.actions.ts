import { runAction } from '#journal/action.ts';
import { assert, ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { tellTeam } from '../candidatures/notifications.queries.ts';
import { type Candidature, findCandidature } from '../candidatures/queries.ts';
import { renewalsOf } from '../candidatures/renewal.queries.ts';
import { takeStep } from '../candidatures/steps.actions.ts';
import { lifePermissions } from '../core/permissions.ts';
import { lastAppealDay } from '../decisions/appeal-clock.rules.ts';
import { readNotices } from '../decisions/audit.queries.ts';
import { labelActMail, type MailPlace } from '../decisions/mail.messages.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import { renewalEnd } from '../model/label-deadlines.rules.ts';
import type { LifeTables } from '../model/label-life.tables.ts';
import { type ActRefusal, actRefusals, type LabelAct } from './label-act.rules.ts';
import { openDeadlineOf } from './queries.ts';
import { actBases } from './renewal.messages.ts';

export type ActOnLabelRefusal = ActRefusal | { readonly code: 'NOT_NOW' };

interface Input {
  readonly slug: string;
  readonly act: LabelAct;
  readonly reasons: string;
  /** The last day that the act gives, YYYY-MM-DD; null to leave it to the edition. */
  readonly until: string | null;
  readonly place: MailPlace;
}

/**
 * Puts a label back in play, then renews it or ends it (T21–T23). Every reason for refusing is told at once. What else is decided on a label
 * goes by the decision's page (`decisions/signing.actions.ts`, `suspension.actions.ts`).
 */
export async function actOnLabel(
  ctx: Ctx,
  viewer: Viewer,
  input: Input,
): Promise<Result<null, ActOnLabelRefusal>> {
  const label = found(await findCandidature(ctx, input.slug));
  const { id } = label;
  const { act, reasons } = input;
  // A refusal gives no days: the registry would count the label as held until then.
  const until = act === 'not_renewed' ? null : input.until;
  const event = { event: `label.${act}`, subject: `label/candidature/${id}`, data: { until } };
  return runAction<null, ActOnLabelRefusal>(ctx, {
    allowed: those(lifePermissions, 'label.act'),
    once: null,
    events: event,
    work: async (tx) => {
      const { state } = await holdCandidature(tx, id);
      const held = { ...ctx, db: readOnly(tx) };
      const refusals: ActOnLabelRefusal[] = [];
      if (label.standing === 'historical' || !eventsFor(viewer.acting?.role, state).includes(act))
        refusals.push({ code: 'NOT_NOW' });
      const facts = await factsOf(held, label, { ...input, until });
      refusals.push(...actRefusals(facts));
      if (refusals.length > 0) return refuse(...refusals);
      const said = reasons.trim() === '' ? '' : ` ${reasons.trim()}`;
      const basis = { fr: `${actBases[act].fr}${said}`, en: `${actBases[act].en}${said}` };
      const end = until ?? (act === 'renewed' ? facts.callEnd : null);
      const details = end === null ? {} : { until: end };
      const step = { candidatureId: id, event: act, basis, details };
      assert((await takeStep(tx, ctx.now(), viewer, step)).ok, 'the table let this step through');
      const next = await openDeadlineOf(held, id, act === 'renewed' ? 'period_end' : 'renewal_end');
      const appealUntil = act === 'not_renewed' ? lastAppealDay(ctx.now()) : null;
      await tellTeam(tx, ctx.now(), label, labelActMail(input.place, basis, next?.due ?? null, appealUntil));
      return ok(null);
    },
  });
}

async function factsOf(ctx: Ctx, { id }: Candidature, { act, reasons, until }: Input) {
  // What was announced in an earlier period was answered by its renewal.
  const inPlay = (await openDeadlineOf(ctx, id, 'renewal_end'))?.at ?? ctx.now();
  const notices = await readNotices(ctx, id);
  const told = notices.filter((one) => one.kind === 'non_renewal' && one.at >= inPlay);
  const asked = (await renewalsOf(ctx, id)).find((one) => one.filed === 'yes' && !one.spent);
  const file = asked ? await findCandidature(ctx, asked.slug) : null;
  // Ended or not: a label that is put back in play early keeps its days.
  const period = await ctx.db
    .withTables<LifeTables>()
    .selectFrom('label.deadline')
    .select('due')
    .where('candidature_id', '=', id)
    .where('kind', '=', 'period_end')
    .orderBy('ended_at', 'desc')
    .executeTakeFirst();
  return {
    ...{ act, reasons, until, told, today: civilDay(ctx.now()) },
    callEnd: file && renewalEnd(file.call.content.parameters, civilDay(ctx.now())),
    periodEnd: period?.due ?? null,
    renewalFiled: file ? ('yes' as const) : ('no' as const),
  };
}
