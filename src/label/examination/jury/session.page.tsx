import type { VNode } from 'preact';
import { addressRefusals, InvitedNotice, invitedQuery, jurorsField, sharedJuryWords } from '#jury/parts.tsx';
import { type Invited, meetingPath, type PastedAddresses } from '#jury/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { toEachAddress, toOne, toThoseTold } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { MailNotice } from '#people/parts.tsx';
import { candidatureConflicts } from '../../candidature/candidatures/membership.queries.ts';
import { stepPathFor } from '../../candidature/candidatures/selection.component.ts';
import { briefingWords } from '../../core/briefing.messages.ts';
import { idIn } from '../../core/id-param.page.ts';
import { stateNames, stateTones } from '../../core/messages.ts';
import { outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import { selectionLinkWords } from '../../core/selection.messages.ts';
import { expertiseNames } from '../../model/expertises.rules.ts';
import { juryResultsWords } from '../scoring/results.messages.ts';
import { recomputeConflicts } from './conflict-refresh.actions.ts';
import { inviteExpert, removeExpert } from './experts.actions.ts';
import { invitePasted } from './invitations.actions.ts';
import { juryRefusals, juryWords } from './messages.ts';
import { reasonForm } from './reason-form.page.ts';
import {
  awaitingSession,
  isSeated,
  type SeatedExpert,
  type SeatState,
  type SessionDesk,
  sessionDesk,
} from './session-detail.queries.ts';
import { briefingPath, meetingKind } from './session-slug.rules.ts';
import { removeDossier } from './sessions.actions.ts';
import { findJury, findSession, type JuryDossier, type JurySession } from './sessions.queries.ts';

/** What a session looks at, then what waits for one. `path`: `/jury/:session`. */
export function SessionDossiers({
  visit,
  path,
  dossiers,
  advised,
  awaiting,
}: {
  visit: Visit;
  path: string;
  dossiers: SessionDesk['dossiers'];
  advised: readonly JuryDossier[];
  awaiting: Awaited<ReturnType<typeof awaitingSession>>;
}) {
  const { lang } = visit;
  const w = inLang(juryWords, lang);
  return (
    <section>
      <h2 id="dossiers">{w.dossiers}</h2>
      {dossiers.length + advised.length === 0 && (
        <div class="empty">
          <h3>{w.noDossier}</h3>
          <p>{w.noDossierHint}</p>
        </div>
      )}
      {dossiers.length > 0 && <DossierTable visit={visit} path={path} dossiers={dossiers} />}
      {advised.length > 0 && <AdvisedDossiers visit={visit} dossiers={advised} />}
      <h3>{w.awaiting}</h3>
      {awaiting.length === 0 ? (
        <p>{w.noneAwaiting}</p>
      ) : (
        <ul class="stack" data-gap="small">
          {awaiting.map((one) => (
            <li key={one.slug} class="row">
              <span>
                {one.title[lang]}, {one.carrier}
              </span>
              <a class="button" data-kind="secondary" href={visit.href(`${path}/dossiers/${one.slug}`)}>
                {w.place}
                <span class="visually-hidden">{w.forOne(one.title[lang])}</span>
              </a>
            </li>
          ))}
        </ul>
      )}
      {awaiting.length > 1 && (
        <p>
          <a
            class="button"
            data-kind="secondary"
            href={visit.href(
              `${stepPathFor(
                'presentation',
                awaiting.map((one) => one.slug),
              )}&seance=${visit.params['session']}`,
            )}
          >
            {selectionLinkWords.placeAll[lang]}
          </a>
        </p>
      )}
    </section>
  );
}

function AdvisedDossiers({ visit, dossiers }: { visit: Visit; dossiers: readonly JuryDossier[] }): VNode {
  return (
    <>
      <h3>{juryWords.advised[visit.lang]}</h3>
      <ul>
        {dossiers.map(({ slug, title }) => (
          <li key={slug}>
            <a href={visit.href(`/candidatures/${slug}`)}>{title[visit.lang]}</a>
          </li>
        ))}
      </ul>
    </>
  );
}

function DossierTable({
  visit,
  path,
  dossiers,
}: {
  visit: Visit;
  path: string;
  dossiers: SessionDesk['dossiers'];
}) {
  const { lang } = visit;
  const w = inLang(juryWords, lang);
  return (
    <DataTable
      caption={w.dossiers}
      hideCaption
      rows={dossiers}
      columns={[
        {
          head: w.dossier,
          cell: (one) => <a href={visit.href(`/candidatures/${one.slug}`)}>{one.title[lang]}</a>,
        },
        {
          head: w.state,
          cell: (one) => (
            <span class="badge" data-tone={stateTones[one.state]}>
              {stateNames[one.state][lang].replace(/^./, (first) => first.toUpperCase())}
            </span>
          ),
        },
        { head: w.needs, cell: (one) => expertiseNames(one.needs, lang) || w.noNeeds },
        { head: w.expertsOn, cell: (one) => one.experts },
        { head: w.apartFrom, cell: (one) => one.conflicts },
        {
          head: w.act,
          text: true,
          cell: (one) => (
            <div class="row">
              <a class="button" data-kind="quiet" href={visit.href(`${path}/dossiers/${one.slug}`)}>
                {w.correct}
                <span class="visually-hidden">{w.forOne(one.title[lang])}</span>
              </a>
              <dossierRemoval.Form
                visit={visit}
                thing={{ path: `${path}/dossiers/${one.slug}/retrait` }}
                about={one.title[lang]}
              />
            </div>
          ),
        },
      ]}
    />
  );
}

const seats = {
  free: { word: 'free', tone: 'blank' },
  invited: { word: 'invited', tone: 'todo' },
  undelivered: { word: 'undelivered', tone: 'error' },
  accepted: { word: 'saidYes', tone: 'success' },
  declined: { word: 'declined', tone: 'warning' },
  removed: { word: 'removed', tone: 'warning' },
} as const satisfies Record<SeatState, unknown>;

/** Every expert beside a session: their conflicts are read before the invitation leaves (JRY-07). `path`: `/jury/:session`. */
export function SessionExperts({
  visit,
  path,
  experts,
}: {
  visit: Visit;
  path: string;
  experts: readonly SeatedExpert[];
}) {
  const w = inLang(juryWords, visit.lang);
  return (
    <section>
      <h2 id="experts">{w.experts}</h2>
      {experts.length === 0 ? (
        <div class="empty">
          <h3>{w.noExpert}</h3>
          <p>{w.noExpertHint}</p>
        </div>
      ) : (
        <DataTable caption={w.experts} hideCaption rows={experts} columns={expertColumns(visit, path)} />
      )}
      <pastedInvitations.Form visit={visit} thing={null} />
    </section>
  );
}

function expertColumns(visit: Visit, path: string): Column<SeatedExpert>[] {
  const { lang } = visit;
  const w = inLang(juryWords, lang);
  return [
    {
      head: w.expert,
      cell: ({ expert }) => (
        <>
          <a href={visit.href(`/jury/experts/${expert.id}`)}>{expert.name ?? '–'}</a>
          <p class="muted">{expert.version === 0 ? w.noProfile : expert.organisation}</p>
        </>
      ),
    },
    { head: w.expertises, cell: ({ expert }) => expertiseNames(expert.expertises, lang) || w.noNeeds },
    {
      head: w.apart,
      text: true,
      cell: ({ apart }) => apart.map((one) => one.title[lang]).join(', ') || w.noConflict,
    },
    { head: w.entrusted, cell: (one) => one.entrusted },
    {
      head: w.state,
      cell: ({ state, since }) => (
        <>
          <span class="badge" data-tone={seats[state].tone}>
            {w[seats[state].word]}
          </span>
          {since && <small class="muted"> {formatDay(since, lang)}</small>}
        </>
      ),
    },
    {
      head: w.act,
      text: true,
      cell: ({ expert: { id, name }, state, apart }) =>
        isSeated(state) ? (
          <expertRemoval.Form
            visit={visit}
            thing={{ path: `${path}/experts/${id}/retrait` }}
            about={name ?? '–'}
          />
        ) : (
          <invitation.Form
            visit={visit}
            thing={{ expert: id, seen: String(apart.length) }}
            about={name ?? '–'}
          />
        ),
    },
  ];
}

export const sessionPath = (visit: Visit) => `/jury/${visit.params['session'] ?? ''}`;

/** The cards above the session's lists. They need its scores, which a later feature reads. */
export type SessionOverview = (visit: Visit, session: JurySession) => Promise<VNode | null>;

export function sessionScreen(overviewOf: SessionOverview): Screen {
  return (visit) => showSession(visit, overviewOf);
}

/** GET /jury/:session: its dossiers, its experts, where conflicts and assignments stand. */
async function showSession(visit: Visit, overviewOf: SessionOverview): Promise<Response> {
  const { lang } = visit;
  const w = inLang(juryWords, lang);
  const session = found(await findSession(visit.ctx, visit.params['session'] ?? ''));
  const desk = await sessionDesk(visit.ctx, session.id);
  const conflicts = await candidatureConflicts(visit.ctx, visit.viewer);
  const awaiting = (await awaitingSession(visit.ctx, session.standing)).filter(
    (one) => !conflicts.has(one.slug),
  );
  const advised = found(await findJury(visit.ctx, 'id', session.id)).dossiers.filter(
    ({ id }) => !desk.dossiers.some((one) => one.candidatureId === id),
  );
  const path = `/jury/${session.slug}`;
  const isAssigned =
    desk.dossiers.length + advised.length > 0 && desk.dossiers.every((one) => one.experts > 0);
  return page(visit, {
    title: session.title[lang],
    crumbs: [{ path: '/jury', label: w.sessions }],
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: session.call.name[lang] },
    stages: sessionStages(visit, session, desk, advised.length),
    actions: [
      {
        path: `${path}/affectation`,
        label: w.toAssignment,
        ...(isAssigned ? { icon: 'people' as const } : { main: true }),
      },
      { path: `${path}/conflits`, label: w.toConflicts },
      { path: `${path}/resultats`, label: juryResultsWords.title[lang], main: isAssigned },
      { path: briefingPath(session.slug, 'office'), label: briefingWords.title[lang] },
      { path: `${path}/seance`, label: w.toSitting },
      {
        path: meetingPath({ kind: meetingKind, slug: session.slug }),
        label: outsideAdviceWords.meeting[lang],
      },
      { path: `${path}/correction`, label: w.editSession },
    ],
    body: (
      <>
        {visit.site.mail === 'none' && <MailNotice visit={visit} />}
        <InvitedNotice
          visit={visit}
          jurors={desk.experts.map(({ expert }) => ({ id: expert.id, label: expert.name ?? '–' }))}
        />
        {await overviewOf(visit, session)}
        <SessionDossiers
          visit={visit}
          path={path}
          dossiers={desk.dossiers}
          advised={advised}
          awaiting={awaiting}
        />
        <SessionExperts visit={visit} path={path} experts={desk.experts} />
      </>
    ),
  });
}

function sessionStages(
  { lang }: Visit,
  { sitsOn }: JurySession,
  desk: SessionDesk,
  advised: number,
): Stage[] {
  const w = inLang(juryWords, lang);
  const asked = desk.experts.filter((one) => one.state !== 'free').length;
  const accepted = desk.experts.filter((one) => one.state === 'accepted').length;
  // Conflicts, assignments and reviews are counted only for dossiers that await an opinion.
  const isOver = advised > 0 && desk.dossiers.length === 0;
  const steps = [
    { label: w.accepted, detail: w.outOf(accepted, asked), isDone: accepted > 0 || desk.assignments > 0 },
    {
      label: w.assignments,
      detail: isOver ? null : `${desk.assignments} · ${w.conflicts(desk.conflicts.length)}`,
      isDone: desk.assignments > 0 && desk.dossiers.every((one) => one.experts > 0),
    },
    {
      label: w.given,
      detail: isOver ? null : w.outOf(desk.given, desk.assignments),
      isDone: desk.given === desk.assignments,
    },
    { label: w.day, detail: sitsOn === null ? w.noDay : formatPartialDate(sitsOn, lang), isDone: false },
  ];
  const current = isOver ? steps.length : steps.findIndex((one) => !one.isDone);
  return steps.map(({ label, detail }, rank) => {
    if (rank === current) return { label, detail, state: 'current' };
    return { label, detail, state: rank < current ? 'done' : 'to-come' };
  });
}

/** Looks for conflicts again, then invites if they are still those that were shown. */
export const invitation = declareForm<{ expert: string; seen: string }, string, unknown>({
  load: async (visit) => {
    const { text } = await visit.form();
    return { expert: text('expert'), seen: text('seen') };
  },
  form: (visit, hidden) => ({
    path: `${sessionPath(visit)}/experts`,
    hidden,
    button: { label: juryWords.invite[visit.lang], kind: 'secondary' },
  }),
  mails: toOne,
  act: async ({ ctx, viewer, params, site }, { expert, seen }) => {
    await recomputeConflicts(ctx);
    const done = await inviteExpert(ctx, viewer, {
      session: params['session'] ?? '',
      expertId: expert,
      seen: Number(seen),
      publicUrl: site.publicUrl,
    });
    // A second click changes nothing.
    return !done.ok && done.refusals.includes('ALREADY_INVITED') ? ok(null) : done;
  },
  refusals: juryRefusals,
  back: (visit) => `${sessionPath(visit)}#experts`,
});

export const pastedInvitations = fieldForm<null, string, Invited, FormField<PastedAddresses>>({
  load: () => null,
  fields: (visit) => jurorsField(visit).named('jurors'),
  form: (visit) => ({
    path: `${sessionPath(visit)}/experts`,
    hidden: { act: 'paste' },
    button: { label: sharedJuryWords.invite[visit.lang], kind: 'secondary' },
  }),
  mails: toEachAddress,
  act: (visit, _nothing, sent) => invitePasted(actionContextOf(visit), visit.params['session'] ?? '', sent),
  refusals: addressRefusals,
  next: (invited, visit) => sessionPath(visit) + invitedQuery(invited),
  back: (visit) => `${sessionPath(visit)}#experts`,
});

export const expertRemoval = reasonForm({
  words: { folded: juryWords.remove, intro: juryWords.removeExpertMeans, button: juryWords.removeNow },
  mails: toThoseTold,
  act: async ({ ctx, params }, reason) => {
    await removeExpert(ctx, {
      session: params['session'] ?? '',
      expertId: idIn(params['id']),
      reason,
    });
    return ok(null);
  },
  back: (visit) => `${sessionPath(visit)}#experts`,
});

export const dossierRemoval = reasonForm({
  words: { folded: juryWords.remove, intro: juryWords.removeDossierMeans, button: juryWords.removeNow },
  act: ({ ctx, params }, reason) =>
    removeDossier(ctx, {
      session: params['session'] ?? '',
      candidature: params['slug'] ?? '',
      reason,
    }),
  back: (visit) => `${sessionPath(visit)}#dossiers`,
});
