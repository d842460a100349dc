import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { ownSites } from '#people/public.ts';
import { territorySignUpWords } from '../../candidature/sign-up/messages.ts';

/** The link to an applicant's own site, once the office has confirmed it. */
export async function ownSiteLink(
  { ctx, lang }: Visit,
  organisationId: string | null,
): Promise<VNode | null> {
  const url = organisationId && (await ownSites(ctx)).get(organisationId);
  return url ? <a href={url}>{territorySignUpWords.ownSite[lang]}</a> : null;
}
