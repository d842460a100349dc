import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { dossierNavWords } from '../../../core/dossier.messages.ts';
import { knownCandidature } from '../../candidatures/access.page.ts';
import { dossierFrame, publicCrumbs } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { isOfTeam, mayEditTeam } from './editors.component.ts';
import { readLocalTeam } from './queries.ts';
import type { LocalTeam } from './rules.ts';

export interface EditedTeam {
  readonly candidature: Candidature;
  readonly team: LocalTeam;
  /** False for the office, which cannot open the dossier's other pages or its pictures. */
  readonly isOwn: boolean;
  readonly crumbs: readonly Crumb[];
}

export async function loadTeam(visit: Visit): Promise<EditedTeam> {
  const { ctx, lang, viewer } = visit;
  const candidature = await knownCandidature(visit);
  if (!mayEditTeam(viewer, candidature)) throw new Stop('NOT_FOUND');
  const { id, slug, title } = candidature;
  const isOwn = isOfTeam(viewer, candidature);
  const followUp = { path: `/candidatures/${slug}/suivi`, label: dossierNavWords.progress[lang] };
  const crumbs = isOwn
    ? dossierFrame(lang, candidature).crumbs
    : [...publicCrumbs(lang, slug, title), followUp];
  return { candidature, team: await readLocalTeam(ctx, id), isOwn, crumbs };
}
