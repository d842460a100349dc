// Published lists give one name, such as « Tiers anonymisé », to all the people that they do not name.
import { plainWords } from '#kit/base/text.ts';
import { type Identity, sirenOf } from '../model/beneficiary.rules.ts';

const party =
  '(?:tiers|beneficiaire|nom|donnee|particulier|personnes? physique|personne|name|recipient|individual)s?';
const withheld =
  '(?:anonyme|anonymise|masque|occulte|confidentiel(?:le)?|non (?:communique|diffusible)|anonymous|anonymi[sz]ed|redacted|withheld|undisclosed)e?s?';
const placeholder = new RegExp(
  `^(?:(?:${party} )?${withheld}|(?:particulier|personnes? physique|(?:private )?individual)s?)$`,
);

/** Whether neither the name nor a SIREN says who the beneficiary is. */
export function isUnnamed(award: Identity & { readonly beneficiary: string }): boolean {
  return sirenOf(award) === null && placeholder.test(plainWords(award.beneficiary));
}
