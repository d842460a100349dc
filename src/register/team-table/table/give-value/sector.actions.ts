import type { Lang, Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { noParent } from '#register/actors/model/subdomain.rules.ts';
import { addSubdomain } from '#register/observatory/settings/taxonomy.actions.ts';
import type { Requester } from '../change.actions.ts';
import { tableWords } from '../messages.ts';

interface TypedSector {
  readonly name: string;
  /** The sectors that were chosen from the list in the same form. */
  readonly chosen: readonly string[];
  readonly once: string;
}

/** Adds a sector to the territory's list, unless a cell would already understand its name. */
export async function ensureSector(
  { ctx, viewer, lang }: Requester & { readonly lang: Lang },
  sectors: Field,
  { name, chosen, once }: TypedSector,
): Promise<Result<null, WordedRefusal>> {
  const refused = (message: Said): Result<null, WordedRefusal> =>
    refuse({ field: 'newSector', code: 'VALUE_REFUSED', sentence: message[lang] });
  const isKnown = (text: string): boolean => sectors.parse(text, {}).ok;
  // A wrong choice refuses the form later, which must then leave no new sector.
  if (isKnown(name) || !chosen.every(isKnown)) return ok(null);
  if (/[;|\n]/.test(name)) return refused(tableWords.sectorNameInvalid);
  const added = await addSubdomain(ctx, viewer, {
    domain: noParent,
    nameFr: name,
    nameEn: '',
    definitionFr: '',
    definitionEn: '',
    once: sha256(`${once} ${name}`),
  });
  const code = added.ok ? null : added.refusals[0]?.code;
  if (code === null || code === 'ALREADY_DONE') return ok(null);
  const exists = code === 'NAME_TAKEN' || code === 'NAME_OF_DOMAIN';
  return refused(exists ? tableWords.sectorExists : tableWords.sectorNameInvalid);
}
