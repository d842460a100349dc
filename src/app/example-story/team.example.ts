// What the territory's team prepares: its texts, and a request for a letter.
import { findCommitment } from '#evidence/public.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { saveAnswer } from '#label/candidature/dossier/answers/actions.ts';
import { findAnswer } from '#label/candidature/dossier/draft.queries.ts';
import { inviteLetter, remindLetter } from '#label/candidature/letters/invitation.actions.ts';
import { type AskedLine, askedLineOf, askedPromise } from '#label/candidature/letters/line.rules.ts';
import { readModel } from '#label/candidature/letters/model/queries.ts';
import { teamLetters } from '#label/candidature/letters/requests/queries.ts';
import { signLetter } from '#label/candidature/letters/signing.actions.ts';
import { readDossierContent } from '#label/example/dossier.example.ts';
import { examplePlanId } from '#label/example/plan.example.ts';
import { findScopeBySlug } from '#people/public.ts';
import { moveFinding } from '#register/observatory/findings/actions.ts';
import { keptFindings } from '#register/public.ts';
import { leaderTitle } from './messages.ts';
import { translatePlan } from './plan.example.ts';
import { accepted, actingAs, freshKey, required } from './players.example.ts';
import { isStoryBegun } from './progress.queries.ts';
import { applicationId, applicationSlug, beginningSubject, partnersKey, supporterName } from './rules.ts';

/** From then on, pages have the story's bar. */
export async function beginStory(visit: Visit): Promise<void> {
  if (await isStoryBegun(visit.ctx)) return;
  const { ctx } = await actingAs(visit, 'territory-lead');
  await record(ctx, { event: 'example.loaded', subject: beginningSubject }, async () => ok(null));
}

/** The first page takes three findings, so the visitor's goes before the third. */
async function raiseOwnFinding(visit: Visit): Promise<void> {
  const lead = await actingAs(visit, 'territory-lead');
  const territory = required(await findScopeBySlug(lead.ctx, 'territory', 'digital-grenoble'), 'NOT_FOUND');
  const ctx = { ...lead.ctx, territory };
  const [third, own] = (await keptFindings(ctx)).slice(2);
  if (own && third?.kind === 'growth') await accepted(moveFinding(ctx, own.key, third.key, freshKey(visit)));
}

export async function prepareTalk(visit: Visit): Promise<null> {
  await raiseOwnFinding(visit);
  await translatePlan(visit);
  return translateAnswers(visit);
}

/** Writes in the visitor's language each answer that is still the example's. */
export async function translateAnswers(visit: Visit): Promise<null> {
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

/** Null in an example that has no plan. */
async function partnersLine({ ctx }: Visit): Promise<AskedLine | null> {
  const commitment = await findCommitment(ctx, examplePlanId(partnersKey));
  return commitment ? askedLineOf(commitment) : null;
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
    line: await partnersLine(visit),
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
  const line = await partnersLine(visit);
  const text = {
    body: model.body[lang],
    promise: line && askedPromise(line),
    publication: 'published',
  } as const;
  const draft = { structureName: supporterName, ...signatory, ...text };
  const signing = { draft, basedOn: 0, lang, isListed: true, once: freshKey(visit) };
  await accepted(signLetter(ctx, linkPath.replace('/lettres/', ''), signing));
}
