import type { Ctx } from '#kit/context/ctx.ts';
import { type Mailed, mailConditions } from '#kit/forms/mailed.ts';
import { countHolders } from '#people/public.ts';
import { teamsStillApplying } from './announcement.queries.ts';

export const toCandidates: Mailed = {
  to: {
    fr: 'chaque équipe déjà candidate à cet appel',
    en: 'each team that is already applying to this call',
  },
  when: mailConditions.published,
};

export async function toCandidatesOf(ctx: Ctx, slug: string): Promise<Mailed> {
  const teams = await teamsStillApplying(ctx.db, slug);
  return { ...toCandidates, to: await countHolders(ctx, teams, ['territory_lead', 'territory_editor']) };
}
