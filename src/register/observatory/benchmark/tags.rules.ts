// Which of a list's sectors and keywords name a trade, and which say nearly the same thing.
import type { Said } from '#kit/base/i18n.ts';
import { namesArea } from '#register/actors/model/sector-filing.rules.ts';
import { readLabel, sectorKey } from '#register/actors/model/sector-labels.rules.ts';

export interface Tag {
  readonly key: string;
  /** As the list first writes it; for makers, each of its words. */
  readonly label: string;
  /** Tags of one family give one finding. */
  readonly family: string;
}

/** Fewer companies in the whole list could be no speciality anywhere. */
export const taggedMin = 5;
const tagsOfRowMax = 20;

/** Lists say in several ways that a company makes objects. They count as one tag. */
const makers = 'makers';
const makerKeys = new Set(['hardware', 'matériel', 'manufacturing', 'fabrication'].map(sectorKey));

/** Other layers, and ways of selling. */
const notTrades = new Set(
  `software, logiciel, transversal, saas, subscription, abonnement, commission, freemium, marketplace,
  marketplace & ecommerce, selling own inventory, advertising, mobile app`
    .split(',')
    .map(sectorKey),
);

function namesTrade(label: string): boolean {
  if (label.length > 50 || /@|:\/\/|[{}]/.test(label) || notTrades.has(sectorKey(label))) return false;
  return readLabel(label).kind !== 'empty' && !namesArea(label);
}

/** Gives the keys of a row's trades, and keeps each key's first spelling in `tags`. */
export function tagReader(): { tags: Map<string, string>; keysOf(labels: readonly string[]): string[] } {
  const [tags, known] = [new Map<string, string>(), new Map<string, string | null>()];
  const keyOf = (label: string): string | null => {
    if (!known.has(label)) {
      const isMaker = makerKeys.has(sectorKey(label));
      const key = isMaker ? makers : namesTrade(label) ? sectorKey(label) : null;
      known.set(label, key);
      if (key !== null && !tags.has(key)) tags.set(key, label);
      else if (isMaker) tags.set(makers, `${tags.get(makers)} / ${label}`);
    }
    return known.get(label) ?? null;
  };
  return {
    tags,
    keysOf: (labels) => [...new Set(labels.flatMap((label) => keyOf(label) ?? []))].slice(0, tagsOfRowMax),
  };
}

/** The tags that enough rows have. Those under one sector are a family, as are two that share half of their companies. */
export function withFamilies(
  labels: ReadonlyMap<string, string>,
  rows: readonly (readonly string[])[],
): Tag[] {
  const counts = new Map<string, number>();
  const count = (key: string): number => counts.get(key) ?? 0;
  for (const keys of rows) for (const key of keys) counts.set(key, count(key) + 1);
  const kept = [...labels].filter(([key]) => count(key) >= taggedMin);
  const families = new Map(
    kept.map(([key, label]) => [key, (key !== makers && readLabel(label).sectors[0]) || key]),
  );
  const pairs = new Map<string, number>();
  for (const keys of rows)
    for (const a of keys)
      for (const b of keys)
        if (a < b && families.has(a) && families.has(b))
          pairs.set(`${a}\n${b}`, (pairs.get(`${a}\n${b}`) ?? 0) + 1);
  for (const [pair, both] of pairs) {
    const [a = '', b = ''] = pair.split('\n');
    const [into = '', from] = [families.get(a), families.get(b)];
    if (2 * both < count(a) + count(b) - both) continue;
    for (const [key, family] of families) if (family === from) families.set(key, into);
  }
  return kept.map(([key, label]) => ({ key, label, family: families.get(key) ?? key }));
}

const frenchNames = new Map(
  `semiconductors=semi-conducteurs; health=santé; energy=énergie; food=alimentation; transportation=transports; security=sécurité;
  real estate=immobilier; enterprise software=logiciels d’entreprise; robotics=robotique; space=spatial; travel=voyage; fashion=mode;
  gaming=jeux vidéo; biotechnology=biotechnologies; medical devices=dispositifs médicaux; media=médias;
  pharmaceutical=pharmacie; clean energy=énergies propres; energy storage=stockage d’énergie; energy efficiency=efficacité énergétique;
  artificial intelligence=intelligence artificielle; mobility=mobilité; insurance=assurance; cybersecurity=cybersécurité;
  education=éducation; telecom=télécoms; chemicals=chimie; innovative food=alimentation innovante; waste solution=déchets;
  vehicle production=construction de véhicules; quantum technologies=technologies quantiques; nanotech=nanotechnologies;
  iot internetofthings=internet des objets; autonomous & sensor tech=capteurs et systèmes autonomes; jobs recruitment=recrutement`
    .split(';')
    .map((pair) => pair.split('='))
    .map(([en = '', fr = '']) => [sectorKey(en), fr]),
);

/** With a capital. A usual English tag is translated, and any other stays as the list writes it. */
export function tagName({ key, label }: Tag): Said {
  if (key === makers) return { fr: 'Matériel ou fabrication', en: 'Hardware or manufacturing' };
  const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
  return { fr: capital(frenchNames.get(key) ?? label), en: capital(label) };
}
