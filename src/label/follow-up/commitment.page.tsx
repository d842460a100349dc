import { pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf } from '#kit/forms/questions.tsx';
import { readForm } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { knownCandidature } from '../candidatures/access.page.ts';
import { dossierFrame, publicCrumbs } from '../candidatures/navigation.component.tsx';
import { commitmentWords } from '../commitments/messages.ts';
import { followedCandidature } from '../core/permissions.ts';
import { pieceWords } from '../dossier/pieces/messages.ts';
import { shownPiece } from '../dossier/pieces/queries.ts';
import { outcomes } from '../model/commitment-standing.rules.ts';
import { pieceLimits } from '../model/completeness.rules.ts';
import { followCommitment } from './actions.ts';
import { FollowedCard } from './commitment.component.tsx';
import { followUpForm, isFollowed } from './follow-up-form.rules.ts';
import { followUpPath } from './list.page.tsx';
import { followUpRefusals, followUpWords } from './messages.ts';
import { readFollowUp } from './queries.ts';

const { FILE_TOO_LARGE, FILE_TYPE_NOT_ALLOWED, TOO_MANY_FILES } = pieceWords;
const refusals: typeof followUpRefusals = {
  ...followUpRefusals,
  FILE_TOO_LARGE,
  FILE_TYPE_NOT_ALLOWED,
  TOO_MANY_FILES,
};

/** /candidatures/:slug/suivi/:id: one commitment, and how it ended, with its evidence, or its new date. */
export const followCommitmentScreens = actScreens({
  load: async (visit) => {
    const candidature = await knownCandidature(visit);
    await followedCandidature(visit.ctx, visit.viewer, candidature.slug);
    const all = await readFollowUp(visit.ctx, candidature.id, candidature.isExternal);
    return { candidature, followed: found(all.find((one) => one.commitment.id === visit.params['id'])) };
  },
  files: pieceLimits,
  fileField: 'file',
  page: (visit, { candidature, followed }) => {
    const { lang } = visit;
    const w = inLang(followUpWords, lang);
    const { slug } = candidature;
    const hint = commitmentWords.dateHint[lang];
    const ended = { name: 'what', is: outcomes };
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
      closed: isFollowed(candidature) ? null : w.closed,
      questions: [
        {
          kind: 'choice',
          name: 'what',
          label: w.what,
          width: 'medium',
          choices: choicesOf({
            kept: w.isKept,
            partly_kept: w.isPartlyKept,
            due_changed: w.isPutOff,
            not_kept: w.isNotKept,
            void: w.isVoid,
          }),
        },
        { kind: 'long', name: 'said', label: w.why, maxlength: 2000 },
        { kind: 'date', name: 'happened', label: w.since, hint, when: ended },
        { kind: 'date', name: 'due', label: w.newDue, hint, when: { name: 'what', is: ['due_changed'] } },
        {
          kind: 'section',
          name: 'evidence',
          label: w.evidence,
          hint: w.evidenceHint,
          when: ended,
          questions: [
            { kind: 'url', name: 'url', label: w.url, maxlength: 1000 },
            { kind: 'day', name: 'seen_on', label: w.seen },
            {
              kind: 'files',
              name: 'file',
              label: w.file,
              hint: pieceWords.accepted[lang],
              accept: '.pdf,.odt,.docx,.ods,.xlsx,.csv,.png,.jpg,.jpeg',
            },
          ],
        },
      ],
      data: { turbo: 'false' },
      button: w.add,
    };
  },
  act: async ({ ctx, viewer }, { candidature: { slug }, followed }, { form, files: [file = null], once }) => {
    const read = readForm(form, followUpForm(civilDay(ctx.now()), file === null ? 'none' : 'given'));
    if (!read.ok) return read;
    return followCommitment(ctx, viewer, {
      slug,
      commitmentId: followed.commitment.id,
      followUp: read.value,
      file,
      once,
    });
  },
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
