import type { CitedDeliberation } from '#council/public.ts';
import { type Commitment, commitmentsOf } from '#evidence/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import type { Scope } from '#kit/context/scope.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findScope } from '#people/public.ts';
import { type ActorName, listBuildings } from '#register/public.ts';
import { knownCandidature } from '../../../candidature/candidatures/access.page.ts';
import { dossierFrame, publicCrumbs } from '../../../candidature/candidatures/navigation.component.tsx';
import type { Candidature } from '../../../candidature/candidatures/queries.ts';
import { resolutionName } from '../../../candidature/commitments/resolution.component.tsx';
import {
  adoptedVotes,
  citedResolutions,
  type Resolutions,
} from '../../../candidature/commitments/resolutions.queries.ts';
import { supportPermissions } from '../../../core/permissions.ts';
import { followUpPath } from '../list.page.tsx';
import { followUpWords } from '../messages.ts';
import { saveMission } from './actions.ts';
import { missionWords as w } from './messages.ts';
import { type LocalTeam, readBuilding, readLocalTeam } from './queries.ts';
import { directoryLink, mayEditMission } from './sections.component.tsx';

interface Mission {
  readonly candidature: Candidature;
  readonly territory: Scope | null;
  readonly team: LocalTeam;
  /** Null also when the stored one is no longer public. */
  readonly building: ActorName | null;
  readonly buildings: readonly ActorName[];
  readonly votes: readonly CitedDeliberation[];
  /** Those that the reader may see. None without a vote. */
  readonly commitments: readonly Commitment[];
  readonly resolutions: Resolutions;
}

async function loadMission(visit: Visit): Promise<Mission> {
  const { ctx, viewer } = visit;
  const candidature = await knownCandidature(visit);
  if (!mayEditMission(viewer, candidature)) throw new Stop('NOT_FOUND');
  const { id, organisationId } = candidature;
  const team = await readLocalTeam(ctx, id);
  const building = (await readBuilding(ctx, organisationId, team.building))?.actor ?? null;
  const territory = await findScope(ctx, 'territory', organisationId);
  const buildings = territory ? await listBuildings({ db: ctx.db, territory }) : [];
  if (building && !buildings.some(({ slug }) => slug === building.slug)) buildings.push(building);
  const votes = await adoptedVotes(ctx, candidature);
  const isTeam = may(viewer, supportPermissions, 'commitment.manage', organisationId);
  const all = votes.length > 0 ? await commitmentsOf(ctx, `label/candidature/${id}`) : [];
  const commitments = all.filter(({ publishedAt }) => isTeam || publishedAt !== null);
  const resolutions = await citedResolutions(ctx, candidature, commitments);
  return { candidature, territory, team, building, buildings, votes, commitments, resolutions };
}

const noResolution = 'none';

function savedChoice({ resolutionId }: Commitment): string | null {
  return resolutionId === undefined ? null : (resolutionId ?? noResolution);
}

/** A presumed resolution is only suggested: saving the leader's name must not confirm it. */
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

/** /candidatures/:slug/suivi/mission */
export const missionForm: ActScreens = fieldScreens({
  load: loadMission,
  fields: ({ lang }, mission) => ({
    ...ask.section(w.leader, {
      leaderName: ask.text(w.name, { hint: w.nameHint, max: 200 }).optional(),
      leaderTitle: ask.text(w.role, { max: 200 }).optional(),
      leaderSince: ask.date(w.since).optional(),
      source: ask.source().optional(),
    }),
    ...ask.section(w.building, {
      building: ask
        .one(w.place, mission.buildings, ({ slug, name }) => ({ value: slug, label: name }), {
          hint: w.placeHint,
          prompt: w.none,
        })
        .optional(),
    }),
    ...ask.section(w.resolutions, {
      choices: ask.each(mission.commitments, (one) => resolutionField(lang, mission, one)),
    }),
  }),
  page: (visit, { candidature, territory, team, building, commitments }) => ({
    title: w.edit[visit.lang],
    crumbs: [
      ...(candidature.isExternal
        ? dossierFrame(visit.lang, candidature).crumbs
        : publicCrumbs(visit.lang, candidature.slug, candidature.title)),
      { path: followUpPath(candidature.slug), label: followUpWords.title[visit.lang] },
    ],
    before: territory && directoryLink(visit, territory, '/acteurs/nouveau', w.addBuilding[visit.lang]),
    saved: { ...team, building, choices: commitments.map(savedChoice) },
    button: w.save[visit.lang],
  }),
  act: ({ ctx }, { candidature, team, building, commitments }, { values, key }) => {
    const citations = commitments.flatMap((one, index) => {
      const choice = values.choices[index];
      if (!choice || choice === savedChoice(one)) return [];
      return [{ commitment: one.id, resolution: choice === noResolution ? null : choice }];
    });
    // A building that the form could not show stays, unless another is chosen.
    const slug = values.building?.slug ?? (building ? null : team.building);
    return saveMission(ctx, candidature.id, { team: { ...values, building: slug }, citations, once: key });
  },
  refusals: {},
});
