import { CorrectionLink, Corrections, MarksKey } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { eyesOf, knownCandidature } from '../../candidature/candidatures/access.page.ts';
import { candidatureHistory } from '../../candidature/candidatures/history.queries.ts';
import { dossierFrame, publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { type Candidature, listCandidatures } from '../../candidature/candidatures/queries.ts';
import { standingOn, withValidity } from '../../candidature/candidatures/shown-state.rules.ts';
import { StandingNotice, StateBadge } from '../../candidature/candidatures/status.component.tsx';
import { commitmentsPath } from '../../candidature/commitments/forms.page.ts';
import { pledgeNotice } from '../../candidature/letters/pledge.component.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { pastWords } from '../../core/past.messages.ts';
import {
  followedCandidature,
  labelPermissions,
  mayFollowUp,
  supportPermissions,
} from '../../core/permissions.ts';
import { commitmentStandings } from '../../model/commitment-standing.rules.ts';
import { isMember } from '../../model/label-on.rules.ts';
import { noteMeeting } from './actions.ts';
import { FollowedCard, StandingOf, shownStanding } from './commitment.component.tsx';
import { newMeetingFields } from './fields.component.ts';
import { isFollowed, type Meeting, meetingOverdue } from './follow-up-form.rules.ts';
import { engagementWords, followUpRefusals, followUpWords } from './messages.ts';
import { missionParts } from './mission/sections.component.tsx';
import { officeFindings } from './own-site.queries.ts';
import { type Followed, followUpWithResolutions, listMeetings } from './queries.ts';
import { otherReported } from './reported.component.tsx';
import { reportedFigures } from './reported-figures.component.tsx';
import { sharingSection } from './sharing.page.tsx';

/** The meetings of a label: when, who by role, what was said. */
export function Meetings({
  visit,
  meetings,
  mayEdit = false,
}: {
  visit: Visit;
  mayEdit?: boolean;
  meetings: readonly (Meeting & { readonly id: string })[];
}) {
  const { lang } = visit;
  const w = inLang(followUpWords, lang);
  return (
    <ol class="timeline" data-wide="yes">
      {meetings.map((one) => (
        <li key={one.id} class="moment" data-certainty="exact">
          <p class="moment-date">
            <time datetime={one.heldOn}>{formatPartialDate(one.heldOn, lang)}</time>
          </p>
          <div class="prose" lang="fr">
            <TypedText text={one.said} />
          </div>
          <p class="moment-note">
            {w.presentAt} <span lang="fr">{one.present}</span>
          </p>
          {mayEdit && (
            <p>
              <CorrectionLink
                visit={visit}
                path={`/candidatures/${visit.params['slug']}/suivi/reunions/${one.id}`}
                about={formatPartialDate(one.heldOn, lang)}
              />
            </p>
          )}
        </li>
      ))}
    </ol>
  );
}

export const followUpPath = (slug: string) => `/candidatures/${slug}/suivi`;

export const newMeeting = fieldForm({
  load: async ({ ctx, viewer, params: { slug = '' } }) => {
    await followedCandidature(ctx, viewer, slug);
    return slug;
  },
  fields: newMeetingFields,
  form: ({ lang }, slug) => ({ path: followUpPath(slug), button: followUpWords.saveMeeting[lang] }),
  act: ({ ctx, viewer }, slug, { values: meeting, once }) =>
    noteMeeting(ctx, viewer, { slug, meeting, once }),
  refusals: followUpRefusals,
  back: (_, slug) => followUpPath(slug),
});

/** GET /sujets/label/candidature/:id/suivi, for the pages of lower modules. */
export async function redirectToFollowUp(visit: Visit): Promise<Response> {
  const known = await listCandidatures(visit.ctx, eyesOf(visit.viewer));
  return redirect(visit, followUpPath(found(known.find(({ id }) => id === visit.params['id'])).slug));
}

/** GET /candidatures/:slug/suivi: the mission's leader, what became of each commitment, the building and the meetings. Anybody reads it. */
export async function showFollowUp(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(followUpWords, lang);
  const candidature = await knownCandidature(visit);
  if (candidature.renews && candidature.label.isGrantedRenewal)
    return redirect(visit, followUpPath(candidature.renews));
  if (candidature.isExternal) return showExternalFollowUp(visit, candidature);
  const isTeam = may(visit.viewer, supportPermissions, 'commitment.manage', candidature.organisationId);
  const followed = await followUpWithResolutions(ctx, candidature, isTeam);
  const mission = await missionParts(visit, candidature);
  const meetings = await listMeetings(ctx, candidature.id);
  const labelled = (await candidatureHistory(ctx, candidature.id)).flatMap((one) =>
    one.kind === 'known' && one.step.event === 'labelled' && one.step.at ? [civilDay(one.step.at)] : [],
  );
  const today = civilDay(ctx.now());
  const isHeld = isFollowed(candidature) && isMember(standingOn(candidature, today));
  const meetsMonthly = isHeld && candidature.call.content.parameters.monthlyMeetings === true;
  const overdue = meetsMonthly
    ? meetingOverdue([...labelled, ...meetings.map((one) => one.heldOn)], today)
    : null;
  const mayEdit = mayFollowUp(visit.viewer, candidature.organisationId);
  const writes = isFollowed(withValidity(candidature, ctx.now())) && mayEdit;
  return page(visit, {
    title: w.title,
    description: w.summary,
    crumbs: publicCrumbs(lang, candidature.slug, candidature.title),
    heading: {
      kicker: candidature.title[lang],
      lead: w.summary,
      state: <StateBadge visit={visit} candidature={candidature} />,
      details: candidature.grantedLabel && (
        <p>{labelRequestWords.grantedIs[lang](candidature.grantedLabel.name[lang])}</p>
      ),
    },
    actions: [...teamActions(visit, candidature), ...officeActions(visit, candidature), ...mission.actions],
    body: (
      <>
        {await pledgeNotice(visit, candidature)}
        <StandingNotice visit={visit} candidature={candidature} />
        {mission.isLeaderNamed && mission.leader}
        <section aria-labelledby="engagements">
          <h2 id="engagements">{w.commitments}</h2>
          <Commitments visit={visit} candidature={candidature} followed={followed} writes={writes} />
        </section>
        {await otherReported(visit, candidature.id, followed)}
        {!mission.isLeaderNamed && mission.leader}
        {mission.building}
        {await reportedFigures(visit, candidature.slug)}
        <section aria-labelledby="reunions">
          <h2 id="reunions">{w.meetings}</h2>
          {meetsMonthly && <p class="muted">{w.meetingsHint}</p>}
          {overdue !== null && (
            <Notice kind="warning" text={w.meetingOverdue(formatPartialDate(overdue, lang))} />
          )}
          {meetings.length === 0 && (
            <p>{candidature.standing === 'historical' ? w.meetingsPast : w.meetingsNone}</p>
          )}
          <Meetings visit={visit} meetings={meetings} mayEdit={mayEdit} />
          <Corrections
            visit={visit}
            corrections={await correctionsOn(ctx, followUpPath(candidature.slug))}
            mayEdit={mayEdit}
          />
          {writes && (
            <section class="stack no-print" aria-labelledby="noter-reunion">
              <h3 id="noter-reunion">{w.addMeeting}</h3>
              <newMeeting.Form visit={visit} thing={candidature.slug} />
            </section>
          )}
        </section>
      </>
    ),
  });
}

function officeActions({ viewer, lang }: Visit, { slug, standing }: Candidature): PageAction[] {
  if (standing !== 'historical' || !may(viewer, officePermissions, 'instruction.keep')) return [];
  return [{ path: `/labels/anterieurs/${slug}`, label: pastWords.addStep[lang] }];
}

function teamActions({ ctx, viewer, lang }: Visit, candidature: Candidature): PageAction[] {
  const { slug, organisationId } = candidature;
  if (
    !isFollowed(withValidity(candidature, ctx.now())) ||
    !may(viewer, labelPermissions, 'candidature.edit', organisationId)
  )
    return [];
  return [
    { path: commitmentsPath(slug), label: followUpWords.addCommitment[lang] },
    { path: `/candidatures/${slug}/engagements`, label: engagementWords.title[lang] },
  ];
}

async function showExternalFollowUp(visit: Visit, candidature: Candidature): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(followUpWords, lang);
  const findings = await officeFindings(ctx, candidature.organisationId, civilDay(ctx.now()));
  const mission = await missionParts(visit, candidature);
  const followed = (await followUpWithResolutions(ctx, candidature, true)).map((one) => ({
    ...one,
    officeFinding: findings.get(one.commitment.id),
  }));
  return page(visit, {
    title: w.title,
    ...dossierFrame(lang, candidature),
    heading: { kicker: candidature.title[lang], lead: w.summary },
    actions: [
      { path: `/candidatures/${candidature.slug}/dossier/engagements`, label: w.addCommitment },
      ...mission.actions,
    ],
    body: (
      <>
        {await pledgeNotice(visit, candidature)}
        {mission.leader}
        <section aria-labelledby="engagements">
          <h2 id="engagements">{w.commitments}</h2>
          <Commitments visit={visit} candidature={candidature} followed={followed} writes={true} />
        </section>
        {mission.building}
        {await sharingSection(visit, candidature)}
      </>
    ),
  });
}

function Commitments({
  visit,
  candidature: { slug, isExternal },
  followed,
  writes,
}: {
  visit: Visit;
  candidature: Candidature;
  followed: readonly Followed[];
  writes: boolean;
}) {
  const w = inLang(followUpWords, visit.lang);
  if (followed.length === 0)
    return (
      <div class="empty">
        {!isExternal && <p>{w.none}</p>}
        <p>{isExternal ? w.noneExternal : w.noneHint}</p>
      </div>
    );
  const isTeamOnly = (one: Followed): boolean => !isExternal && one.commitment.publishedAt === null;
  const counts = (['voted', ...commitmentStandings, 'rejected'] as const)
    .map((standing) => ({
      standing,
      count: followed.filter((one) => shownStanding(one) === standing).length,
    }))
    .filter(({ count }) => count > 0);
  return (
    <>
      <p class="muted">{w.lead}</p>
      <ul class="row">
        {counts.map(({ standing, count }) => (
          <li key={standing}>
            <StandingOf visit={visit} standing={standing} /> {count}
          </li>
        ))}
      </ul>
      <div class="columns">
        {followed.map((one) => (
          <FollowedCard
            key={one.commitment.id}
            visit={visit}
            slug={slug}
            followed={one}
            isTeamOnly={isTeamOnly(one)}
            notePath={writes && !isTeamOnly(one) ? `${followUpPath(slug)}/${one.commitment.id}` : null}
          />
        ))}
      </div>
      {!isExternal && (
        <p class="no-print">
          <a href={visit.href(`/candidatures/${slug}/engagements`)}>{w.document}</a>
        </p>
      )}
      <MarksKey visit={visit} />
    </>
  );
}
