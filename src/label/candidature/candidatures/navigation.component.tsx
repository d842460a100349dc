import type { VNode } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { originWords } from '../../core/origin.messages.ts';
import type { Candidature } from './queries.ts';

const words = {
  candidatures: { fr: 'Candidatures', en: 'Applications' },
  file: { fr: 'Dossier', en: 'Application' },
} as const;

/** The way from the list of candidatures to a page of a team's file. */
export function fileCrumbs(lang: Lang, slug: string, title: Said): Crumb[] {
  return [
    ...publicCrumbs(lang, slug, title),
    { path: `/candidatures/${slug}/dossier`, label: words.file[lang] },
  ];
}

/** The way to a public page of a candidature. */
export function publicCrumbs(lang: Lang, slug: string, title: Said): Crumb[] {
  return [
    { path: '/candidatures', label: words.candidatures[lang] },
    { path: `/candidatures/${slug}`, label: title[lang] },
  ];
}

export const externalCallsPath = '/candidatures/externes';

export const importPath = '/candidatures/import';

/** Leads to the upload of a dossier file, for the territory that the reader acts for. */
export function ImportLink({ visit, call }: { readonly visit: Visit; readonly call?: string }): VNode | null {
  if (!isOffered(visit.ctx, { path: importPath })) return null;
  const query = new URLSearchParams({
    ...(call && { appel: call }),
    pour: visit.viewer.acting?.organisationSlug ?? '',
  });
  return (
    <p>
      <a href={visit.href(`${importPath}?${query}`)}>{originWords.import[visit.lang]}</a>
    </p>
  );
}

/** The crumbs of a page of the editor, whoever runs the call. */
export function dossierFrame(
  lang: Lang,
  { slug, title, isExternal }: Candidature,
): { readonly crumbs: Crumb[] } {
  if (!isExternal) return { crumbs: fileCrumbs(lang, slug, title) };
  return {
    crumbs: [
      { path: externalCallsPath, label: dossierNavWords.externalCalls[lang] },
      { path: `/candidatures/${slug}/dossier`, label: title[lang] },
    ],
  };
}

interface Props {
  readonly visit: Visit;
  readonly path: string;
  readonly title: Said;
  /** The organisation that puts the reader in conflict, if any. */
  readonly conflict: string | undefined;
}

/** A link to the programme's side of a record, or the reason why this reader has none. */
export function OfficeLink({ visit, path, title, conflict }: Props) {
  if (conflict === undefined) return <a href={visit.href(path)}>{title[visit.lang]}</a>;
  return (
    <>
      {title[visit.lang]}
      <br />
      <small class="muted">{conflictOfInterest(conflict)[visit.lang]}</small>
    </>
  );
}
