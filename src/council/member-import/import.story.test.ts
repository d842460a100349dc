import assert from 'node:assert/strict';
import { declaredSeals, verifyTable } from '#journal/public.ts';
import { choiceWords, personWords, previewWords, uploadWords } from '#kit/imports/messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { eraseAddress } from '../../../test/harness/community-steps.ts';
import { listFixture } from '../../../test/harness/import-file.ts';
import { accepted, laterOn } from '../../../test/harness/own-council.ts';
import { newAssembly, newCouncil, sendMembers } from '../../../test/harness/real-assembly.ts';
import { outbox, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { correctionWords } from '../members/correction.messages.ts';
import { membersImportWords as w } from './import.messages.ts';
import { renewalWords } from './renewal.messages.ts';

const importPath = '/conseil/membres/import';
const renewalPath = '/conseil/membres/renouvellement';
const head = 'N° de siège;Nom;Groupe;Début;E-mail';

async function upload(
  clerk: Visitor,
  path: string,
  content: string | Uint8Array,
  answers = {},
  name = 'elus.csv',
): Promise<SeenPage> {
  const form = (await clerk.get(path)).form(uploadWords.next);
  return clerk.send(form, { file: new File([Buffer.from(content)], name), ...answers });
}

async function exported(clerk: Visitor, path: string): Promise<Uint8Array> {
  return new Uint8Array(await (await clerk.raw(path)).arrayBuffer());
}

async function openTerms(world: World, table: 'council.seat' | 'council.substitute'): Promise<string> {
  const people = await storedRows(world, 'people.person');
  const terms = (await storedRows(world, table)).filter((one) => one['ends_on'] === null);
  const nameOf = (id: unknown): unknown => people.find((one) => one['id'] === id)?.['name'];
  return terms
    .map((one) => `${one['number']} ${nameOf(one['person_id'])}`)
    .sort()
    .join(', ');
}

onPeople(
  'a list with communes, functions and substitutes is imported, exported and renewed',
  async (world) => {
    await laterOn(world, '2026-12-01T09:00:00Z');
    const clerk = await newCouncil(world);
    await accepted(clerk, '/conseil/assemblee', {
      name: 'Conseil',
      profile: 'community',
      seats: '6',
      sourceTitle: 'Arrêté',
    });
    const list = listFixture('council/substitutes-beside.csv');
    const asked = await upload(clerk, importPath, list);
    const preview = await clerk.send(asked.form(choiceWords.check), { starts: '2026-04-12' });
    await clerk.send(preview.form(filled(w.save, 4)));
    assert.equal(
      await openTerms(world, 'council.seat'),
      '1 Lise ORVANNE, 2 Malo BRÉCOURT, 3 Inès TESSANDIER',
    );
    assert.equal(await openTerms(world, 'council.substitute'), '2 Léa FAUVARQUE');
    assert.equal(
      (await storedRows(world, 'people.mandate', { role: 'council_president', starts_on: '2026-04-12' }))
        .length,
      1,
    );
    assert.equal(
      (await storedRows(world, 'council.member_precedence', { vice_president_rank: 2 })).length,
      1,
    );

    const correction = (await clerk.get('/conseil/membres/2/correction')).form(correctionWords.save);
    await clerk.send(correction, { commune: '' });
    (await upload(clerk, importPath, list)).shows(previewWords.nothing);
    assert.equal((await storedRows(world, 'council.member_commune')).length, 2);

    const namesakes = await upload(clerk, importPath, listFixture('council/rne-namesakes.csv'));
    assert.doesNotMatch(namesakes.body, /\/19\d\d/);
    await clerk.send(namesakes.form(filled(w.confirm, 2)));
    for (const lang of ['', '/en'])
      for (const type of ['csv', 'xlsx']) {
        const own = await exported(clerk, `${lang}/conseil/membres.${type}`);
        (await upload(clerk, importPath, own, {}, `membres.${type}`)).shows(previewWords.nothing);
      }

    const elected = [
      'Nom;Courriel;Fonction;Suppléant',
      'Orvanne-Estival Lise;l.orvanne@agglo.example;1re vice-présidente;Paul Garneaux',
      'Léa Fauvarque;;Présidente;Malo Brécourt',
    ].join('\n');
    // The second renewal corrects the first.
    for (const day of ['2026-12-01', '2026-12-15']) {
      let page = await upload(clerk, renewalPath, elected, { day, seats: '3' });
      const first = page.root.querySelector('input[type=radio][value^="readdress"]');
      if (first) {
        const answer = { [first.getAttribute('name') ?? '']: first.getAttribute('value') ?? '' };
        page = await clerk.send(page.form(choiceWords.check), answer);
        assert.equal(page.rows(filled(renewalWords.leaving, 3)).length, 3);
      }
      await clerk.send(page.form(renewalWords.confirm));
      assert.equal(await openTerms(world, 'council.seat'), '1 Lise ORVANNE, 2 Léa FAUVARQUE');
      assert.equal(await openTerms(world, 'council.substitute'), '1 Paul Garneaux, 2 Malo BRÉCOURT');
      const mandates = await storedRows(world, 'people.mandate', { role: 'council_member' });
      const substitutes = (await storedRows(world, 'council.substitute')).filter(
        (one) => one['ends_on'] === null,
      );
      for (const { person_id } of substitutes)
        assert.equal(
          mandates.filter((one) => one['person_id'] === person_id && one['ends_on'] === null).length,
          1,
        );
    }
    assert.equal((await storedRows(world, 'council.renewal')).length, 2);
    assert.equal((await storedRows(world, 'people.person', { email: 'l.orvanne@agglo.example' })).length, 1);
    assert.doesNotMatch(
      JSON.stringify((await storedRows(world, 'totem.import_choice')).map((one) => one['choices'])),
      /\/19\d\d|Orvanne/i,
    );
    for (const seal of await declaredSeals())
      if (/^(council|people)\./.test(seal.table))
        assert.deepEqual((await verifyTable(world.ctx, seal)).faults, [], seal.name);
  },
);

const groupings = [
  "Code du département;N° SIREN;Libellé de l'EPCI;Libellé de la commune de rattachement;Nom de l'élu;Prénom de l'élu;Code sexe;Date de naissance;Date de début du mandat;Libellé de la fonction",
  '38;999001001;Cc Du Haut;Mont-Fictif;ORSOL;Paul;M;1975-02-01;2026-03-15;',
  '38;999001019;Cc Du Val;Val-Fictif;TARVEL;Inès;F;1975-02-01;15/03/26;Président',
  '73;999001019;Cc Du Val;Col-Fictif;MORVAZ;Léa;F;1975-02-01;2026-03-22;',
].join('\n');

onPeople('a program sends the list as text', async (world) => {
  const clerk = await newAssembly(world, 4);
  const post = (path: string, fields: string[][]): Promise<Response> =>
    clerk.raw(`${importPath}/${path}`, {
      method: 'POST',
      body: new URLSearchParams(fields as [string, string][]),
    });
  const textIn = (page: SeenPage): string =>
    page.root.querySelector('input[name=text]')?.getAttribute('value') ?? '';

  const several = await upload(clerk, importPath, groupings);
  assert.deepEqual(several.refusals(w), { assembly: 'ASSEMBLY_TO_CHOOSE' });
  assert.deepEqual((await upload(clerk, importPath, groupings, { assembly: '38185' })).refusals(w), {
    assembly: 'ASSEMBLY_NOT_IN_FILE',
  });
  for (const assembly of ['999 001 019', 'CC du val']) {
    const body = new FormData();
    body.append('file', new File([groupings], 'elus.csv'));
    body.append('assembly', assembly);
    const html = await (await clerk.raw(importPath, { method: 'POST', body })).text();
    assert.match(html, /name="text" value="[^"]*TARVEL[^"]*2026-03-15[^"]*MORVAZ/);
    assert.doesNotMatch(html, /1975|ORSOL/, 'neither birth dates nor other assemblies travel');
  }

  const faulty = await sendMembers(clerk, `${head}\n1;Un;A;12/04/2026;\n9;=Deux;B;12/04/2026;`);
  assert.equal(faulty.status, 422);
  for (const text of [textIn(faulty), '', `${head}\n1;"ouvert`])
    assert.equal(
      (
        await post('confirmation', [
          ['text', text],
          ['create', 'A'],
          ['create', 'B'],
        ])
      ).status,
      422,
    );

  const good = `${head}\r\n1;Élu 1;Écologistes;12/04/2026;elu-1@exemple.invalid\r\n2;Élu 2;ECOLOGISTES;12/04/2026;\r\n4;Élu 4;Majorité;2026-05-01;`;
  const text = textIn(
    await sendMembers(clerk, new Uint8Array(Buffer.from(good, 'latin1')), 'membres.csv', 'windows-1252'),
  );
  const sent = [
    ['text', text],
    ['dates', 'day-first'],
    ['once', 'une-cle-de-programme'],
    ['create', 'Écologistes'],
  ];
  assert.equal((await post('confirmation', sent)).status, 422, 'a group was not agreed to');
  assert.equal(await openTerms(world, 'council.seat'), '');
  for (const _ of ['first', 'again'])
    assert.equal((await post('confirmation', [...sent, ['create', 'Majorité']])).status, 303);
  assert.equal(await openTerms(world, 'council.seat'), '1 Élu 1, 2 Élu 2, 4 Élu 4');
  assert.equal((await storedRows(world, 'council.seat', { starts_on: '2026-04-12' })).length, 2);

  const template = await (await clerk.raw('/conseil/membres/modele.csv')).text();
  assert.ok((await sendMembers(clerk, template.replace('\n1,', '\n3,'))).has('button', filled(w.confirm, 1)));
  const unread = {
    'membres.csv': '%PDF-1.7',
    'vide.csv': '',
    'membres.txt': `${head}\n1;"ouvert;G;2026-01-01;`,
  };
  for (const [name, content] of Object.entries(unread)) {
    const page = await sendMembers(clerk, content, name);
    assert.equal(page.status, 422, name);
    assert.ok(page.root.querySelector('#f-file-about .field-error'), name);
  }
});

story('nobody real is imported into a rehearsal', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const page = await clerk.get(importPath);
  page.shows(w.rehearsalOnly);
  assert.equal(page.root.querySelector('input[type="file"]'), null);
  const text = `${head}\n1;A;B;2026-01-01;`;
  for (const sent of [
    await sendMembers(clerk, text),
    await clerk.post(`${importPath}/confirmation`, { text }),
  ]) {
    assert.equal(sent.status, 422);
    sent.shows(w.IMPORT_NOT_IN_REHEARSAL);
  }
});

onPeople('an import mails the new members only when asked to', async (world) => {
  await laterOn(world, '2026-12-01T09:00:00Z');
  const clerk = await newCouncil(world);
  await accepted(clerk, '/conseil/assemblee', {
    name: 'Conseil',
    profile: 'community',
    seats: '6',
    sourceTitle: 'Arrêté',
  });
  for (const [name, answers, count] of [
    ['Orvanne', {}, 0],
    ['Tessandier', { notify: 'yes' }, 1],
  ] as const) {
    const to = `${name.toLowerCase()}@exemple.invalid`;
    const preview = await upload(
      clerk,
      importPath,
      `${head}\n${count + 1};Lise ${name};;2026-04-12;${to}\n`,
      answers,
    );
    await clerk.send(preview.form(filled(w.confirm, 1)));
    assert.equal((await storedRows(world, 'people.person', { email: to })).length, 1);
    assert.equal((await outbox(world, { to })).length, count);
  }
});

onPeople('a list does not bring back an erased person', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await saveForm(team, '/acteurs/nouveau', { name: 'Onyx', kind: 'startup' });
  await saveForm(team, '/acteurs/onyx/contacts/nouveau', { email: 'remi@onyx.invalid' });
  await eraseAddress(world, 'remi@onyx.invalid');
  const clerk = await newCouncil(world);
  await accepted(clerk, '/conseil/assemblee', {
    name: 'Conseil',
    profile: 'community',
    seats: '6',
    sourceTitle: 'Arrêté',
  });
  const rows = [
    '1;Lise Orvanne;;2026-04-12;lise@onyx.invalid',
    '2;Rémi Salvan;;2026-04-12;remi@onyx.invalid',
  ];
  const preview = (await upload(clerk, importPath, [head, ...rows].join('\n'))).shows(personWords.erased);
  await clerk.send(preview.form(filled(w.confirm, 1)));
  assert.equal(await openTerms(world, 'council.seat'), '1 Lise Orvanne');
});
