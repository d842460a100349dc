import { pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { knownCandidature } from '../../candidature/candidatures/access.page.ts';
import { dossierFrame, publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { withValidity } from '../../candidature/candidatures/shown-state.rules.ts';
import { pieceWords } from '../../candidature/dossier/pieces/messages.ts';
import { shownPiece } from '../../candidature/dossier/pieces/queries.ts';
import { followedCandidature } from '../../core/permissions.ts';
import { pieceLimits } from '../../model/completeness.rules.ts';
import { followCommitment } from './actions.ts';
import { FollowedCard } from './commitment.component.tsx';
import { followUpFields } from './fields.component.ts';
import { isFollowed } from './follow-up-form.rules.ts';
import { followUpPath } from './list.page.tsx';
import { followUpRefusals, followUpWords } from './messages.ts';
import { followUpWithResolutions } from './queries.ts';

const { FILE_TOO_LARGE, FILE_TYPE_NOT_ALLOWED, TOO_MANY_FILES } = pieceWords;
const refusals: typeof followUpRefusals = {
  ...followUpRefusals,
  FILE_TOO_LARGE,
  FILE_TYPE_NOT_ALLOWED,
  TOO_MANY_FILES,
};

/** /candidatures/:slug/suivi/:id: one commitment, and how it ended, with its evidence, or its new date. */
export const followCommitmentScreens = fieldScreens({
  load: async (visit) => {
    const candidature = await knownCandidature(visit);
    await followedCandidature(visit.ctx, visit.viewer, candidature.slug);
    const all = await followUpWithResolutions(visit.ctx, candidature, candidature.isExternal);
    return { candidature, followed: found(all.find((one) => one.commitment.id === visit.params['id'])) };
  },
  files: pieceLimits,
  fields: followUpFields,
  page: (visit, { candidature, followed }) => {
    const { lang } = visit;
    const w = inLang(followUpWords, lang);
    const { slug } = candidature;
    return {
      kicker: w.title,
      title: w.note,
      crumbs: [
        ...(candidature.isExternal
          ? dossierFrame(lang, candidature).crumbs
          : publicCrumbs(lang, slug, candidature.title)),
        { path: followUpPath(slug), label: w.title },
      ],
      before: <FollowedCard visit={visit} slug={slug} followed={followed} notePath={null} level={2} />,
      closed: isFollowed(withValidity(candidature, visit.ctx.now())) ? null : w.closed,
      data: { turbo: 'false' },
      button: w.add,
    };
  },
  act: ({ ctx, viewer }, { candidature: { slug }, followed }, { values, once }) =>
    followCommitment(ctx, viewer, { ...values, slug, commitmentId: followed.commitment.id, once }),
  refusals,
  next: (_, __, { candidature, followed }) =>
    `${followUpPath(candidature.slug)}#engagement-${followed.commitment.id}`,
});

/** GET /candidatures/:slug/suivi/preuves/:id: the file that shows a delivery, as a download. Public, like the follow-up that cites it. */
export const downloadProof: Screen = async (visit) => {
  const candidature = await knownCandidature(visit);
  const piece = found(await shownPiece(visit.ctx, candidature.id, visit.params['id'] ?? ''));
  return found(await pieceStream(visit.ctx, piece));
};
