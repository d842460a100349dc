import { officialAreas } from '#kit/base/official-areas.ts';
import { placeKey } from './place-key.rules.ts';

interface AreaRow {
  readonly code: string;
  readonly nom: string;
  readonly region?: string;
}

/** By the code of today's region: its usual short names, its English name, and the regions that formed it in 2016. */
const otherRegionNames: Readonly<Record<string, readonly string[]>> = {
  '11': ['IDF', 'Paris Region', 'Paris Area', 'Région parisienne'],
  '24': ['Centre'],
  '27': ['BFC', 'Bourgogne', 'Burgundy', 'Franche-Comté'],
  '28': ['Normandy', 'Basse-Normandie', 'Haute-Normandie'],
  '32': ['HDF', 'Nord-Pas-de-Calais', 'Picardie'],
  '44': ['Alsace', 'Lorraine', 'Champagne-Ardenne'],
  '53': ['Brittany'],
  '75': ['Aquitaine', 'Limousin', 'Poitou-Charentes'],
  '76': ['Occitania', 'Languedoc-Roussillon', 'Midi-Pyrénées'],
  '84': ['AURA', 'Auvergne', 'Rhône-Alpes'],
  '93': ['PACA', 'Région Sud'],
  '94': ['Corsica'],
};

let areas: Map<string, readonly string[]> | undefined;

function areaKey(name: string): string {
  return placeKey(name).replace(/^la /, '');
}

function readAreas(): Map<string, readonly string[]> {
  const departments = officialAreas<AreaRow>('departements');
  const byName = new Map(departments.map(({ code, nom }) => [areaKey(nom), [code]]));
  for (const { code, nom } of officialAreas<AreaRow>('regions')) {
    const inside = departments.filter(({ region }) => region === code).map((one) => one.code);
    for (const name of [nom, ...(otherRegionNames[code] ?? [])]) byName.set(areaKey(name), inside);
  }
  return byName;
}

/** The code of the department of this name, or those of the region's departments. Empty for any other text. */
export function departmentsNamed(name: string): readonly string[] {
  if (name === '') return [];
  areas ??= readAreas();
  return areas.get(areaKey(name)) ?? [];
}
