import type { Lang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { dossierNavWords } from '../../../core/dossier.messages.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import type { OnImport } from './actions.ts';
import { questionFinder } from './headings.rules.ts';
import { withNewQuestions } from './parts.rules.ts';
import { findImport } from './queries.ts';

export interface OwnImport extends OnImport {
  readonly path: string;
  /** Any writer can undo an import, but only its sender reads what it left out. */
  readonly isSender: boolean;
}

export function uploadPath({ slug }: Candidature): string {
  return `/candidatures/${slug}/dossier/word`;
}

export async function ownImport(visit: Visit): Promise<OwnImport> {
  const { ctx, viewer, params } = visit;
  const candidature = await ownDossier(visit);
  const stored = found(await findImport(ctx, candidature.id, viewer.personId, params['id'] ?? ''));
  const findQuestion = questionFinder(candidature.call.content);
  const { parts, places } = withNewQuestions(stored.content.parts, stored.places, findQuestion);
  const imported = { ...stored, content: { ...stored.content, parts }, places };
  const path = `${uploadPath(candidature)}/${imported.id}`;
  return { candidature, imported, path, isSender: imported.personId === viewer.personId };
}

export async function sentImport(visit: Visit): Promise<OwnImport> {
  const own = await ownImport(visit);
  return found(own.isSender ? own : null);
}

export function importCrumbs(lang: Lang, candidature: Candidature): Crumb[] {
  return [
    ...dossierFrame(lang, candidature).crumbs,
    { path: uploadPath(candidature), label: dossierNavWords.word[lang] },
  ];
}
