import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { findImport, type ImportNow } from './queries.ts';

export const importsPath = '/acteurs/imports';
export const factsImportPath = '/acteurs/faits-entreprises/import';

/** The import at this address, of the viewer's own team; « introuvable » for any other, and for a draft that was given up. */
export async function ownImport(visit: Visit): Promise<ImportNow> {
  const { acting } = visit.viewer;
  const one = await findImport(visit.ctx.db, acting?.organisationId ?? '', visit.params['id'] ?? '');
  return found(one?.state === 'abandoned' ? null : one);
}

export function importCrumbs(visit: Visit, ...below: Crumb[]): Crumb[] {
  return [
    ...directoryCrumbs(visit.lang),
    { path: importsPath, label: importWords.title[visit.lang] },
    ...below,
  ];
}
