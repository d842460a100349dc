import assert from 'node:assert/strict';
import {
  figureGrid,
  figureOptions,
  presentedFigure,
  presentFigure,
  takeCount,
} from '../../../../test/harness/figure-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { fileEverything, openDraft } from '../../../../test/harness/territories.ts';
import { story } from '../../../../test/harness/world.ts';
import { gridWords } from '../dossier/figures/messages.ts';

const file = '/candidatures/digital-grenoble-repetition';
const comparison = `${file}/depots/comparaison`;

story(
  'two filed versions are compared word by word; the draft is compared by its team only',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    assert.match((await lead.get(comparison)).text, /Il faut au moins deux versions/);
    const write = async (text: string) =>
      lead.submit(await lead.get(`${file}/dossier/questions/projet`), 'Enregistrer', {
        'Votre réponse': text,
      });
    await write('Trois axes pour dix ans');
    await fileEverything(lead, file);
    await write('Quatre axes pour dix ans');
    await presentFigure(lead, file, 'entreprises', 'none', 'Les sources se contredisent');
    await fileEverything(lead, file);
    await write('Quatre axes pour vingt ans');

    const office = await world.enter('mandate/programme-office');
    for (const reader of [lead, office]) {
      const page = await reader.get(`${comparison}?de=1&a=2`);
      assert.equal(page.root.querySelector('del')?.text, '[retiré] Trois [fin]');
      assert.equal(page.root.querySelector('ins')?.text, '[ajouté] Quatre [fin]');
      assert.match(page.text, /1 mot ajouté, 1 mot retiré/);
      assert.match(
        page.text,
        /Avant 5\d\d entreprises.* Source : .*Après Laissé vide : Les sources se contredisent/,
      );
      assert.doesNotMatch(page.text, /vingt/);
    }
    assert.match((await lead.get(`${comparison}?de=2&a=brouillon`)).text, /\+ ?\[ajouté\] vingt/);
    assert.match((await lead.get(`${comparison}?de=2&a=2`)).text, /Les deux versions sont identiques/);
    assert.equal((await office.get(`${comparison}?de=2&a=brouillon`)).status, 404);
    assert.doesNotMatch((await office.get(comparison)).text, /brouillon actuel/);
    assert.equal((await lead.get(`${comparison}?de=1&a=3`)).status, 404);
  },
);

story('a new file begins with what was deposited last time, taken by a button', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await fileEverything(lead, file);
  const next = await openDraft(lead, 'Digital Grenoble 2027', '200040715');
  const question = `${next}/dossier/questions/projet`;
  const page = await lead.get(question);
  assert.match(page.text, /Votre réponse précédente Digital Grenoble \(essai\), version 1 .* Trois axes/);
  assert.match(page.text, /Lire les \d autres réponses/);
  assert.equal(page.form('Enregistrer').fields['text'], '', 'nothing is taken silently');
  const taken = await lead.submit(page, 'Reprendre ce texte');
  assert.match(taken.form('Enregistrer').fields['text'] ?? '', /^Trois axes/);
  assert.throws(() => taken.form('Reprendre ce texte'), /no form/, 'a text that is there is never replaced');
});

story('what the register counts becomes a figure with its source once the team takes it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const page = await figureGrid(lead, file);
  const [offer] = figureOptions(page, 'entreprises');
  const [, count = ''] = /^(\d+) entreprises · Compté dans l’annuaire/.exec(offer?.text ?? '') ?? [];
  assert.ok(Number(count) > 0, offer?.text);
  assert.match(page.text, /Périmètre : Grenoble-Alpes-Métropole \(200040715\)/);
  const taken = await takeCount(lead, file, 'entreprises');
  const [kept, ...more] = figureOptions(taken, 'entreprises').filter(({ text }) => text.includes('Annuaire'));
  assert.deepEqual([presentedFigure(taken, 'entreprises'), more], [kept?.value, []]);
  assert.match(kept?.text ?? '', new RegExp(`^${count} entreprises`));
  assert.match(kept?.text ?? '', /23 novembre 2026$/);
  const listed =
    page.root.querySelectorAll('#chiffre-entreprises details a').at(-1)?.getAttribute('href') ?? '';
  assert.match((await world.visitor().get(listed)).text, new RegExp(`${count} `), 'the list shows as many');
});

story('a count tells nobody else where a file is prepared, and is filed like any figure', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const secret = await openDraft(lead, 'Secret', '38185');
  const taken = await takeCount(lead, secret, 'entreprises');
  assert.match(taken.text, /Grenoble \(38185\)/);
  for (const path of ['/', '/chiffres/entreprises-numeriques', '/sources'])
    assert.doesNotMatch((await world.visitor().get(path)).text, /38185|Compté dans l’annuaire/, path);
  const other = await figureGrid(lead, file);
  assert.doesNotMatch(other.text, /38185/);
  const forged = { 'figure-entreprises': presentedFigure(taken, 'entreprises') };
  assert.equal(
    (await lead.post(other.path, { ...other.form(gridWords.save).fields, ...forged })).status,
    422,
  );
  const filed = await lead.get(await fileEverything(lead, secret));
  assert.match(filed.text, /Grenoble \(38185\)\. Source : Annuaire/);
  const { id } = await storedRow(world, 'label.candidature', { slug: secret.split('/').at(-1) });
  const { content } = await storedRow(world, 'label.deposit', { candidature_id: id });
  assert.partialDeepStrictEqual(content, {
    placeNames: ['Grenoble'],
    figures: [{ figure: { given: { places: ['38185'], shortPerimeter: { fr: 'Grenoble' } } } }],
  });
});
