import { isId } from '#kit/base/ids.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { candidatureFor } from '../../core/permissions.ts';
import { filedLetters } from '../candidatures/locks.queries.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { type Candidature, findCandidature } from '../candidatures/queries.ts';
import { findLetterLink, type OpenLetterLink } from './link.queries.ts';
import { letterWords } from './messages.ts';
import { lettersPath } from './paths.rules.ts';
import { letterVersions, type SignedLetter } from './queries.ts';
import { visibleLetters } from './requests/queries.ts';
import type { TeamLetter } from './requests/rules.ts';

/** The candidature at this address, for those who manage its letters. */
export async function supportedCandidature({
  ctx,
  viewer,
  params: { slug = '' },
}: Visit): Promise<Candidature> {
  await candidatureFor(ctx, viewer, 'letter.manage', slug);
  return found(await findCandidature(ctx, slug));
}

export function letterCrumbs({ lang }: Visit, candidature: Candidature): Crumb[] {
  const list = { path: lettersPath(candidature.slug), label: letterWords.title[lang] };
  return [...dossierFrame(lang, candidature).crumbs, list];
}

export async function openLink({ ctx, params }: Visit): Promise<OpenLetterLink> {
  const link = await findLetterLink(ctx, params['token'] ?? '');
  return found(link.door === 'open' && link.window !== 'closed' ? link : null);
}

export function linkPath({ params }: Visit): string {
  return `/lettres/${params['token']}`;
}

export interface ManagedLetter {
  readonly path: string;
  readonly letter: SignedLetter;
  readonly request: TeamLetter;
  readonly isFiled: boolean;
}

/** The current version of the letter at this address, for its team. */
export async function managedLetter(visit: Visit): Promise<ManagedLetter> {
  const {
    ctx,
    params: { id = '' },
  } = visit;
  const candidature = await supportedCandidature(visit);
  const letter = found(isId(id) ? (await letterVersions(ctx, id))[0] : null);
  const request = found(
    (await visibleLetters(visit, candidature.id)).find((one) => one.invitationId === letter.invitationId),
  );
  const isFiled = (await filedLetters(ctx.db, candidature.id)).has(letter.id);
  return { path: `${lettersPath(candidature.slug)}/${letter.invitationId}`, letter, request, isFiled };
}
