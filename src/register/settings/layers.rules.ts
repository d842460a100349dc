// A company's layer, drawn from its tags: its sectors, and the values of the territory's own columns.
import type { Said } from '#kit/base/i18n.ts';
import type { Layer } from '../core/vocabulary.rules.ts';

export const layersPath = '/territoire/taxonomie/familles';

export interface TagMeaning {
  readonly layer: Layer;
  /** It counts only for a company that has no other tag with a layer: a maker of chips may also be tagged « AI ». */
  readonly isHint: boolean;
}

/** On plain words. */
const knownTags: readonly (TagMeaning & { readonly pattern: RegExp })[] = [
  { layer: 'hardware', isHint: false, pattern: /(?:^| )hardware$|^materiel(?: informatique)?$/ },
  { layer: 'hardware', isHint: false, pattern: /^(?:semi ?conduct(?:or|eur)s?|chips?|puces?|mems)$/ },
  { layer: 'hardware', isHint: false, pattern: /^(?:consumer |micro ?|nano ?|opto ?)?electroni(?:cs|que)$/ },
  { layer: 'hardware', isHint: false, pattern: /^(?:photoni(?:cs|que)|roboti(?:cs|que)|robots?|drones?)$/ },
  {
    layer: 'hardware',
    isHint: false,
    pattern: /^(?:(?:iot )?sensors?|capteurs?|wearables?|batter(?:y|ies?))$/,
  },
  { layer: 'hardware', isHint: true, pattern: /^(?:iot(?: .*)?|connected devices?|objets? connectes?)$/ },
  { layer: 'hardware', isHint: true, pattern: /^(?:manufacturing|energy storage|vehicle production)$/ },
  {
    layer: 'software',
    isHint: false,
    pattern: /(?:^| )software$|^(?:editeurs? de )?logiciels?\b|\b[sp]aas\b/,
  },
  { layer: 'software', isHint: false, pattern: /^(?:mobile apps?|app(?:lication)?s? (?:mobile|web)s?|api)$/ },
  {
    layer: 'software',
    isHint: true,
    pattern: /^(?:ai|ia|artificial intelligence|intelligence artificielle)$/,
  },
  { layer: 'software', isHint: true, pattern: /^(?:ai )?(?:machine|deep) learning$|^big data$|^blockchain$/ },
  {
    layer: 'software',
    isHint: true,
    pattern: /^(?:cyber ?securit[ye]|cloud(?: .*)?|market ?place(?: .*)?)$/,
  },
  {
    layer: 'software',
    isHint: true,
    pattern: /^(?:applications?|android|ios|health platform|(?:fin|ad|legal) ?tech)$/,
  },
  { layer: 'domain', isHint: false, pattern: /^(?:medical devices?|dispositifs? medica(?:l|ux)|med ?tech)$/ },
  {
    layer: 'domain',
    isHint: false,
    pattern: /^(?:biotech(?:nolog(?:y|ies?))?|pharma(?:ceuti(?:cals?|que))?)$/,
  },
];

/** The team's corrections, by tag. Null takes a tag's layer away. */
export type TagChoices = ReadonlyMap<string, Layer | null>;

export function meaningOf(tag: string, choices: TagChoices): TagMeaning | null {
  const chosen = choices.get(tag);
  if (chosen === null) return null;
  const known = knownTags.find(({ pattern }) => pattern.test(tag));
  if (chosen === undefined || chosen === known?.layer) return known ?? null;
  return { layer: chosen, isHint: false };
}

/** Hardware with software is an application area. Any other disagreement gives no layer. */
function layerOf(meanings: readonly TagMeaning[]): Layer | null {
  const sure = meanings.filter((one) => !one.isHint);
  const found = new Set((sure.length > 0 ? sure : meanings).map((one) => one.layer));
  if (found.size <= 1) return [...found][0] ?? null;
  return sure.length > 0 && !found.has('transversal') ? 'domain' : null;
}

export interface TaggedCompany {
  readonly id: string;
  readonly name: string;
  readonly tags: readonly Tag[];
}

export interface Tag {
  /** In plain words. */
  readonly key: string;
  readonly label: Said;
}

export interface TagUse extends Tag {
  readonly meaning: TagMeaning | null;
  /** It has a layer, or the team took its layer away. */
  readonly isRead: boolean;
  readonly companies: number;
  readonly examples: readonly string[];
}

const examplesMax = 3;
const readTagsMax = 150;
const otherTagsMax = 40;

/** The tags that the page lists, the most used first: those that are read, then some others. */
export function tagUses(companies: readonly TaggedCompany[], choices: TagChoices): TagUse[] {
  const uses = new Map<string, Tag & { companies: number; examples: string[] }>();
  for (const { name, tags } of companies)
    for (const tag of tags) {
      const use = uses.get(tag.key) ?? { ...tag, companies: 0, examples: [] };
      uses.set(tag.key, use);
      use.companies += 1;
      if (use.examples.length < examplesMax) use.examples.push(name);
    }
  const all = [...uses.values()]
    .sort((a, b) => b.companies - a.companies || a.key.localeCompare(b.key))
    .map((use) => {
      const meaning = meaningOf(use.key, choices);
      return { ...use, meaning, isRead: meaning !== null || choices.has(use.key) };
    });
  return [
    ...all.filter((one) => one.isRead).slice(0, readTagsMax),
    ...all.filter((one) => !one.isRead).slice(0, otherTagsMax),
  ];
}

/** By company id. A tag that the page does not list gives nothing. */
export function proposedLayers(
  companies: readonly TaggedCompany[],
  uses: readonly TagUse[],
): Map<string, Layer> {
  const meanings = new Map(uses.map(({ key, meaning }) => [key, meaning]));
  const proposed = new Map<string, Layer>();
  for (const { id, tags } of companies) {
    const layer = layerOf(tags.flatMap(({ key }) => meanings.get(key) ?? []));
    if (layer !== null) proposed.set(id, layer);
  }
  return proposed;
}
