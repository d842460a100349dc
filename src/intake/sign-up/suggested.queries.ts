import type { Visit } from '#kit/http/visit.ts';
import { findKnownUnits } from '#sirene/public.ts';
import { readApplicantDetails } from '../core/applicant-details.rules.ts';

/** What the address suggests for the sign-up form. A SIREN gives its head office's SIRET, where Sirene has it. */
export async function suggestedApplicant({
  ctx,
  url,
}: Visit): Promise<{ organisation: string; siret: string; site: string }> {
  const { organisation, siret, site } = readApplicantDetails(url.searchParams);
  const unit = siret.length === 9 ? (await findKnownUnits(ctx, [siret])).get(siret) : null;
  return { organisation, siret: unit?.siret ?? siret, site };
}
