// Whom the label's forms mail.
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { countHolders } from '#people/public.ts';
import { findCandidature } from './queries.ts';

export async function toTeams(
  ctx: Ctx,
  files: readonly { readonly organisationId: string }[],
): Promise<Mailed & { readonly to: number }> {
  const ids = files.map((one) => one.organisationId);
  return { to: await countHolders(ctx, ids, ['territory_lead', 'territory_editor']) };
}

/** The team of the candidature in the address. */
export async function toTeam({ ctx, params }: Visit): ReturnType<typeof toTeams> {
  const file = await findCandidature(ctx, params['slug'] ?? '');
  return toTeams(ctx, file ? [file] : []);
}

/** Its contact at the office is not told of their own actions. */
export async function toTeamAndContact(visit: Visit): Promise<Mailed> {
  return { to: (await toTeam(visit)).to + 1, atMost: true };
}

export async function toTeamAndOffice(visit: Visit): Promise<Mailed> {
  return {
    to: (await toTeam(visit)).to + (await countHolders(visit.ctx, null, ['programme_office'])),
    atMost: true,
  };
}

export async function toLeads({ ctx, params }: Visit): Promise<Mailed | null> {
  const file = await findCandidature(ctx, params['slug'] ?? '');
  return file && { to: await countHolders(ctx, [file.organisationId], ['territory_lead']) };
}

export async function toAuthority({ ctx }: Visit): Promise<Mailed> {
  return { to: await countHolders(ctx, null, ['deciding_authority']) };
}

export async function toOfficeWithSummary({ ctx }: Visit): Promise<Mailed> {
  const when = { fr: 'Si vous déposez une synthèse', en: 'If you submit a summary' };
  return { to: await countHolders(ctx, null, ['programme_office']), when };
}

/** A candidature may have none yet. */
export const toContact: Mailed = { to: 1, atMost: true };

export function afterSignature({ to }: { readonly to: number }): Mailed {
  const when = {
    fr: 'Chaque signature prévient le signataire suivant. Après la dernière',
    en: 'Each signature notifies the next signatory. After the last one',
  };
  return { to, when };
}
