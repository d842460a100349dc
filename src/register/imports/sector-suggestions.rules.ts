import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Suggester } from '#kit/imports/target.ts';
import { domains } from '#register/actors/core/vocabulary.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { type Filing, fileLabels, namesArea } from '#register/actors/model/sector-filing.rules.ts';
import { isListedLabel } from '#register/actors/model/sector-labels.rules.ts';
import { sectorNames } from '#register/actors/model/sector-names.rules.ts';
import { noParent } from '#register/actors/model/subdomain.rules.ts';

function outcomeOf({ codes, parent }: Filing, labels: ReadonlyMap<string, Said>): Said {
  if (parent === noParent)
    return { fr: 'Nouveaux domaines, sans parent', en: 'New sectors, without a parent' };
  if (parent !== null)
    return {
      fr: `Nouveaux sous-domaines de « ${domains[parent].fr} »`,
      en: `New sub-sectors of “${domains[parent].en}”`,
    };
  if (codes.length === 0) return { fr: 'Aucun domaine', en: 'No sector' };
  const joined = (lang: Lang): string => codes.map((code) => labels.get(code)?.[lang]).join(' + ');
  return { fr: joined('fr'), en: joined('en') };
}

/** An option is `new:` and a parent, or the codes of existing sectors between spaces. */
export function sectorSuggester({ choices, formerSectors = [] }: Field): Suggester {
  return {
    suggest: (values) => {
      const names = sectorNames(
        choices.filter(({ parent }) => parent !== null),
        formerSectors,
      );
      const labels = new Map(choices.map(({ code, label }) => [code, label]));
      return fileLabels(values, names).map((filed) => ({
        option: filed.parent === null ? filed.codes.join(' ') : `new:${filed.parent}`,
        label: outcomeOf(filed, labels),
        group: filed.key,
        isDoubtful: filed.isDoubtful,
        text: filed.name,
      }));
    },
    otherFields: ['commune', 'city', 'address', 'address:kept'],
    standsAlone: (piece) => isListedLabel(piece) || namesArea(piece),
    // A sector that was created and is unknown again has been merged or removed since.
    reuse: (option) =>
      option.startsWith('new:')
        ? undefined
        : (formerSectors.find(({ code }) => code === option)?.into ?? option),
  };
}
