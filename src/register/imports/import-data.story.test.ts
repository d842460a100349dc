import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { sql } from 'kysely';
import { plainWords } from '#kit/base/text.ts';
import { checkColumns, confirmImport, judgeList, sendOwnFile } from '../../../test/harness/import-steps.ts';
import { shippedSectorsOf } from '../../../test/harness/laureate-sectors.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import { storyWithData, type World } from '../../../test/harness/world.ts';

// Real lists as they were published, read in place where they are; nothing of them is kept here.
const schools = 'esr_etablissements/fr-esr-principaux-etablissements-enseignement-superieur.csv';
const laureates = 'ilab_laureats/ilab_laureats_sans_donnees_personnelles.csv';
const identifiers = 'esr_etablissements/fr-cpesr-siren.csv';

storyWithData(
  schools,
  '18 nameless rows of a list of 250 are refused with their lines, the other 232 are imported',
  async (world, path) => {
    const lead = await world.enter('mandate/territory-lead');
    const page = await judgeList(lead, readFileSync(path), { kind: 'academic' });
    const counts =
      /Organisations créées \((\d+)\) Organisations complétées \((\d+)\) Lignes sans changement \((\d+)\) Lignes refusées \((\d+)\)/.exec(
        page.text,
      );
    const [created = 0, updated = 0, unchanged = 0, refused = 0] = counts?.slice(1).map(Number) ?? [];
    assert.deepEqual([created + updated + unchanged, refused], [232, 18]);
    const lines = await lead.get(`${page.path}?voir=refused`);
    assert.match(lines.text, /Ligne 32 vide pas de nom Ligne 42 vide pas de nom/);
    assert.match((await confirmImport(lead, page)).text, /Importé le/);
  },
);

interface Remarked {
  readonly code: string;
  readonly text: string | null;
}

/** Every remark of the last list judged, each once. */
async function remarksOf(world: World): Promise<string[]> {
  const { rows } = await sql<Remarked>`select distinct remark ->> 'code' as code, remark ->> 'text' as text
    from register.import_row, jsonb_array_elements(remarks) as remark
    where remark ->> 'field' in ('siren', 'siret')`.execute(world.parts.database);
  return rows.map(({ code, text }) => `${code} ${text ?? ''}`.trim());
}

storyWithData(
  identifiers,
  'two identifiers in a cell are told as two, and one SIREN stays with each of its institutions',
  async (world, path) => {
    const lead = await world.enter('mandate/territory-lead');
    await judgeList(lead, readFileSync(path), { kind: 'academic' });
    const remarks = await remarksOf(world);
    assert.ok(remarks.includes('TWO_IDENTIFIERS 479806630.788375'), remarks.join('\n'));
    assert.ok(remarks.some((one) => one.startsWith('SIREN_SHARED')));
  },
);

storyWithData(
  laureates,
  'a digit lost is given back by the SIRET alone; the number of another register is left aside',
  async (world, path) => {
    const lead = await world.enter('mandate/territory-lead');
    const page = await judgeList(lead, readFileSync(path), { kind: 'startup' });
    assert.match(page.text, /Lignes refusées/);
    const remarks = await remarksOf(world);
    assert.ok(remarks.includes('SIREN_FROM_SIRET 901979211'), remarks.join('\n'));
    assert.ok(remarks.includes('SIREN_KEY_WRONG 741165001'));
  },
);

storyWithData(
  laureates,
  'a new territory imports its region’s laureates, and each keeps its sector',
  async (world, path) => {
    const lead = await territoryLead(world, 'Occitanie', 'occitanie@exemple.invalid');
    const columns = await sendOwnFile(lead, readFileSync(path));
    const filter = { kind: 'startup', filterColumn: '9', filterValues: 'Occitanie' };
    assert.match((await confirmImport(lead, await checkColumns(lead, columns, filter))).text, /Importé le/);
    const { rows } = await sql<{ sector: string; domains: string[]; subdomains: string[] }>`
    select r.cells ->> 7 as sector, a.domains, a.subdomains from register.import_row as r
    join register.actor as a on a.id = r.actor_id where r.cells ->> 9 = 'Occitanie' and r.cells ->> 7 <> ''`.execute(
      world.parts.database,
    );
    assert.ok(rows.length > 200, String(rows.length));
    const lost = rows.filter(
      ({ sector, domains, subdomains }) =>
        !shippedSectorsOf[sector]?.every((code) => domains.includes(code)) &&
        !subdomains.some((code) => code.endsWith(`.${plainWords(sector).replaceAll(' ', '-')}`)),
    );
    assert.deepEqual([...new Set(lost.map((one) => one.sector))], []);
  },
);
