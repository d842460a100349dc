import { piecesOf } from '#evidence/public.ts';
import type { ZipEntry } from '#kit/files/zip-stream.ts';
import { jsonText } from '#kit/http/answers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { campaignFiles } from '../candidature/campaign/download.page.ts';
import { eyesOf } from '../candidature/candidatures/access.page.ts';
import { findDeposit, listDeposits } from '../candidature/candidatures/deposits.queries.ts';
import { decisionSubject, externalCall } from '../candidature/candidatures/external.queries.ts';
import { listCandidatures } from '../candidature/candidatures/queries.ts';
import { readDraft } from '../candidature/dossier/draft.queries.ts';
import { readAssets } from '../candidature/dossier/embeds/queries.ts';
import { readNews } from '../candidature/plan/news.queries.ts';
import { readPlan } from '../candidature/plan/queries.ts';
import { readLocalTeam } from '../candidature/plan/team/queries.ts';
import { planPictures } from '../candidature/plan/team/rules.ts';
import { actSubject } from '../examination/decisions/decision.rules.ts';
import { readDecisions } from '../examination/decisions/queries.ts';
import { listMeetings, readFollowUp } from '../held/follow-up/queries.ts';
import { filesOf, filesOfAssets } from '../model/rich-answer.rules.ts';
import { pictureName } from '../model/rich-answer-text.rules.ts';

/** The documents, the draft, the submitted versions and the signed decisions of the territory's own applications. */
export async function* applicationFiles({ ctx, viewer }: Visit): AsyncGenerator<ZipEntry> {
  for (const candidature of await listCandidatures(ctx, eyesOf(viewer))) {
    const { id, slug, organisationId, isExternal, call } = candidature;
    if (organisationId !== ctx.territory?.id) continue;
    const pieces = [
      ...(await piecesOf(ctx, `label/candidature/${id}`)),
      ...(await piecesOf(ctx, `label/follow-up/${id}`)),
      ...(await piecesOf(ctx, decisionSubject(id))),
    ];
    for (const decision of await readDecisions(ctx, [id]))
      if (decision.act !== null) pieces.push(...(await piecesOf(ctx, actSubject(decision.id))));
    for (const [rank, { filename, sha256 }] of pieces.filter((one) => one.withdrawal === null).entries())
      yield { path: ['candidatures', slug, `${rank + 1}-${filename}`], content: await ctx.files.get(sha256) };
    const draft = jsonText(await readDraft(ctx, id));
    yield { path: ['candidatures', slug, 'brouillon.json'], content: draft };
    yield { path: ['candidatures', slug, 'plan.json'], content: jsonText(await readPlan(ctx, id)) };
    const news = await readNews(ctx, id);
    if (news.length > 0) yield { path: ['candidatures', slug, 'nouvelles.json'], content: jsonText(news) };
    const team = await readLocalTeam(ctx, id);
    const leader = team.posts.find((post) => post.isLeader);
    const followUp = {
      commitments: await readFollowUp(ctx, id, isExternal),
      meetings: await listMeetings(ctx, id),
      mission: {
        leaderName: leader?.name ?? null,
        leaderTitle: leader?.title ?? null,
        leaderSince: leader?.since ?? null,
        source: leader?.source ?? null,
        ...team,
      },
    };
    yield { path: ['candidatures', slug, 'suivi.json'], content: jsonText(followUp) };
    if (isExternal) {
      const content = JSON.stringify({ call, ...(await externalCall(ctx, id)) }, null, 2);
      yield { path: ['candidatures', slug, 'appel-externe.json'], content };
    }
    yield* campaignFiles(ctx, candidature);
    const pictures = [...filesOfAssets(await readAssets(ctx, id)), ...planPictures(team)];
    for (const { number } of await listDeposits(ctx, id)) {
      const stored = (await findDeposit(ctx, id, number))?.storedContent;
      if (stored) pictures.push(...filesOf(stored));
      const content = JSON.stringify(stored, null, 2);
      yield { path: ['candidatures', slug, `depot-${number}.json`], content };
    }
    for (const [name, hash] of new Map(pictures.map((one) => [pictureName(one), one.sha256])))
      yield { path: ['candidatures', slug, name], content: await ctx.files.get(hash) };
  }
}
