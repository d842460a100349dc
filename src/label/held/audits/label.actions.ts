import { runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { renewalsOf } from '../../candidature/candidatures/renewal.queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { lifePermissions } from '../../core/permissions.ts';
import { nextActNumber } from '../../examination/decisions/act-number.queries.ts';
import { lastAppealDay } from '../../examination/decisions/appeal-clock.rules.ts';
import { readNotices } from '../../examination/decisions/audit.queries.ts';
import { labelActMail, type MailPlace } from '../../examination/decisions/mail.messages.ts';
import {
  drawRenewalAct,
  type RenewalAct,
  storeRenewalAct,
} from '../../examination/decisions/renewal-act.actions.ts';
import type { KeepAct } from '../../examination/decisions/signing.actions.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { renewalEnd } from '../../model/label-deadlines.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import { type ActFacts, type ActRefusal, actRefusals, type LabelAct } from './label-act.rules.ts';
import { openDeadlineOf } from './queries.ts';
import { actBases } from './renewal.messages.ts';

export type ActOnLabelRefusal = ActRefusal | { readonly code: 'NOT_NOW' };

interface Input {
  readonly slug: string;
  readonly act: LabelAct;
  readonly reasons: string;
  /** The last day that the act gives, YYYY-MM-DD; null to leave it to the edition. */
  readonly until: string | null;
  /** For a renewal: one of the labels of the request's call. Without it, the label held is renewed. */
  readonly granted?: NamedLabel | null;
  readonly place: MailPlace;
}

/**
 * Opens a label's renewal, then renews it or ends it (T21–T23). Every reason for refusing is told at once. What else is decided on a label
 * goes by the decision's page (`decisions/signing.actions.ts`, `decisions/suspension/actions.ts`).
 */
export async function actOnLabel(
  ctx: Ctx,
  viewer: Viewer,
  asked: Input,
  keep: KeepAct,
): Promise<Result<null, ActOnLabelRefusal>> {
  const label = found(await findCandidature(ctx, asked.slug));
  // A refusal gives no days: the registry would count the label as held until then.
  const input = asked.act === 'not_renewed' ? { ...asked, until: null } : asked;
  if (input.act !== 'renewed') return recordAct(ctx, viewer, { label, input, renewal: null });
  const judged = await judge(ctx, viewer, label, input);
  if (!judged.ok) return judged;
  const request = present(judged.value.request, 'a renewal was asked for');
  const until = input.until ?? lastDay(present(judged.value.callEnd, 'a renewal has an end'));
  const renewal = await drawRenewalAct(
    ctx,
    viewer,
    { label, request, until, reasons: input.reasons.trim(), granted: input.granted ?? null },
    keep,
  );
  const done = await recordAct(ctx, viewer, { label, input, renewal });
  // Another act took the number while this one was drawn: it is drawn again with the next.
  if (!done.ok && (await nextActNumber(ctx)) > renewal.drafted.number)
    return actOnLabel(ctx, viewer, asked, keep);
  return done;
}

type Facts = ActFacts & { readonly request: Candidature | null };

async function judge(
  ctx: Ctx,
  viewer: Viewer,
  label: Candidature,
  input: Input,
): Promise<Result<Facts, ActOnLabelRefusal>> {
  const refusals: ActOnLabelRefusal[] = [];
  if (label.standing === 'historical' || !eventsFor(viewer.acting?.role, label.state).includes(input.act))
    refusals.push({ code: 'NOT_NOW' });
  const facts = await factsOf(ctx, label, input);
  refusals.push(...actRefusals(facts));
  return refusals.length > 0 ? refuse(...refusals) : ok(facts);
}

interface Prepared {
  readonly label: Candidature;
  readonly input: Input;
  /** Null for the acts that are notified by their message alone. */
  readonly renewal: RenewalAct | null;
}

function recordAct(
  ctx: Ctx,
  viewer: Viewer,
  { label, input, renewal }: Prepared,
): Promise<Result<null, ActOnLabelRefusal>> {
  const { id } = label;
  const { act, reasons, until } = input;
  const subject = `label/candidature/${id}`;
  const sha256 = Object.fromEntries((renewal?.drafted.files ?? []).map((one) => [one.lang, one.sha256]));
  const taken = renewal ? [{ event: 'decision.taken', subject, data: { sha256 } }] : [];
  return runAction<null, ActOnLabelRefusal>(ctx, {
    allowed: those(lifePermissions, 'label.act'),
    once: null,
    events: () => [...taken, { event: `label.${act}`, subject, data: { until } }],
    work: async (tx) => {
      const { state } = await holdCandidature(tx, id);
      const held = { ...ctx, db: readOnly(tx) };
      const judged = await judge(held, viewer, { ...label, state }, input);
      if (!judged.ok) return judged;
      if (renewal && renewal.requestId !== judged.value.request?.id) return refuse({ code: 'NOT_NOW' });
      const said = reasons.trim() === '' ? '' : ` ${reasons.trim()}`;
      const granted = renewal?.drafted.label;
      const named = (lang: Lang): string =>
        granted ? ` ${labelRequestWords.grantedIs[lang](granted.name[lang])}` : '';
      const basis = {
        fr: `${actBases[act].fr}${named('fr')}${said}`,
        en: `${actBases[act].en}${named('en')}${said}`,
      };
      const end = renewal?.drafted.until ?? until;
      const details = { ...(end !== null && { until: end }), ...(granted && { label: granted }) };
      const step = { candidatureId: id, event: act, basis, details };
      const at = renewal?.drafted.at ?? ctx.now();
      assert((await takeStep(tx, at, viewer, step)).ok, 'the table let this step through');
      if (renewal) await storeRenewalAct(tx, viewer, renewal);
      const appealUntil = act === 'not_renewed' ? lastAppealDay(at) : null;
      await tellTeam(tx, at, label, labelActMail(input.place, basis, end, appealUntil));
      return ok(null);
    },
    constraints: { decision_act_number: { code: 'NOT_NOW' } },
  });
}

async function factsOf(ctx: Ctx, { id }: Candidature, { act, reasons, until }: Input): Promise<Facts> {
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
    request: file,
    periodEnd: period?.due ?? null,
    renewalFiled: file ? ('yes' as const) : ('no' as const),
  };
}
