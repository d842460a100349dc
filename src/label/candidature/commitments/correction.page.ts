import { correctionScreens } from '#evidence/parts.tsx';
import { findCommitment } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { candidatureFor } from '../../core/permissions.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { findCandidature } from '../candidatures/queries.ts';
import { correctCommitment } from './correction.actions.ts';
import { commitmentStage } from './correction.queries.ts';
import { commitmentRecordKind, correctionListOf, mayCorrectCommitment } from './correction.rules.ts';
import { commitmentFields } from './fields.component.ts';
import { commitmentsPath } from './forms.page.ts';
import { planLineWords } from './line.messages.ts';
import { commitmentCorrectionWords, commitmentRefusals, commitmentWords } from './messages.ts';

/** /candidatures/:slug/dossier/engagements/:id/correction */
export const commitmentCorrection: ActScreens = correctionScreens({
  load: async ({ ctx, viewer, params: { slug = '', id = '' } }) => {
    const own = await candidatureFor(ctx, viewer, 'commitment.manage', slug);
    const asked = await findCommitment(ctx, id, { withdrawn: true });
    const commitment = found(asked?.subject === `label/candidature/${own.id}` ? asked : null);
    return {
      candidatureId: own.id,
      candidature: found(await findCandidature(ctx, slug)),
      commitment,
      stage: await commitmentStage(ctx, own.id, commitment),
    };
  },
  fields: (_, { candidature, commitment }) =>
    commitmentFields(candidature.call.content.indicators, commitment.target),
  page: ({ lang }, { candidature, commitment, stage }) => {
    const { id, wording, owner, kind, now, target } = commitment;
    const list = { path: commitmentsPath(candidature.slug), label: commitmentWords.title[lang] };
    const lead = inLang(commitmentCorrectionWords, lang)[stage];
    return {
      record: {
        kind: commitmentRecordKind,
        id,
        title: { fr: wording.fr, en: wording.en ?? wording.fr },
        listedOn: correctionListOf(candidature.slug, stage),
      },
      crumbs: [...dossierFrame(lang, candidature).crumbs, list],
      lead: kind === 'cash' || kind === 'in_kind' ? `${lead} ${planLineWords.changedAmount[lang]}` : lead,
      saved: { wording, owner, kind, amountCents: now.amountCents, due: now.due, target },
      isPrivate: stage !== 'published',
      isDraft: stage === 'draft',
      closed: mayCorrectCommitment(candidature, commitment) ? null : commitmentCorrectionWords.closed[lang],
    };
  },
  act: ({ ctx }, corrected, request) => correctCommitment(ctx, corrected, request),
  refusals: commitmentRefusals,
});
