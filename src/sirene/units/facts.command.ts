import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { UnitFacts } from '#kit/questionnaire/prefill.ts';
import { sizeWords } from '../core/codes.messages.ts';
import { findUnits } from './queries.ts';
import { asMayBeTold, isPlaceable } from './unit.rules.ts';

/** What a SIRET fills in on a form. Null if its legal unit is not known, or may not be told to anybody. */
export async function unitFacts(ctx: Pick<Ctx, 'db'>, siret: string, lang: Lang): Promise<UnitFacts | null> {
  const [unit] = await findUnits(ctx, [siret.slice(0, 9)], 'as kept');
  const told = unit && asMayBeTold(unit);
  if (!unit || !told) return null;
  const place = unit.establishments.find((one) => one.siret === siret);
  const street = place && isPlaceable(unit, place) ? place.address : null;
  return {
    name: told.legalName,
    address:
      street &&
      [street, `${place?.postcode ?? ''} ${place?.commune ?? ''}`.trim()].filter(Boolean).join(', '),
    town: place?.commune,
    activity: told.naf,
    createdOn: told.createdOn,
    headcount: unit.sizeBand && sizeWords[unit.sizeBand]?.[lang],
  };
}
