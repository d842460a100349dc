import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addMonths, lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { knownCandidature } from '../../candidature/candidatures/access.page.ts';
import { deskFrame } from '../../candidature/candidatures/desk.component.tsx';
import { grantedLabelField } from '../../candidature/candidatures/label-field.component.ts';
import { findLabelRequest } from '../../candidature/candidatures/label-request.queries.ts';
import { toLeads, toTeam } from '../../candidature/candidatures/mailed.component.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { renewalCalls, renewalsOf } from '../../candidature/candidatures/renewal.queries.ts';
import { mayAskRenewal } from '../../candidature/candidatures/renewal.rules.ts';
import { asAuthority } from '../../candidature/candidatures/route-guards.page.ts';
import { lastLabelDay } from '../../candidature/candidatures/shown-state.rules.ts';
import { RulesTable } from '../../candidature/dossier/governance/label-request.component.tsx';
import { mayInstruct } from '../../core/office.permissions.ts';
import { readNotices } from '../../examination/decisions/audit.queries.ts';
import { keepAct } from '../../examination/decisions/document.page.ts';
import { hintWithTerm } from '../../examination/decisions/next-term.messages.ts';
import { type NextTerm, nextTerm } from '../../examination/decisions/next-term.rules.ts';
import { programmeEvents } from '../../model/candidature-steps.rules.ts';
import { renewalEnd } from '../../model/label-deadlines.rules.ts';
import type { LabelRequest, NamedLabel } from '../../model/label-request.rules.ts';
import { actOnLabel } from './label.actions.ts';
import { decidedActs, firstRenewalDay, labelActs } from './label-act.rules.ts';
import { announceNonRenewal } from './notices.actions.ts';
import { Notices } from './notices.component.tsx';
import { openDeadlineOf } from './queries.ts';
import { RenewalList } from './renewal.component.tsx';
import { actNames, labelActRefusals, labelActWords } from './renewal.messages.ts';

/** The time to renew a label that the form suggests, after its last day. */
const usualRenewalMonths = 6;

/** Where the message about each act sends the team. */
const teamPages = { put_back_in_play: '/renouvellement', renewed: '/decision', not_renewed: '' } as const;

const actPath = (slug: string) => `/instruction/${slug}/label`;

interface RenewalTerm extends NextTerm {
  readonly request: LabelRequest;
  readonly labelField: FormField<{ label: NamedLabel | null }>;
}

/** By the call that the submitted request answers; null without one. */
async function renewalTerm(ctx: Ctx, label: Candidature): Promise<RenewalTerm | null> {
  const asked = (await renewalsOf(ctx, label.id)).find((one) => one.filed === 'yes' && !one.spent);
  const request = asked ? await findCandidature(ctx, asked.slug) : null;
  if (!request) return null;
  const term = nextTerm(label.label, civilDay(ctx.now()), (day) =>
    renewalEnd(request.call.content.parameters, day),
  );
  const filed = await findLabelRequest(ctx, request.id);
  const labelField = ask.group({ label: grantedLabelField(request.call.content, filed.chosen) });
  return { ...term, request: filed, labelField };
}

export const decision = declareForm({
  load: async (visit) => {
    const sent = (await visit.form()).text('act');
    const act = found(labelActs.find((one) => one === sent));
    const candidature = await knownCandidature(visit);
    return { act, candidature, term: await renewalTerm(visit.ctx, candidature) };
  },
  form: ({ ctx, lang }, { act, candidature, term }) => {
    const w = inLang(labelActWords, lang);
    const reasons: Question = {
      kind: 'long',
      name: 'reasons',
      label: w.reasons,
      hint: w.reasonsHint,
      maxlength: 5000,
    };
    const renewalHint = term ? hintWithTerm(w.untilPeriod, term, lang) : w.untilPeriod;
    const hint = act === 'put_back_in_play' ? w.untilPlay : renewalHint;
    const proposed = act === 'renewed' ? (term?.proposed ?? null) : null;
    const end = act === 'put_back_in_play' ? lastLabelDay(candidature, civilDay(ctx.now())) : null;
    const labels = act === 'renewed' && term ? term.labelField.parts.questions('', lang) : [];
    return {
      path: actPath(candidature.slug),
      values: {
        until: end ? addMonths(lastDay(end), usualRenewalMonths) : proposed,
        label: term?.request.chosen?.key,
      },
      hidden: { act },
      questions:
        act === 'not_renewed'
          ? [reasons]
          : [...labels, reasons, { kind: 'day', name: 'until', label: w.until, hint }],
      button: { label: actNames[act][lang], kind: act === 'not_renewed' ? 'secondary' : undefined },
    };
  },
  mails: toTeam,
  act: async (visit, { act, candidature: { slug, title }, term }, { form }) => {
    const posted = { form, lang: visit.lang, today: civilDay(visit.ctx.now()) };
    const chosen = term && (await readValues(term.labelField, posted));
    if (chosen && !chosen.ok) return chosen;
    const granted = chosen?.value.label;
    const { publicUrl } = visit.site;
    const path = `/candidatures/${slug}${teamPages[act]}`;
    const link = { fr: `${publicUrl}${path}`, en: `${publicUrl}/en${path}` };
    const until = form.text('until') || null;
    const input = { slug, act, reasons: form.text('reasons'), until, granted, place: { title, link } };
    const author = act === 'put_back_in_play' ? visit : asAuthority(visit);
    const done = await actOnLabel(author.ctx, author.viewer, input, keepAct(author));
    return done.ok
      ? done
      : refuse(...done.refusals.map((one) => ('until' in one ? { ...one, day: one.until } : one)));
  },
  refusals: labelActRefusals,
  faultFields: {
    REASONS_REQUIRED: 'reasons',
    UNTIL_REQUIRED: 'until',
    UNTIL_INVALID: 'until',
    UNTIL_PAST: 'until',
    UNTIL_IN_PERIOD: 'until',
  },
  back: (_, { candidature }) => `/candidatures/${candidature.slug}`,
});

/** Tells the territory why the State thinks of not renewing. */
export const announcement = declareForm({
  load: ({ params }) => params['slug'] ?? '',
  form: ({ lang }, slug) => {
    const w = inLang(labelActWords, lang);
    return {
      path: `${actPath(slug)}/annonce`,
      intro: w.announceHint,
      questions: [{ kind: 'long', name: 'notice', label: w.announceReasons, lines: 5, maxlength: 5000 }],
      button: { label: w.sendNotice, kind: 'secondary' },
    };
  },
  mails: toLeads,
  act: ({ ctx, viewer, site }, slug, sent) => {
    const link = `${site.publicUrl}/candidatures/${slug}/dossier/observations`;
    return announceNonRenewal(ctx, viewer, { slug, reasons: sent.form.text('notice'), link, sent });
  },
  refusals: labelActRefusals,
  faultFields: { REASONS_REQUIRED: 'notice' },
  back: (_, slug) => actPath(slug),
});

/** GET /instruction/:slug/label: the decisions that the viewer may take on this label today. */
export async function showLabelActs(visit: Visit): Promise<Response> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(labelActWords, lang);
  const candidature = await knownCandidature(visit);
  const { id, slug, state } = candidature;
  const possible = candidature.standing === 'historical' ? [] : programmeEvents(viewer, state);
  const end = state === 'confirmed' ? ((await openDeadlineOf(ctx, id, 'period_end'))?.due ?? null) : null;
  const isEarly = end !== null && civilDay(ctx.now()) < firstRenewalDay(end);
  const acts = isEarly ? [] : labelActs.filter((one) => possible.includes(one));
  const elsewhere = decidedActs.some((one) => possible.includes(one));
  const notices = await readNotices(ctx, id);
  const renewals = (await renewalsOf(ctx, id)).filter((one) => one.filed === 'yes' && !one.spent);
  const lacksCall = renewals.length === 0 && (await renewalCalls(ctx, candidature)).length === 0;
  const term = acts.includes('renewed') ? await renewalTerm(ctx, candidature) : null;
  const announces = acts.includes('not_renewed');
  return page(visit, {
    ...(await deskFrame(visit, candidature, 'label')),
    body: (
      <>
        {acts.length > 0 && <p>{w.lead}</p>}
        {end !== null && <RenewalNotice {...{ visit, end, lacksCall }} />}
        {elsewhere && (
          <Notice kind="info">
            <p>
              {w.elsewhere} <a href={visit.href(`/decisions/${slug}`)}>{w.decisionPage}</a>.
            </p>
          </Notice>
        )}
        {acts.length === 0 && !elsewhere && end === null && <EmptyState title={w.none} text={w.noneHint} />}
        {acts.map((act) => (
          <section key={act} class="panel" aria-labelledby={`acte-${act}`}>
            <h2 id={`acte-${act}`}>{actNames[act][lang]}</h2>
            {act === 'renewed' && term && <RulesTable lang={lang} request={term.request} />}
            <decision.Form visit={visit} thing={{ act, candidature, term }} />
          </section>
        ))}
        {announces && (
          <section class="panel" aria-labelledby="annonce">
            <h2 id="annonce">{w.announce}</h2>
            <announcement.Form visit={visit} thing={slug} />
          </section>
        )}
        {mayAskRenewal(candidature) && <RenewalList visit={visit} renewals={renewals} />}
        {notices.length > 0 && (
          <section aria-labelledby="dit">
            <h2 id="dit">{w.told}</h2>
            <Notices visit={visit} notices={notices} today={civilDay(ctx.now())} />
          </section>
        )}
      </>
    ),
  });
}

type RenewalNoticeProps = { readonly visit: Visit; readonly end: string; readonly lacksCall: boolean };

/** Before the renewal is opened: its dates, and whether the team has a call to answer. */
function RenewalNotice({ visit, end, lacksCall }: RenewalNoticeProps): VNode {
  const { lang } = visit;
  const w = inLang(labelActWords, lang);
  return (
    <>
      <p>
        {w.ends(formatPartialDate(end, lang))} {w.opensFrom(formatPartialDate(firstRenewalDay(end), lang))}
      </p>
      {lacksCall && mayInstruct(visit.viewer) && (
        <Notice kind="warning" text={w.noCall}>
          <p>
            <a class="button" data-kind="secondary" href={visit.href('/appels/brouillons')}>
              {w.prepareCall}
            </a>
          </p>
        </Notice>
      )}
    </>
  );
}
