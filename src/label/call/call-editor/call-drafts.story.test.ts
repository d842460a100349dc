import assert from 'node:assert/strict';
import { formWords } from '#kit/forms/messages.ts';
import { story } from '../../../../test/harness/world.ts';
import { draftCallWords } from '../calls/editor.messages.ts';

const drafts = '/appels/brouillons';
const draft = `${drafts}/capitales-2027`;
const names = { 'Nom en français': 'Capitales 2027', 'Nom en anglais': 'Capitals 2027' };

story(
  'an edition is written from a blank page by forms alone, is told all that it lacks, and is published',
  async ({ enter, visitor }) => {
    const office = await enter('mandate/programme-office');
    const begun = await office.submit(await office.get(drafts), 'Ouvrir le brouillon', names);
    assert.equal(begun.path, draft);
    assert.match(begun.text, /3 points à corriger avant de publier/);
    assert.match(begun.text, /C1 › Points évalués \(français\) : à remplir/);
    await office.submit(begun, 'Ajouter un critère');
    await office.submit(await office.get(`${draft}/cadre`), 'Enregistrer', {
      'À qui l’appel s’adresse (français)': 'des capitales',
      'À qui l’appel s’adresse (anglais)': 'capitals',
      'Ouvre le': '2027-06-01',
      'Ferme le': '2027-03-31',
      'Forme de l’appel': 'dated',
      'Note la plus haute': '5',
      'Note la plus basse': '0',
      'Par pas de': '1',
      'Seuil de l’ensemble': '6',
    });
    for (const [key, weight] of [
      ['C1', '60'],
      ['C2', '30'],
    ] as const)
      await office.submit(await office.get(`${draft}/${key}`), 'Enregistrer', {
        'Nom (français)': `Élan ${key}`,
        'Nom (anglais)': `Drive ${key}`,
        'Points évalués (français)': 'Le projet',
        'Points évalués (anglais)': 'The project',
        'Poids, en %': weight,
        Seuil: '2,5',
      });
    const refused = await office.get(draft);
    assert.match(refused.text, /La date de clôture est antérieure à la date d’ouverture/);
    assert.match(refused.text, /Le total des poids des critères est de 90 %, au lieu de 100 %/);
    assert.match(refused.text, /Le seuil est hors de l’échelle des notes : l’ensemble/);
    assert.match(refused.text, /Somme des poids : 90 %/);
    const { root } = await office.get(`${draft}/cadre`);
    const isOpen = (name: string) => root.querySelector(`details[open] [name="${name}"]`) !== null;
    assert.deepEqual([isOpen('threshold'), isOpen('numerusClausus')], [true, false]);
    assert.throws(() => refused.form('Publier cette version'), /no form with a button/);
    const forced = await office.post(draft, {
      act: 'publish',
      version: refused.form('Ajouter un critère').fields['version'] ?? '',
    });
    assert.match(forced.text, /3 points à corriger avant de publier/, 'the act refuses as the page does');
    assert.equal((await visitor().get('/appels/capitales-2027')).status, 404);
    await office.submit(await office.get(`${draft}/cadre`), 'Enregistrer', {
      'Ferme le': '2027-09-30',
      'Seuil de l’ensemble': '3',
    });
    await office.submit(await office.get(`${draft}/C2`), 'Enregistrer', { 'Poids, en %': '40' });
    const published = await office.submit(await office.get(draft), 'Publier cette version');
    assert.equal(published.path, '/appels/capitales-2027');
    const seen = await visitor().get('/appels/capitales-2027');
    assert.match(
      seen.text,
      /Chaque critère est noté de 0 à 5, par pas de 1\. Le total des poids des critères est de 100 %/,
    );
    assert.match(seen.text, /Poids : 60 %\. Seuil : 2,5\./);
    assert.equal((await office.get(draft)).status, 404, 'a published draft is no longer one');
  },
);

story(
  'questions, rules and worked cases: added, ordered, and a case judged otherwise keeps the edition back',
  async ({ enter }) => {
    const office = await enter('mandate/programme-office');
    const start = { ...names, 'Partir de': 'french-tech-2019' };
    const begun = await office.submit(await office.get(drafts), 'Ouvrir le brouillon', start);
    assert.equal(begun.root.querySelector('#fine'), null, 'it has no deadline yet');
    const dated = await office.send(begun.form(draftCallWords.saveDates), { closes: '30/09/2027' });
    const settings = (await office.get(`${draft}/cadre`)).form('Enregistrer').fields;
    assert.deepEqual([settings['kind'], settings['closes']], ['dated', '2027-09-30']);
    assert.match(
      dated.text,
      /Le brouillon peut être publié/,
      'what a published edition asks for holds together',
    );
    let page = await office.submit(await office.get(`${draft}/C1`), 'Ajouter : question');
    page = await office.submit(await office.get(`${draft}/C1`), 'Ajouter : question');
    const ask = (rank: number) => `questions.${rank}.ask.fr`;
    const { fields, action } = (await office.get(`${draft}/C1`)).form('Ajouter : question');
    await office.post(action, {
      ...fields,
      [ask(0)]: 'Première ?',
      [ask(1)]: 'Seconde ?',
      act: 'up:questions.1',
    });
    page = await office.get(`${draft}/C1`);
    const kept = page.form('Ajouter : question').fields;
    assert.deepEqual([kept[ask(0)], kept[ask(1)]], ['Seconde ?', 'Première ?']);
    assert.equal(kept['questions.0.key'], 'c1-question-2', 'a question keeps its key when it moves');
    assert.match(page.text, /Question 1 › Pourquoi elle est posée \(français\) : à remplir/);
    assert.doesNotMatch(page.text, /\(anglais\) : à remplir/);
    await office.post(action, { ...kept, act: 'remove:questions.0' });
    await office.post(action, {
      ...(await office.get(`${draft}/C1`)).form('Ajouter : question').fields,
      act: 'remove:questions.0',
    });
    const rules = await office.get(`${draft}/regles`);
    const typed = rules.form('Ajouter : règle').fields;
    const board =
      Object.keys(typed)
        .find((name) => typed[name] === 'board-12')
        ?.replace(/key$/, '') ?? '';
    await office.post(`${draft}/regles`, { ...typed, [`${board}values.0.value`]: '13', act: 'save' });
    const judged = await office.get(draft);
    assert.match(judged.text, /L’exemple « .* » ne donne pas le résultat attendu\. Résultat obtenu/);
  },
);

story(
  'two people on one page: the second is refused, with both texts; on two pages, both are saved',
  async ({ enter }) => {
    const one = await enter('mandate/programme-office');
    const other = await enter('mandate/programme-office');
    await one.submit(await one.get(drafts), 'Ouvrir le brouillon', names);
    const [mine, theirs] = [await one.get(`${draft}/C1`), await other.get(`${draft}/C1`)];
    const frame = await other.get(`${draft}/cadre`);
    await other.submit(theirs, 'Enregistrer', { 'Nom (français)': 'Ambition' });
    const refused = await one.submit(mine, 'Enregistrer', { 'Nom (français)': 'Élan' });
    assert.equal(refused.status, 409);
    assert.match(refused.text, /Un collègue a enregistré cette page avant vous/);
    assert.match(refused.text, /Nom Ambition Élan/);
    assert.equal(refused.form('Enregistrer').fields['name.fr'], 'Élan', 'what was typed is kept');
    assert.equal((await one.get(`${draft}/C1`)).form('Enregistrer').fields['name.fr'], 'Ambition');
    const saved = await other.submit(frame, 'Enregistrer', { 'Ouvre le': '2027' });
    assert.equal(saved.status, 200, 'nobody else had touched the frame');
    const forced = await one.submit(refused, 'Enregistrer');
    assert.equal(forced.form('Enregistrer').fields['name.fr'], 'Élan', 'who read both may decide');
    const stale = await one.post(draft, { act: 'abandon', version: '1' });
    assert.equal(stale.status, 409);
    assert.match(stale.text, /Le brouillon a changé entre-temps/);
  },
);

story(
  'an erratum says what it changes and for whom; the difference is read; a candidature stays under its version',
  async ({ enter, visitor }) => {
    const office = await enter('mandate/programme-office');
    const list = await office.get(drafts);
    const begun = await office.submit(list, 'Préparer un erratum', { Appel: 'french-tech-2014' });
    assert.match(begun.text, /Indiquez ce que cette version change et qui est concerné/);
    const again = await office.submit(list, 'Préparer un erratum', { Appel: 'french-tech-2014' });
    assert.match(again.text, /Un brouillon de cet appel est déjà ouvert/);
    const path = `${drafts}/french-tech-2014`;
    await office.submit(await office.get(`${path}/cadre`), 'Enregistrer', {
      'Ce que cette version change, et pour qui (français)':
        'Deux mois de vérification, pour les nouveaux dossiers.',
      'Ce que cette version change, et pour qui (anglais)': 'Two months to check, for new files.',
      'Mois pour vérifier qu’un dossier est complet': '2',
    });
    const ready = await office.get(path);
    assert.match(ready.text, /Mois pour vérifier qu’un dossier est complet 1 2/);
    await office.submit(ready, 'Publier cette version');
    const seen = await visitor().get('/appels/french-tech-2014');
    assert.match(seen.text, /Ce que cette version change Deux mois de vérification/);
    assert.match(
      seen.text,
      /Modifications depuis la version 1.*Durées et plafonds › Mois pour vérifier .* 1 2/,
    );
    const rows = seen.root.querySelectorAll(
      'section[aria-label="Modifications depuis la version 1"] tbody tr',
    );
    assert.equal(rows.length, 1, 'nothing else is said to differ');
    assert.match(
      (await visitor().get('/appels/french-tech-2014?version=1')).text,
      /ne s’applique plus aux nouvelles candidatures/,
    );
    const lead = await enter('mandate/territory-lead');
    const dossier = await lead.get('/candidatures/digital-grenoble-repetition/dossier');
    assert.match(dossier.text, /L’appel a été corrigé : version 2 Deux mois de vérification/);
    assert.match(dossier.text, /La version 1 continue de s’appliquer à votre candidature/);
  },
);

story('a draft goes out and comes back as JSON; what is no call is refused whole', async ({ enter }) => {
  const office = await enter('mandate/programme-office');
  await office.submit(await office.get(drafts), 'Ouvrir le brouillon', names);
  const page = await office.get(`${draft}/fichier`);
  const file = JSON.parse(page.form('Remplacer le brouillon').fields['file'] ?? '') as { slug: string };
  const misshapen = { ...file, slug: 'autre', criteria: 'cinq', name: 'Capitales' };
  const refused = await office.submit(page, 'Remplacer le brouillon', {
    'Définition de l’appel (JSON)': JSON.stringify(misshapen),
  });
  assert.equal(refused.status, 422);
  assert.match(refused.text, /« criteria » est absent.*« name » est absent/s);
  const whole = { ...file, slug: 'autre', name: { fr: 'Capitales de 2027', en: 'Capitals of 2027' } };
  const done = await office.submit(page, 'Remplacer le brouillon', {
    'Définition de l’appel (JSON)': JSON.stringify(whole),
  });
  assert.equal(done.path, draft, 'the address stays that of the draft');
  assert.match(done.text, /Capitales de 2027/);
  const outdated = await office.submit(page, 'Remplacer le brouillon', {});
  assert.ok(outdated.status >= 400);
  assert.match((await office.get(draft)).text, /Capitales de 2027/);
});

story('a draft does not exist for anybody but the programme office', async ({ enter, visitor }) => {
  const office = await enter('mandate/programme-office');
  await office.submit(await office.get(drafts), 'Ouvrir le brouillon', names);
  for (const mandate of ['mandate/territory-lead', 'mandate/expert', 'mandate/deciding-authority']) {
    const other = await enter(mandate);
    for (const path of [drafts, draft, `${draft}/C1`, `${draft}/fichier`]) {
      const [hidden, none] = [await other.get(path), await other.get(path.replace('2027', '2031'))];
      assert.equal(hidden.status, 404, `${mandate} ${path}`);
      assert.equal(hidden.text, none.withStatus(404).text, 'exactly as one that does not exist');
      assert.equal((await other.post(path, { act: 'publish', version: '1' })).status, 404);
    }
  }
  assert.equal((await visitor().raw(draft)).status, 303);
  assert.ok(!/capitales-2027|Capitales 2027/.test((await visitor().get('/journal')).body));
});

story(
  'the whole edition is printed: numbered articles, rules, verdicts, what is not known',
  async ({ visitor }) => {
    const { text } = await visitor().get('/appels/french-tech-2019/imprimer');
    assert.match(text, /Sommaire/);
    assert.match(text, /Article 1\. Objet et calendrier/);
    assert.match(text, /Le texte du règlement n’est pas connu/);
    assert.match(text, /Autre valeur, non appliquée au moins 25 \[\d, lu\]/);
    assert.match(text, /Non respecté : R\d+/);
    assert.match(text, /Les critères ne sont pas pondérés/);
    const pdf = await visitor().raw('/en/appels/french-tech-2019/edition.pdf');
    assert.equal(pdf.headers.get('content-type'), 'application/pdf');
    assert.equal((await visitor().get('/appels/nulle-part/imprimer')).status, 404);
  },
);

story(
  'the call editor reads dates as people type them, and shows an example for one that is wrong',
  async ({ enter }) => {
    const office = await enter('mandate/programme-office');
    await office.submit(await office.get(drafts), 'Ouvrir le brouillon', names);
    const saved = await office.submit(await office.get(`${draft}/cadre`), 'Enregistrer', {
      'Forme de l’appel': 'dated',
      'Ouvre le': '03/04/2026',
      'Ferme le': '31/12/2026',
      'Fin commune à tous les labels': '06/2030',
    });
    const { fields } = saved.form('Enregistrer');
    assert.deepEqual(
      [fields['opens'], fields['closes'], fields['parameters.validUntil']],
      ['2026-04-03', '2026-12-31', '2030-06'],
    );
    assert.doesNotMatch(saved.text, /saisissez une date/);
    const wrong = await office.submit(saved, 'Enregistrer', { 'Ferme le': '32/12/2026' });
    assert.equal(wrong.form('Enregistrer').fields['closes'], '32/12/2026');
    assert.match(wrong.text, /Ferme le : saisissez une date, par exemple 31\/12\/2026/);
    const english = (await office.get(`/en${draft}/cadre`)).form('Save');
    (await office.send(english, { opens: '01/12/2026' })).shows(formWords.ambiguousDate.en);
  },
);
