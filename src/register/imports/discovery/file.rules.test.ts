import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readDatasetAddresses } from '#sirene/online/datasets.rules.ts';
import { defaultCriteria } from './criteria.rules.ts';
import { readFindings } from './file.rules.ts';
import { keyOf } from './finding.rules.ts';

const interest = {
  criteria: defaultCriteria,
  communes: new Set(['75056']),
  sirens: new Set(['123456782']),
  today: '2026-11-23',
};

/** Reads the text in pieces of 150 bytes, which cut records and letters in two. */
async function read(text: string) {
  const bytes = Buffer.from(text);
  async function* pieces() {
    for (let at = 0; at < bytes.length; at += 150) yield bytes.subarray(at, at + 150);
  }
  const result = await readFindings(pieces(), interest);
  return result.ok ? [...result.value.findings.map(keyOf), result.value.unreadable] : result.refusals;
}

test('in the file of ratios a confidential 0 is unknown, a public 0 is zero, and a group’s accounts are left out', async () => {
  const lines = [
    '\ufeffsiren;date_cloture_exercice;Chiffre_d_affaires;type_bilan;confidentiality',
    '123456782;2025-03-31;0;C;Public',
    '123456782;2024-03-31;0;C;Partiellement confidentiel',
    '123456782;2023-03-31;900;K;Public',
    '123456782;2023-03-31;;C;Public',
    '123456782;2022-03-31;beaucoup;C;Public',
    '999999999;2025-12-31;5;C;Public',
    '123456782;2022-',
  ];
  assert.deepEqual(await read(lines.join('\r\n')), ['turnover 123456782 2025', 2]);
});

test('notices are read from an array, from lines and from a saved reply; a cut or foreign file is refused', async () => {
  const notice = {
    id: 'B20260011',
    registre: ['123 456 782'],
    familleavis: 'radiation',
    typeavis: 'annonce',
    dateparution: '2026-02-01',
    commercant: 'é"}{\\',
  };
  const reversal = {
    ...notice,
    id: 'B20260022',
    typeavis: 'rectificatif',
    radiationaurcs: JSON.stringify({ commentaire: "Rapport de radiation d'office" }),
    parutionavisprecedent: JSON.stringify({
      nomPublication: 'BODACC B',
      numeroParution: '2026001',
      numeroAnnonce: '1',
    }),
  };
  const array = JSON.stringify([notice, reversal]);
  for (const text of [
    array,
    `{"results":${array}}`,
    `${JSON.stringify(notice)}\n${JSON.stringify(reversal)}\n`,
  ])
    assert.deepEqual(await read(text), [
      'closure 123456782 B20260011',
      'cancellation 123456782 B20260011',
      0,
    ]);
  for (const text of [array.slice(0, -1), array.slice(0, -9)])
    assert.deepEqual(await read(text), ['FILE_DAMAGED']);
  assert.deepEqual(await read('nom,ville\nA,B\n'), ['FILE_UNKNOWN']);
});

test('a table of companies gives those of the criteria, without sole traders or non-diffusible ones', async () => {
  const head =
    'siren,nom_raison_sociale,statut_diffusion,nature_juridique,activite_principale,etat_administratif,tranche_effectif_salarie,siege.commune';
  const rows = ['O,5710,62.01Z', 'P,5710,62.01Z', 'O,1000,62.01Z', 'O,5710,10.71C'].map(
    (cells) => `111111118,ESSAI,${cells},A,2,75102`,
  );
  const table = [head, ...rows].join('\n');
  for (const text of [table, table.replaceAll('62.01Z', '6210Y')])
    assert.deepEqual(await read(text), ['company 111111118', 0]);
});

test('the public datasets are contacted only when the operator says "on"', () => {
  const faults: string[] = [];
  const own = { TOTEM_RECHERCHE_ENTREPRISES: 'http://127.0.0.1:1', TOTEM_RATIOS_URL: 'oui' };
  assert.deepEqual(
    [readDatasetAddresses(own, faults), faults],
    [{ bodacc: null, ratios: null }, ['TOTEM_RATIOS_URL']],
  );
  const on = readDatasetAddresses({ TOTEM_RECHERCHE_ENTREPRISES: 'on', TOTEM_BODACC_URL: 'off' }, []);
  assert.deepEqual([on.bodacc, on.ratios?.endsWith('/ratios_inpi_bce')], [null, true]);
});
