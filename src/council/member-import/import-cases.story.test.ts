import assert from 'node:assert/strict';
import { caseBytes } from '../../../test/harness/cases.ts';
import { newAssembly, sendMembers } from '../../../test/harness/real-assembly.ts';
import { SeenPage, type Visitor } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';

const toInstall = (page: SeenPage): string[] =>
  page.root.querySelectorAll('tbody tr').map((row) =>
    row
      .querySelectorAll('th, td')
      .map((cell) => cell.text.replace(/\s+/g, ' ').replace(' (groupe à créer)', '').trim())
      .join('|'),
  );
const reference = [
  '1|Inès Tarvel|Écologie locale|3 avril 2026|i.tarvel@exemple.invalid',
  '2|Rémi Quinsol|Avenir commun|23 avril 2026|r.quinsol@exemple.invalid',
  '3|Léa Morvaz|Avenir commun|3 avril 2026|l.morvaz@exemple.invalid',
];

onPeople('a list of members reads the same in each form that councils have', async (world) => {
  const secretariat = await newAssembly(world, 4);
  const send = async (name: string) =>
    toInstall(await sendMembers(secretariat, caseBytes(`members/${name}`), name));
  for (const name of ['clean.csv', 'title-row.csv', 'list.xlsx', 'unicode-text.txt'])
    assert.deepEqual(await send(name), reference, name);
  assert.match((await send('mac-roman.csv'))[0] ?? '', /^2\|Rémi Quinsol\|/);
  assert.match((await send('first-name-column.csv'))[0] ?? '', /^1\|Inès TARVEL\|/);
  assert.deepEqual(
    await send('rne.csv'),
    ['1|Inès TARVEL', '2|Rémi QUINSOL', '3|Léa MORVAZ'].map(
      (one) => `${one}|Groupe non renseigné|15 mars 2026|non connu`,
    ),
  );
  const american = await sendMembers(
    secretariat,
    'Seat,Name,Group,Start\n1,A B,G,4/3/2026\n2,C D,G,4/23/2026\nTotal,2',
  );
  assert.match(american.text, /laissés de côté : ligne 4.*3 avril 2026.*23 avril 2026/);
});

const groupings = [
  "Code du département;Libellé du département;Code de la collectivité à statut particulier;Libellé de la collectivité à statut particulier;N° SIREN;Libellé de l'EPCI;Code de la commune de rattachement;Libellé de la commune de rattachement;Nom de l'élu;Prénom de l'élu;Code sexe;Date de naissance;Code de la catégorie socio-professionnelle;Libellé de la catégorie socio-professionnelle;Date de début du mandat;Libellé de la fonction;Date de début de la fonction",
  '38;Isère;;;999001001;Cc Du Haut;38998;Mont-Fictif;ORSOL;Paul;M;1975-02-01;34;Professeur;2026-03-15;;',
  '38;Isère;;;999001019;Cc Du Val;38999;Val-Fictif;TARVEL;Inès;F;1975-02-01;34;Professeur;15/03/26;Président;2026-04-09',
  '38;Isère;;;999001019;Cc Du Val;38999;Val-Fictif;TARVEL;Inès;F;1975-02-01;34;Professeur;15/03/26;Autre;2026-04-09',
  '73;Savoie;;;999001019;Cc Du Val;73999;Col-Fictif;MORVAZ;Léa;F;1975-02-01;34;Professeur;2026-03-22;;',
].join('\n');

async function sendChoosing(secretariat: Visitor, assembly: string): Promise<SeenPage> {
  const body = new FormData();
  body.append('file', new File([groupings], 'elus.csv'));
  body.append('assembly', assembly);
  const answer = await secretariat.raw('/conseil/membres/import', { method: 'POST', body });
  return new SeenPage(answer.status, '/conseil/membres/import', await answer.text(), answer.headers);
}

onPeople(
  'a file of the Répertoire that lists several assemblies asks which one, then installs it',
  async (world) => {
    const secretariat = await newAssembly(world, 4);
    const asked = await sendChoosing(secretariat, '');
    assert.equal(asked.status, 422);
    assert.match(asked.text, /plusieurs assemblées.*Cc Du Haut \(999001001\) ?Cc Du Val \(999001019\)/);
    assert.match(
      (await sendChoosing(secretariat, '38185')).text,
      /Cette assemblée n’est pas dans le fichier/,
    );
    const page = await sendChoosing(secretariat, '999 001 019');
    assert.deepEqual(toInstall(page), [
      '1|Inès TARVEL|Groupe non renseigné|15 mars 2026|non connu',
      '2|Léa MORVAZ|Groupe non renseigné|22 mars 2026|non connu',
    ]);
    assert.deepEqual(toInstall(await sendChoosing(secretariat, 'CC du val')), toInstall(page));
    assert.doesNotMatch(
      page.body,
      /1975-02-01|ORSOL/,
      'neither birth dates nor other assemblies travel with the form',
    );

    const download = page.form('Télécharger la liste à compléter (CSV)');
    const list = await secretariat.raw(download.action, {
      method: 'POST',
      body: new URLSearchParams(download.fields),
    });
    const completed = await sendMembers(
      secretariat,
      (await list.text()).replace('Groupe non renseigné', 'Majorité'),
    );
    assert.match(toInstall(completed)[0] ?? '', /^1\|Inès TARVEL\|Majorité\|/);

    const form = page.form('Installer ces 2 membres');
    const done = await secretariat.post(form.action, { ...form.fields, create: 'Groupe non renseigné' });
    assert.match(done.text, /Membres en exercice 2 sur 4 sièges/);
  },
);
