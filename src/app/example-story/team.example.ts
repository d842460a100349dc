// What the territory's team prepares: its findings, its answers, a request for a letter, and what follows the label.
import { commitmentsOf } from '#evidence/public.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { saveAnswer } from '#label/candidature/dossier/answers/actions.ts';
import { findAnswer } from '#label/candidature/dossier/draft.queries.ts';
import { inviteLetter, remindLetter } from '#label/candidature/letters/invitation.actions.ts';
import { readModel } from '#label/candidature/letters/model/queries.ts';
import { teamLetters } from '#label/candidature/letters/requests/queries.ts';
import { signLetter } from '#label/candidature/letters/signing.actions.ts';
import { savePlace, savePost, type TeamEdit } from '#label/candidature/plan/team/actions.ts';
import { readBuilding } from '#label/candidature/plan/team/building.queries.ts';
import { readLocalTeam } from '#label/candidature/plan/team/queries.ts';
import { readDossierContent } from '#label/example/dossier.example.ts';
import { publishEngagements } from '#label/held/follow-up/actions.ts';
import { findScopeBySlug } from '#people/public.ts';
import { moveFinding, removeFinding } from '#register/observatory/findings/actions.ts';
import { keptFindings } from '#register/public.ts';
import { leaderTitle } from './messages.ts';
import { accepted, actingAs, freshKey, required } from './players.example.ts';
import { isStoryBegun } from './progress.queries.ts';
import {
  applicationId,
  applicationSlug,
  applicationSubject,
  buildingSlug,
  suggestedLeader,
  supporterName,
  weakestFinding,
} from './rules.ts';

/** Makes room on the territory's page for the finding that the visitor keeps. */
export async function beginStory(visit: Visit): Promise<void> {
  if (await isStoryBegun(visit.ctx)) return;
  await accepted(removeFinding(await inTerritory(visit), weakestFinding, freshKey(visit)));
}

async function inTerritory(visit: Visit): Promise<Ctx> {
  const { ctx } = await actingAs(visit, 'territory-lead');
  return {
    ...ctx,
    territory: required(await findScopeBySlug(ctx, 'territory', 'digital-grenoble'), 'NOT_FOUND'),
  };
}

/** The first page takes three findings, so the visitor's goes before the chain. */
export async function prepareDossier(visit: Visit): Promise<null> {
  const ctx = await inTerritory(visit);
  const [third, own] = (await keptFindings(ctx)).slice(2);
  if (own && third?.key === 'chain') await accepted(moveFinding(ctx, own.key, third.key, freshKey(visit)));
  return translateAnswers(visit);
}

/** Writes in the visitor's language each answer that is still the example's. */
async function translateAnswers(visit: Visit): Promise<null> {
  const { ctx, viewer } = await actingAs(visit, 'territory-lead');
  const { answers } = await readDossierContent();
  for (const [question, said] of Object.entries(answers)) {
    const saved = await findAnswer(ctx, applicationId, question);
    if (saved?.text !== said[visit.lang === 'fr' ? 'en' : 'fr']) continue;
    const { blankReason, readiness, version } = saved;
    const answer = { question, text: said[visit.lang], syntax: 2, blankReason, readiness, version } as const;
    await accepted(saveAnswer(ctx, viewer, { slug: applicationSlug, ...answer }));
  }
  return null;
}

/** Answers the supporter's personal link. Its secret is not stored, so a later click sends a reminder with a new one. */
export async function requestLetter(visit: Visit): Promise<string> {
  const { ctx, viewer } = await actingAs(visit, 'territory-lead');
  const request = { slug: applicationSlug, publicUrl: visit.site.publicUrl, once: freshKey(visit) };
  const earlier = (await teamLetters(ctx, applicationId)).find(
    ({ structureName, state }) => structureName === supporterName && !['declined', 'revoked'].includes(state),
  );
  const supporter = {
    structure: supporterName,
    actor: 'nivosphere-fictive',
    email: 'direction@nivosphere.invalid',
    lang: visit.lang,
  };
  const { secret } = earlier
    ? await accepted(remindLetter(ctx, viewer, { ...request, invitationId: earlier.invitationId }))
    : await accepted(inviteLetter(ctx, viewer, { ...request, ...supporter }));
  return `/lettres/${secret}`;
}

/** The journal's author is the personal link, as when its holder signs. */
export async function signAsSupporter(visit: Visit, linkPath: string): Promise<void> {
  const { ctx, lang } = visit;
  const model = await readModel(ctx, required(await findCandidature(ctx, applicationSlug), 'NOT_FOUND'));
  const signatory = { signatoryName: 'Maëlle Exemple (fictive)', capacity: leaderTitle[lang] };
  const text = { body: model.body[lang], promise: null, publication: 'published' } as const;
  const draft = { structureName: supporterName, ...signatory, ...text };
  const signing = { draft, basedOn: 0, lang, isListed: true, once: freshKey(visit) };
  await accepted(signLetter(ctx, linkPath.replace('/lettres/', ''), signing));
}

/** Publishes the pledges, and gives the local team's page its leader and its building. */
export async function setUpLocalTeam(visit: Visit): Promise<void> {
  const { ctx, viewer } = await actingAs(visit, 'territory-lead');
  const pledges = await commitmentsOf(ctx, applicationSubject);
  if (pledges.length > 0 && pledges.every(({ publishedAt }) => publishedAt === null))
    await accepted(publishEngagements(ctx, viewer, { slug: applicationSlug, once: freshKey(visit) }));
  const team = await readLocalTeam(ctx, applicationId);
  const edit = (): TeamEdit => ({ candidatureId: applicationId, once: freshKey(visit) });
  if (team.building === null) {
    const { organisationId } = required(await findCandidature(ctx, applicationSlug), 'NOT_FOUND');
    const name = (await readBuilding(ctx, organisationId, buildingSlug))?.actor.name;
    const named = name ? { name, squareMetres: null, opening: null, provider: null, picture: null } : null;
    await accepted(savePlace(ctx, edit(), { place: team.place ?? named, building: buildingSlug }));
  }
  if (team.posts.some((post) => post.isLeader)) return;
  const answer = await findAnswer(ctx, applicationId, 'directeur');
  const leader = {
    id: newId(ctx.now()),
    title: leaderTitle[visit.lang],
    line: '',
    isFilled: true,
    since: civilDay(ctx.now()),
    // A name is never guessed from a free text.
    name: answer?.text.includes(suggestedLeader) ? `${suggestedLeader} (fictive)` : null,
    portrait: null,
    isLeader: true,
    source: null,
  };
  await accepted(savePost(ctx, edit(), leader, leader.name !== null));
}
