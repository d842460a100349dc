import { inLang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { fileCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { candidatureFor } from '../../core/permissions.ts';
import { Declarations } from './declarations.page.tsx';
import { declarationWords } from './messages.ts';
import { declarationsOf } from './queries.ts';

/** GET /candidatures/:slug/dossier/recusations: whom the team does not want as a judge, and why. */
export async function showChallenges(visit: Visit): Promise<Response> {
  const { slug = '' } = visit.params;
  const w = inLang(declarationWords, visit.lang);
  const own = await candidatureFor(visit.ctx, visit.viewer, 'letter.manage', slug);
  const candidature = found(await findCandidature(visit.ctx, slug));
  return page(visit, {
    title: w.challenge,
    crumbs: fileCrumbs(visit.lang, candidature.slug, candidature.title),
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: candidature.title[visit.lang], lead: w.challengeLead },
    body: (
      <Declarations
        visit={visit}
        under="h2"
        declared={await declarationsOf(visit.ctx, { candidatureId: own.id })}
      />
    ),
  });
}
