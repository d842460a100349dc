import type { Lang } from '#kit/base/i18n.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import type { Owner } from './cohort.rules.ts';
import { words } from './messages.ts';
import { toolPaths } from './paths.rules.ts';
import { championsPermissions } from './permissions.ts';

/** The organisation that the viewer selects for, under the acting mandate; null for any other role. */
export function ownerActing(viewer: Viewer): Owner | null {
  if (!viewer.acting || !may(viewer, championsPermissions, 'champions.select')) return null;
  const { organisationId: id, organisationSlug: slug, organisationName: name } = viewer.acting;
  const kind = may(viewer, championsPermissions, 'champions.programme') ? 'programme' : 'territory';
  return { kind, id, slug, name };
}

export function ownerOf({ viewer }: Visit): Owner {
  const owner = ownerActing(viewer);
  if (!owner) throw new Stop('FORBIDDEN');
  return owner;
}

export function toolCrumb({ kind }: Owner, lang: Lang): Crumb {
  return { path: toolPaths[kind], label: words.tool[lang] };
}
