import type { CitedDeliberation } from '#council/public.ts';
import { type Commitment, commitmentsOf } from '#evidence/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { knownCandidature } from '../../../candidature/candidatures/access.page.ts';
import { dossierFrame, publicCrumbs } from '../../../candidature/candidatures/navigation.component.tsx';
import type { Candidature } from '../../../candidature/candidatures/queries.ts';
import { resolutionName } from '../../../candidature/commitments/resolution.component.tsx';
import {
  adoptedVotes,
  citedResolutions,
  type Resolutions,
} from '../../../candidature/commitments/resolutions.queries.ts';
import { mayEditTeam } from '../../../candidature/plan/team/editors.component.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import { followUpPath } from '../list.page.tsx';
import { followUpWords } from '../messages.ts';
import { saveCitations } from './actions.ts';
import { missionWords as w } from './messages.ts';

interface Mission {
  readonly candidature: Candidature;
  readonly votes: readonly CitedDeliberation[];
  /** Those that the reader may see. None without a vote. */
  readonly commitments: readonly Commitment[];
  readonly resolutions: Resolutions;
}

async function loadMission(visit: Visit): Promise<Mission> {
  const { ctx, viewer } = visit;
  const candidature = await knownCandidature(visit);
  if (candidature.renews !== null || !mayEditTeam(viewer, candidature)) throw new Stop('NOT_FOUND');
  const { id, organisationId } = candidature;
  const votes = await adoptedVotes(ctx, candidature);
  const isTeam = may(viewer, supportPermissions, 'commitment.manage', organisationId);
  const all = votes.length > 0 ? await commitmentsOf(ctx, `label/candidature/${id}`) : [];
  const commitments = all.filter(({ publishedAt }) => isTeam || publishedAt !== null);
  const resolutions = await citedResolutions(ctx, candidature, commitments);
  return { candidature, votes, commitments, resolutions };
}

const noResolution = 'none';

function savedChoice({ resolutionId }: Commitment): string | null {
  return resolutionId === undefined ? null : (resolutionId ?? noResolution);
}

/** A presumed resolution is only suggested: saving another line must not confirm it. */
function resolutionField(
  lang: Lang,
  { votes, resolutions }: Mission,
  { id, wording, owner, resolutionId }: Commitment,
): FormField<string | null> {
  const names = Object.fromEntries(votes.map((vote) => [vote.id, resolutionName(vote, lang)]));
  const cited = resolutions.get(id);
  const isAnswered = cited?.isConfirmed || resolutionId === null;
  return ask
    .choice<string>(
      `${wording[lang] ?? wording.fr} (${owner})`,
      { ...names, [noResolution]: w.noResolution },
      {
        hint: cited && !isAnswered ? w.presumed[lang](resolutionName(cited.vote, lang)) : undefined,
        prompt: isAnswered ? false : w.unanswered,
      },
    )
    .optional()
    .named(`resolution-${id}`);
}

/** /candidatures/:slug/suivi/votes */
export const votesForm: ActScreens = fieldScreens({
  load: loadMission,
  fields: ({ lang }, mission) => ({
    choices: ask.each(mission.commitments, (one) => resolutionField(lang, mission, one)),
  }),
  page: (visit, { candidature, commitments }) => ({
    title: w.resolutions[visit.lang],
    crumbs: [
      ...(candidature.isExternal
        ? dossierFrame(visit.lang, candidature).crumbs
        : publicCrumbs(visit.lang, candidature.slug, candidature.title)),
      { path: followUpPath(candidature.slug), label: followUpWords.title[visit.lang] },
    ],
    closed: commitments.length === 0 ? w.nothingToLink[visit.lang] : null,
    saved: { choices: commitments.map(savedChoice) },
    button: w.save[visit.lang],
  }),
  act: ({ ctx }, { candidature, commitments }, { values, key }) => {
    const citations = commitments.flatMap((one, index) => {
      const choice = values.choices[index];
      if (!choice || choice === savedChoice(one)) return [];
      return [{ commitment: one.id, resolution: choice === noResolution ? null : choice }];
    });
    return saveCitations(ctx, candidature.id, citations, key);
  },
  refusals: {},
});
