import assert from 'node:assert/strict';
import {
  figureGrid,
  figureOptions,
  presentedFigure,
  presentFigure,
} from '../../../../test/harness/figure-steps.ts';
import { story } from '../../../../test/harness/world.ts';
import { gridWords } from './figures/messages.ts';

const file = '/candidatures/digital-grenoble-repetition';
const question = `${file}/dossier/questions/entrepreneurs`;
const answerLabel = 'Votre réponse';

story('the team reads what is missing, in progress, left blank and waived', async ({ enter }) => {
  const editor = await enter('mandate/territory-editor');
  (await editor.get(`${file}/dossier`)).shows('Candidature d’essai', 'Il manque 14 éléments');
  const { text } = await editor.get(`${file}/dossier/verification`);
  assert.match(text, /Réponses encore en cours/);
  assert.match(text, /Raison : Statistique locale introuvable/);
  assert.match(text, /été 2014/);
});

story('an answer is saved, then the next question opens', async ({ enter }) => {
  const editor = await enter('mandate/territory-editor');
  const page = await editor.get(question);
  const next = await editor.submit(page, 'Enregistrer et continuer', {
    [answerLabel]: 'Les entrepreneurs\nprésident.',
    'Cette réponse est prête': 'yes',
  });
  assert.match(next.path, /questions\/gouvernance#question-gouvernance$/);
  const again = await editor.get(question);
  assert.match(again.text, /Enregistré le .* par Contributeur 1 \(fictif\)/);
  assert.equal(again.form('Enregistrer').fields['text'], 'Les entrepreneurs\nprésident.');
  assert.equal(again.form('Enregistrer').fields['version'], '1');
});

story(
  'two editors on one question: the second is refused, sees both texts, and nothing is lost',
  async ({ enter }) => {
    const first = await enter('mandate/territory-editor');
    const second = await enter('mandate/territory-editor-2');
    const seenByFirst = await first.get(question);
    const seenBySecond = await second.get(question);
    await first.submit(seenByFirst, 'Enregistrer', { [answerLabel]: 'Texte du premier' });
    const refused = await second.submit(seenBySecond, 'Enregistrer', { [answerLabel]: 'Texte du second' });
    assert.equal(refused.status, 422);
    assert.match(refused.text, /Deux versions de cette réponse/);
    assert.match(refused.text, /Texte du premier/);
    assert.match(refused.text, /Texte du second/);
    assert.match(refused.text, /Contributeur 1 \(fictif\) a enregistré/);
    assert.equal((await first.get(question)).form('Enregistrer').fields['text'], 'Texte du premier');

    const merged = refused.form('Enregistrer le texte fusionné').fields['text'] ?? '';
    assert.equal(merged, 'Texte du second\n\nTexte du premier');
    const kept = await second.submit(refused, 'Enregistrer le texte fusionné');
    assert.equal(kept.status, 200);
    assert.equal(kept.form('Enregistrer').fields['text'], merged);
  },
);

story(
  'in a conflict, keeping mine replaces theirs knowingly, and both stay in the revisions',
  async ({ enter, source }) => {
    const first = await enter('mandate/territory-editor');
    const second = await enter('mandate/territory-editor-2');
    const seen = await second.get(question);
    await first.submit(await first.get(question), 'Enregistrer', { [answerLabel]: 'Le sien' });
    const refused = await second.submit(seen, 'Enregistrer', { [answerLabel]: 'Le mien' });
    const kept = await second.submit(refused, 'Garder la mienne');
    assert.equal(kept.form('Enregistrer').fields['text'], 'Le mien');
    const connection = await source.acquire();
    const { rows } = await connection.query(
      "select text from label.answer_revision where question = 'entrepreneurs' order by version",
      [],
    );
    source.release(connection);
    assert.deepEqual(
      rows.map((row) => (row as { text: string }).text),
      ['Le sien', 'Le mien'],
    );
  },
);

story(
  'a blank without a reason is refused with the text kept; with one it is an answer',
  async ({ enter }) => {
    const editor = await enter('mandate/territory-editor');
    const page = await editor.get(question);
    const refused = await editor.submit(page, 'Laisser vide', {
      [answerLabel]: 'Un début',
      'Raison de l’absence de réponse': '  ',
    });
    assert.equal(refused.status, 422);
    assert.match(refused.text, /Indiquez pourquoi vous laissez cet élément vide/);
    assert.equal(refused.form('Enregistrer').fields['text'], 'Un début');
    await editor.submit(refused, 'Laisser vide', { 'Raison de l’absence de réponse': 'Pas encore désigné' });
    assert.match((await editor.get(`${file}/dossier/verification`)).text, /Raison : Pas encore désigné/);
  },
);

story(
  'a figure is chosen among rivals shown with their proof, or left blank with a reason',
  async ({ enter }) => {
    const editor = await enter('mandate/territory-editor');
    const grid = await figureGrid(editor, file);
    const rivals = figureOptions(grid, 'emplois');
    for (const value of ['40 000', '15 000'])
      assert.ok(
        rivals.some(({ text }) => text.includes(value)),
        value,
      );
    const unexplained = await presentFigure(editor, file, 'emplois', 'none');
    assert.equal(unexplained.status, 422);
    assert.match(unexplained.text, /Indiquez pourquoi vous laissez cet élément vide/);
    const { fields, action } = grid.form(gridWords.save);
    const forged = await editor.post(action, {
      ...fields,
      'figure-emplois': '00000000-0000-7000-8000-000000000000',
    });
    assert.equal(forged.status, 422);
    assert.match(forged.text, /pas disponible pour cet indicateur/);
    const id = rivals.find(({ text }) => text.includes('15 000'))?.value ?? '';
    const kept = await presentFigure(editor, file, 'emplois', id);
    assert.equal(presentedFigure(kept, 'emplois'), id);
    assert.match(kept.root.querySelector('#chiffre-emplois .figure-row-proof')?.text ?? '', /Périmètre/);
  },
);

story(
  'everything missing is told at once, each linked to its page; the waived item is not asked',
  async ({ enter }) => {
    const editor = await enter('mandate/territory-editor');
    const page = await editor.get(`${file}/dossier/verification`);
    const links = page.root.querySelectorAll('main section a').map((link) => link.getAttribute('href') ?? '');
    const missing = [
      ...[
        'masse-critique',
        'entrepreneurs',
        'programmes',
        'accelerateurs',
        'achats-publics',
        'experimentation',
      ].map((key) => `${file}/dossier/questions/${key}`),
      ...['emplois', 'capital-amorcage', 'capital-risque', 'capital-developpement', 'evenements'].map(
        (key) => `${file}/dossier/chiffres#chiffre-${key}`,
      ),
      `${file}/dossier/pieces#dossier-type`,
      `${file}/dossier/pieces#deliberation`,
    ];
    for (const path of missing) assert.ok(links.includes(path), path);
    assert.ok(!links.includes(`${file}/dossier/questions/directeur`));
    assert.match(page.text, /Il manque 14 éléments/);
    for (const path of missing) assert.equal((await editor.get(path.replace(/#.*/, ''))).status, 200, path);
  },
);

const addresses = [
  '/dossier',
  '/dossier/questions/entrepreneurs',
  '/dossier/chiffres/emplois',
  '/dossier/verification',
  '/depot',
  '/depots/1',
];

story('whoever is not of the team finds nothing at any address of the file', async ({ enter, visitor }) => {
  for (const mandate of [
    'mandate/council-member-12',
    'mandate/council-president',
    'mandate/expert',
    'mandate/operator',
    'mandate/administrator',
  ]) {
    const outsider = await enter(mandate);
    for (const address of addresses) {
      const page = await outsider.get(file + address);
      assert.equal(page.status, 404, `${mandate} ${address}`);
      const unknown = await outsider.get(`/candidatures/nulle-part${address}`);
      assert.equal(
        unknown.withStatus(404).text,
        page.text,
        'the same page as for a file that does not exist',
      );
      if (address === '/dossier' || address.endsWith('/verification') || address.includes('/depots'))
        continue;
      const posted = await outsider.post(file + address, {
        act: 'save',
        text: 'x',
        version: '0',
        attests: 'yes',
      });
      assert.equal(posted.status, 404, `POST ${mandate} ${address}`);
    }
  }
  for (const address of addresses) {
    const page = await visitor().raw(file + address);
    assert.equal(page.status, 303, 'a visitor is asked to sign in, whether the file exists or not');
  }
});
