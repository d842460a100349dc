import assert from 'node:assert/strict';
import { saveForm } from './actor-steps.ts';
import { type Organisation, perimeterCode } from './counting-model.ts';
import { addFact } from './fact-steps.ts';
import { confirmImport, judgeList } from './import-steps.ts';
import { mergeProfiles, separateProfile } from './merge-steps.ts';
import type { Visitor } from './visitor.ts';

const years = [2023, 2024, 2025, 2026];
const kindNames = { startup: 'Start-up', sme: 'PME', large_company: 'Grande entreprise', academic: 'École' };

function lineOf({ name, kind, town, founded, closed, staff }: Organisation): string {
  const cells = years.map((year) => {
    const { low = '', high = '' } = staff.find((one) => one.year === year && !one.isHidden) ?? {};
    return low === high ? low : `${low} à ${high}`;
  });
  return [name, kindNames[kind], town, founded, closed, ...cells].join(';');
}

/** Imports the model's organisations, types their rounds and hidden figures, then sets the perimeter. */
export async function enterOrganisations(lead: Visitor, organisations: Organisation[]): Promise<void> {
  const head = [
    'Nom;Type;Commune;Date de création;Date de fermeture',
    ...years.map((year) => `Effectif ${year}`),
  ];
  await confirmImport(lead, await judgeList(lead, [head.join(';'), ...organisations.map(lineOf)].join('\n')));
  for (const { name, staff, rounds } of organisations) {
    const add = async (
      type: string,
      { year, isHidden }: { year: number; isHidden?: boolean },
      value: number,
    ) => {
      const fields = { date: String(year), value: String(value), confidential: isHidden ? 'yes' : 'no' };
      assert.equal((await addFact(lead, name.toLowerCase(), type, fields)).status, 200);
    };
    for (const one of staff) if (one.isHidden) await add('headcount', one, one.low);
    for (const one of rounds) await add('round', one, one.millions * 1e6);
  }
  await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: perimeterCode });
}

/** Merges the two profiles of `listedTwice`, or separates them. */
export async function setMerged(lead: Visitor, isMerged: boolean, keepsFirst: boolean): Promise<void> {
  const page = isMerged
    ? await mergeProfiles(lead, ['bolide', 'zolide'], keepsFirst ? 'Bolide' : 'Zolide')
    : await separateProfile(lead, keepsFirst ? 'zolide' : 'bolide');
  page.withStatus(200);
}
