// Twenty queries that were written before the search, and first read once it was finished. Their answers are model-labelled from names
// and summaries, among the first ten of every engine and keyword sweeps in both languages, without knowing which engine gave what.
import type { Question } from './search-peers.ts';

interface OwnQuery extends Question {
  /** The relevant records of main.csv, from 1, after the headings. */
  readonly rows: readonly number[];
}

export const ownQueries: readonly OwnQuery[] = [
  { language: 'fr', query: 'assurance pour animaux de compagnie', rows: [1017, 2038, 2327, 3288, 3789] },
  { language: 'fr', query: 'traitement des eaux usées', rows: [3036] },
  { language: 'fr', query: 'signature électronique de contrats', rows: [907, 2481, 3465, 3852, 4935] },
  {
    language: 'fr',
    query: 'aide aux personnes âgées à domicile',
    rows: [179, 204, 839, 1379, 1750, 3294, 3298, 3507],
  },
  {
    language: 'fr',
    query: 'rénovation énergétique des logements',
    rows: [749, 1242, 1283, 1848, 2111, 2233, 3477, 4499],
  },
  { language: 'fr', query: 'apprendre une langue étrangère', rows: [759, 1792, 2323, 2517, 2588] },
  { language: 'fr', query: "élevage d'insectes", rows: [135, 496, 2047, 2796, 3075, 4916] },
  { language: 'fr', query: 'gestion des notes de frais', rows: [1427, 2140, 2983, 3364, 3687, 4087] },
  { language: 'fr', query: 'cybersécurité à Rennes', rows: [1704, 3845] },
  { language: 'fr', query: 'emballages réutilisables', rows: [1008, 1879, 3336, 4586] },
  { language: 'en', query: 'fraud detection for banks', rows: [250, 1859, 3960, 4496, 4521] },
  {
    language: 'en',
    query: 'electric bikes',
    rows: [
      1142, 1241, 1245, 1364, 1657, 2118, 2410, 2569, 2802, 2914, 3471, 3699, 4281, 4309, 4566, 4614, 4615,
      4661, 4698, 4978,
    ],
  },
  {
    language: 'en',
    query: 'who sells wine online',
    rows: [746, 773, 1107, 1195, 2307, 2414, 2462, 2935, 3311, 3628, 4512, 4651, 4653, 4654, 4834],
  },
  { language: 'en', query: 'mental health support for employees', rows: [2860, 4294] },
  {
    language: 'en',
    query: '3D printing',
    rows: [12, 74, 1833, 2387, 2399, 2616, 2693, 2715, 2803, 3474, 3491, 3547, 3565, 4075, 4185, 4386],
  },
  { language: 'en', query: 'irrigation sensors for farmers', rows: [3822, 3858, 4773] },
  { language: 'en', query: 'last mile delivery', rows: [1085, 1142, 2019, 2805, 2830, 4458, 4927] },
  { language: 'en', query: 'video game studios in Bordeaux', rows: [364] },
  {
    language: 'en',
    query: 'tools to measure carbon footprint',
    rows: [164, 715, 853, 1218, 2226, 3108, 3782, 4059, 4225, 4464],
  },
  { language: 'en', query: 'speech recognition', rows: [205, 2329, 4017, 4033, 4377, 4472] },
];
