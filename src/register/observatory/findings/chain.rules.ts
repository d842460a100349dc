// The layers and the kinds of organisation that are present in a territory.
import { isSingular } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exactValue } from '#kit/blocks/value.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import { addressOf } from '#register/actors/model/filters.rules.ts';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { isSupport } from '../charts/landscape.rules.ts';
import { type Counted, directoryNote, numberText } from './directory.rules.ts';
import { type Finding, inBoth, type PictureItem } from './model/finding.rules.ts';

/** Each label in the singular, then in the plural. */
const steps = {
  research: {
    fr: ['laboratoire ou école', 'laboratoires et écoles'],
    en: ['laboratory or university', 'laboratories and universities'],
  },
  hardware: { fr: ['fait du matériel', 'font du matériel'], en: ['makes hardware', 'make hardware'] },
  software: { fr: ['fait du logiciel', 'font du logiciel'], en: ['makes software', 'make software'] },
  domain: { fr: ['sert un usage', 'servent un usage'], en: ['serves an industry', 'serve an industry'] },
  companies: { fr: ['entreprise', 'entreprises'], en: ['company', 'companies'] },
  support: {
    fr: ['incubateur, pôle ou investisseur', 'incubateurs, pôles et investisseurs'],
    en: ['incubator, cluster or investor', 'incubators, clusters and investors'],
  },
} as const;
type Step = keyof typeof steps;

export interface ChainCounts extends Readonly<Record<Step, number>> {
  /** The main sectors of each layer's companies. */
  readonly sectors: Readonly<Partial<Record<Step, Said>>>;
}

export const stepKinds = { research: ['academic'], support: ['accelerator', 'cluster', 'investor'] } as const;

function pathOf(step: Step): string {
  const isOfCompanies = step !== 'research' && step !== 'support';
  const layer = isOfCompanies && step !== 'companies' ? [step] : [];
  const kind = isOfCompanies
    ? companyKinds.filter((one) => layer.length === 0 || !isSupport(one))
    : stepKinds[step];
  return addressOf('/acteurs', { filters: { ...localActors, kind, layer } });
}

const layerSteps = ['hardware', 'software', 'domain'] as const;
/** With fewer companies, a layer is drawn but the sentence does not claim it. */
const layerMin = 3;

function sentenceFor(counts: ChainCounts): Said | null {
  const present = layerSteps.filter((layer) => counts[layer] >= layerMin);
  const [first, second] = present;
  if (present.length === layerSteps.length)
    return counts.research > 0
      ? {
          fr: 'Toute la chaîne, de la recherche aux usages',
          en: 'The whole chain, from research to applications',
        }
      : {
          fr: 'Toute la chaîne, du matériel aux usages',
          en: 'The whole chain, from hardware to applications',
        };
  if (first && second)
    return {
      fr: `{${first}} entreprises ${steps[first].fr[1]} et {${second}} ${steps[second].fr[1]}`,
      en: `{${first}} companies ${steps[first].en[1]} and {${second}} ${steps[second].en[1]}`,
    };
  if (counts.companies < layerMin || counts.research + counts.support < layerMin) return null;
  return {
    fr: '{companies} entreprises, et {others} organisations de recherche ou d’accompagnement',
    en: '{companies} companies, and {others} research or support organisations',
  };
}

export function chainFinding(counts: ChainCounts, counted: Counted): Finding[] {
  const sentence = sentenceFor(counts);
  if (!sentence) return [];
  const claimed = layerSteps.filter((layer) => counts[layer] >= layerMin);
  const hasLayers = claimed.length > 1;
  const drawn: Step[] = ['research', ...(hasLayers ? layerSteps : ['companies' as const]), 'support'];
  const shown = drawn.filter((step) => counts[step] > 0);
  const items = shown.map((step): PictureItem => {
    const [value, note] = [counts[step], counts.sectors[step]];
    const label = inBoth((lang) => steps[step][lang][isSingular(value, lang) ? 0 : 1]);
    return { label, value: exactValue(value, 'number'), path: pathOf(step), ...(note && { note }) };
  });
  const placed = layerSteps.reduce((sum, layer) => sum + counts[layer], 0);
  const [some, all] = [numberText(placed), numberText(counts.companies)];
  return [
    {
      key: 'chain',
      kind: 'chain',
      sentence,
      values: {
        ...Object.fromEntries(shown.map((step) => [step, numberText(counts[step])])),
        companies: all,
        ...(!hasLayers && { others: numberText(counts.research + counts.support) }),
      },
      claim: `${claimed} ${shown}`,
      caption: {
        fr: 'Organisations en activité, par rôle ou par type de produit',
        en: 'Active organisations, by role or product type',
      },
      picture: { kind: 'steps', items },
      caveat:
        hasLayers && placed < counts.companies
          ? {
              fr: `${some.fr} entreprises sur ${all.fr} ont l’un de ces types de produit.`,
              en: `${some.en} companies out of ${all.en} have one of these product types.`,
            }
          : null,
      note: directoryNote(counted, {
        fr: 'Chaque entreprise a un seul type de produit, saisi par l’équipe ou déduit de ses mots-clés. Les grandes entreprises n’en ont pas, comme dans le paysage.',
        en: 'Each company has one product type, which the team entered or which was inferred from its tags. Large companies have none, as in the landscape.',
      }),
      isPublishable: true,
      strength: 10 + 10 * claimed.length + (counts.research > 0 ? 10 : 0),
    },
  ];
}
