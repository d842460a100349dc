import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { identifierDigits, isSiret } from '#kit/base/siren.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import type { NamedSource } from '../model/deliberation.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';

export interface SiretGiven {
  /** As typed: spaces between the digits are dropped. */
  readonly siret: string;
  /** Where it was read: a SIRET without a source is not kept. */
  readonly source: NamedSource;
  readonly once: string;
}

export type SiretRefusal = Fault<'SIRET_PATTERN' | 'SIRET_LUHN' | 'ALREADY_DONE'>;

/**
 * Enters the SIRET of the assembly under whose mandate this person acts, or corrects it; the journal keeps each one with
 * its source. Refused when it is not fourteen digits or when its check digit does not fit.
 */
export async function enterSiret(
  ctx: Ctx,
  viewer: Viewer,
  given: SiretGiven,
): Promise<Result<string, SiretRefusal>> {
  if (!may(viewer, deliberationPermissions, 'assembly.identify')) throw new Stop('NOT_FOUND');
  const assembly = found(await assemblyOfOrganisation(ctx, viewer.acting?.organisationId ?? ''));
  const siret = identifierDigits(given.siret);
  if (!isSiret(siret))
    return refuse({ field: 'siret', code: /^\d{14}$/.test(siret) ? 'SIRET_LUHN' : 'SIRET_PATTERN' });
  return runAction<string, SiretRefusal>(ctx, {
    allowed: those(deliberationPermissions, 'assembly.identify'),
    once: given.once,
    events: {
      event: 'assembly.identified',
      subject: `council/assembly/${assembly.id}`,
      data: { siret, source: { ...given.source } },
    },
    work: async (tx) => {
      await tx
        .withTables<DeliberationTables>()
        .updateTable('council.assembly')
        .set({ siret, siret_source: JSON.stringify(given.source) })
        .where('id', '=', assembly.id)
        .execute();
      return ok(siret);
    },
  });
}
