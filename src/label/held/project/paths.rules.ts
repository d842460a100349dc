import { planPath } from '../../candidature/plan/paths.rules.ts';

export function projectPath(slug: string, query: Readonly<Record<string, string>> = {}): string {
  return `/candidatures/${slug}/dossier${Object.keys(query).length > 0 ? `?${new URLSearchParams(query)}` : ''}`;
}

/** With `annee` it takes stock of that year, and with `nouvelle` it corrects that news. */
export function stockPath(slug: string): string {
  return planPath(slug, 'point');
}

/** Where the team asks an action's lead, and reviews the answer. */
export function requestPath(slug: string, actionId: string): string {
  return planPath(slug, `pilotes/${actionId}`);
}

export function publicationPath(slug: string): string {
  return planPath(slug, 'publication');
}
