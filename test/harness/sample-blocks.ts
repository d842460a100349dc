// One block of each kind and shape. Its people and organisations are fictitious.
import type { Block, BlockOf, Item } from '#kit/blocks/block.ts';
import { exactValue, type Value } from '#kit/blocks/value.ts';

const euros = (amount: number | null): Value => exactValue(amount === null ? null : 100 * amount, 'cents');
const count = (amount: number): Value => exactValue(amount, 'number');
const chart = (shape: BlockOf<'chart'>['shape'], title: string, items: Item[]): Block => ({
  kind: 'chart',
  shape,
  title,
  items,
});

export const sampleBlocks: Readonly<
  Record<Exclude<Block['kind'], 'chart'> | BlockOf<'chart'>['shape'], Block>
> = {
  figures: {
    kind: 'figures',
    title: 'Dix entreprises industrielles d’ici 2030',
    items: [
      { label: 'créations par an', from: count(4), value: count(12) },
      { label: 'de la Métropole', value: euros(900_000), isHighlighted: true },
      { label: 'du budget', value: exactValue(0.27, 'share'), note: 'hors apports' },
    ],
  },
  bars: {
    ...chart('bars', 'Les fonds levés', [
      { label: 'Paris', value: euros(3_120_000_000) },
      {
        label: 'Grenoble',
        value: { precision: 'atLeast', amount: 85_000_000_000, unit: 'cents' },
        isHighlighted: true,
      },
      { label: 'Rennes', value: euros(null) },
      { label: 'Nantes', value: euros(-400_000_000) },
    ]),
    caption: 'Depuis cinq ans',
    caveat: 'Deux levées manquent.',
  },
  columns: chart('columns', 'Les emplois', [
    { label: '2024', value: count(534) },
    { label: '2025', value: count(-172) },
    { label: '2026', value: count(772), isHighlighted: true },
  ]),
  steps: chart('steps', 'De la start-up au champion', [
    { label: 'start-up', value: count(82), note: 'Moins de dix ans' },
    { label: 'champions', value: count(6), note: 'Lumivane en tête' },
  ]),
  dots: chart('dots', 'Les semi-conducteurs', [
    { label: '', value: count(16) },
    { label: '', value: count(67) },
  ]),
  parts: chart('parts', 'Qui paie', [
    { label: 'La Métropole', note: 'à voter', value: euros(1_400_000), isHighlighted: true },
    { label: 'La Région', note: 'voté', value: euros(700_000) },
    { label: 'Cotisations', note: 'prévu', value: euros(30_000) },
    { label: 'Reste à trouver', value: euros(120_000), isMissing: true },
  ]),
  table: {
    kind: 'table',
    title: 'Le budget',
    head: ['Poste', '2027', '2028'],
    rows: [
      { cells: ['Actions', euros(530_000), null] },
      { cells: ['Équipe', euros(300_000), euros(310_000)] },
      { cells: ['Dépenses', euros(830_000), euros(310_000)], isTotal: true },
    ],
  },
  profiles: {
    kind: 'profiles',
    title: 'Les champions',
    items: [
      {
        name: 'Lumivane',
        initials: 'L',
        tone: 0,
        detail: 'Photonique',
        text: 'Des lasers sobres.',
        facts: [{ label: 'Levés', value: euros(42_000_000) }],
      },
      {
        name: 'Orvalis',
        initials: 'O',
        tone: 2,
        detail: 'Santé',
        facts: [{ label: 'Salariés', value: count(140) }],
      },
    ],
  },
  timeline: {
    kind: 'timeline',
    title: 'Trois actions',
    items: [
      { label: 'Ouvrir le totem', start: '2027', end: '2028-06', value: euros(300_000) },
      { label: 'Accélérateur', start: '2027-09', end: '2029', value: euros(905_000), tone: 1 },
      { label: 'Client public', start: null, end: null, value: euros(null), tone: 2 },
    ],
  },
  picture: {
    kind: 'picture',
    title: 'La carte',
    image: {
      svg: '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="30" viewBox="0 0 40 30"><circle cx="20" cy="15" r="14" fill="#b4c7cc"/></svg>',
    },
    alt: 'Carte des communes',
    credit: 'Fond fictif',
    items: [
      { label: 'Meylan', value: count(31) },
      { label: 'Crolles', value: count(9) },
    ],
  },
};

/** What every output prints of each sample, in French. */
export const sampleTexts: Readonly<Record<keyof typeof sampleBlocks, readonly string[]>> = {
  figures: ['4 → 12', 'créations par an', '900 k€', 'de la Métropole', '27 %', 'du budget', 'hors apports'],
  bars: ['Paris', '3,12 Md€', 'Grenoble', 'au moins 850 M€', 'Rennes', 'non connu', 'Nantes', '-400 M€'],
  columns: ['2024', '534', '2025', '-172', '2026', '772'],
  steps: ['82', 'start-up', 'Moins de dix ans', '6', 'champions', 'Lumivane en tête'],
  dots: ['16 sur 67'],
  parts: [
    'La Métropole',
    'à voter',
    '1,4 M€',
    'La Région',
    '700 k€',
    'Cotisations',
    '30 k€',
    'Reste à trouver',
    '120 k€',
  ],
  table: ['Poste', '2027', 'Actions', '530 000 €', 'Équipe', '300 000 €', 'Dépenses', '830 000 €'],
  profiles: ['Lumivane', 'Photonique', 'Des lasers sobres.', 'Levés', '42 M€', 'Orvalis', 'Salariés', '140'],
  timeline: ['2029', 'Ouvrir le totem', '300 k€', 'Accélérateur', '905 k€', 'Client public', 'non connu'],
  picture: ['Fond fictif', 'Meylan', '31', 'Crolles', '9'],
};
