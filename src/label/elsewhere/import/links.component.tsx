import type { VNode } from 'preact';
import { isOffered } from '#kit/context/areas.ts';
import { may } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ImportLink, importPath } from '../../candidature/candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { importWords } from './messages.ts';
import { appliedImports } from './queries.ts';

/** For the lead: the way to import a revised dossier, and the report of each import. */
export async function importLinks(
  visit: Visit,
  { id, organisationId, call }: Candidature,
): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  if (!isOffered(ctx, { path: importPath })) return null;
  if (!may(viewer, labelPermissions, 'candidature.open', organisationId)) return null;
  return (
    <>
      <ImportLink visit={visit} call={call.slug} />
      {(await appliedImports(ctx, 'candidature_id', id)).map((one) => (
        <p key={one.id}>
          <a href={visit.href(`${importPath}?fichier=${one.id}`)}>
            {importWords.importOf[lang](formatInstant(one.applied_at ?? one.at, lang))}
          </a>
        </p>
      ))}
    </>
  );
}
