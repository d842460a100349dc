import assert from 'node:assert/strict';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { hideAllFigures } from '../../../../test/harness/hide-figures.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { pptxText } from '../../../../test/harness/pptx-text.ts';
import { uploadLetter } from '../../../../test/harness/support-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { externalCallsPath } from '../candidatures/navigation.component.tsx';
import { slideWords as w } from './messages.ts';

const dossier = '/candidatures/digital-grenoble-repetition';
const talk = `${dossier}/dossier/presentation`;

const titlesOn = (page: SeenPage): string[] =>
  page.root.querySelectorAll('ol.talk-slides h2').map((one) => one.text);

/** Presses a button of the slide with this title. */
async function press(lead: Visitor, path: string, title: string, way: string): Promise<SeenPage> {
  const cards = (await lead.get(path)).root.querySelectorAll('.talk-slides > li');
  const card = cards.find((one) => one.querySelector('h2, p')?.text.includes(title)) ?? assert.fail(title);
  const inputs = card.querySelectorAll('input').map(({ attributes: { name, value } }) => [name, value]);
  assert.ok(card.querySelector(`button[value=${way}]`), way);
  return lead.post(path, { ...Object.fromEntries(inputs), way });
}

onPeople(
  'a team without a council adds, orders, corrects and removes slides, and sees its time',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const opening = (await lead.get(`${externalCallsPath}/nouveau`)).form(externalWords.create);
    const { path } = await lead.send(opening, {
      title: 'Brume',
      callName: 'Industrie',
      questions: 'Principes ?',
    });
    await writeAnswer(lead, path.replace(/\/dossier$/, ''), 'principes', 'Une halle.\n\n- Un **four**');
    const own = `${path}/presentation`;
    const request = 'Nous vous demandons de retenir cette candidature';
    (await lead.get(own)).shows('2 diapositives · 3 minutes sur 20').shows(w.noFinding);

    const slide = {
      title: 'Trois usines',
      'figures-1-value': '=1+1',
      'figures-1-label': '<&>',
      minutes: '19',
    };
    const unsourced = (await lead.send((await lead.get(`${own}/ajout`)).form(w.save), slide)).withStatus(422);
    const added = await lead.send(unsourced.form(w.save), { source: 'Comité, 2026' });
    assert.deepEqual(titlesOn(added.shows('dépasse de 2 minutes')), ['Brume', 'Trois usines', request]);
    assert.match(pptxText(await lead.download(`${own}.pptx`), /slide2\.xml$/), /Trois usines\n=1\+1\n<&>/);

    const edit = added.root.querySelector('a[href*="cle=own-"]')?.getAttribute('href') ?? '';
    (await lead.send((await lead.get(edit)).form(w.save), { title: 'Deux usines', minutes: '4' }))
      .shows('7 minutes sur 20')
      .shows('=1+1');
    assert.deepEqual(titlesOn(await press(lead, own, 'Deux usines', 'down')), [
      'Brume',
      request,
      'Deux usines',
    ]);
    const notes = async (rank: number): Promise<string> =>
      pptxText(await lead.download(`${own}.pptx`), new RegExp(`notesSlide${rank}\\.xml$`));
    assert.match(await notes(2), /Une halle\.\n– Un four/);
    assert.deepEqual(titlesOn(await press(lead, own, request, 'remove')), ['Brume', 'Deux usines']);
    assert.match(await notes(1), /Une halle\.\n– Un four/);
    await press(lead, own, 'Deux usines', 'remove');
    (await press(lead, own, 'Deux usines', 'delete')).lacks('Deux usines');
    assert.deepEqual(titlesOn(await press(lead, own, request, 'restore')), ['Brume', request]);
    assert.equal((await lead.get(edit)).status, 404);
  },
);

story('the governance has a slide of whole sentences, with its answer as notes', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const claim = 'Des fondateurs dirigent le comité';
  const answer = `${claim}. Mme A. Roux le préside avec 14 membres. Il a 3 collèges.\n\nEn 2027, deux salariés arrivent.`;
  await writeAnswer(lead, dossier, 'gouvernance', answer);
  const rank = titlesOn(await lead.get(`${talk}?conseil=aucun`)).indexOf(claim) + 1;
  const file = await lead.download(`${talk}.pptx?conseil=aucun`);
  const slide = pptxText(file, new RegExp(`/slide${rank}\\.xml$`));
  assert.match(slide, /comité\nMme A\. Roux le préside avec 14 membres\.\nEn 2027, deux/);
  assert.match(pptxText(file, new RegExp(`notesSlide${rank}\\.xml$`)), /Il a 3 collèges/);
  assert.match(pptxText(file, /slides\//), new RegExp(`La gouvernance\n${claim}`));
});

story('a slide keeps a sign, a range and a year as they were typed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const lines = [
    'Le coût baisse de −12 % par an.',
    'Le besoin est entre 2 et 3 M€.',
    '2014.\u034f Le siège réunit 5 salariés.',
  ];
  await writeAnswer(lead, dossier, 'gouvernance', ['Le bureau décide.', ...lines].join('\n\n'));
  const slides = pptxText(await lead.download(`${talk}.pptx?conseil=aucun`), /slides\//).replaceAll(
    /\s/g,
    ' ',
  );
  assert.ok(slides.includes(`Le bureau décide ${lines.join(' ').replace('\u034f', '')}`), slides);
});

story('an answer’s table or headings make its slide, and the team can replace them', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const slides = async (answer: string) => {
    await writeAnswer(lead, dossier, 'gouvernance', `Le bureau décide. Voir ci-dessous.\n\n${answer}`);
    return pptxText(await lead.download(`${talk}.pptx?conseil=aucun`), /slides\/|charts\//);
  };
  const people = await slides(
    '| Nom | Rôle | Voix |\n|--|--|--|\n| Roux | Préside | 2 |\n| Blanc | Compte | 1 |',
  );
  assert.match(people, /Roux\nPréside · Voix\s: 2\nBlanc/);
  assert.doesNotMatch(people, /ci-dessous/);
  assert.match(people, /\nNom\n/);
  const sums = await slides(
    '| Qui | Part |\n|--|--|\n| Zville | 731 € |\n| Zrégion | 69 € |\n| Total | 800 € |',
  );
  assert.match(sums, /Qui · Part/);
  assert.ok(sums.includes('Zrégion') && !sums.includes('800 €'));
  assert.match(
    await slides('# Un\n\nLe premier agit. Seul.\n\n# Deux\n\nLe second suit.'),
    /Un\nLe premier agit\.\nDeux/,
  );
  await saveForm(lead, `${talk}/modifier?cle=governance`, { text: 'Nos propres mots' }, w.save.fr);
  const own = pptxText(await lead.download(`${talk}.pptx`), /slides\//);
  assert.match(own, /Le bureau décide\nNos propres mots/);
});

story('the notes hold each answer whole, and neither file names what is hidden', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const answer = `${'Le comité se réunit chaque mois. '.repeat(60)}Fin.`;
  await writeAnswer(lead, dossier, 'gouvernance', answer);
  await uploadLetter(lead, dossier, 'Abeille Fidèle', { listed: true });
  await uploadLetter(lead, dossier, 'Atelier Discret', { listed: false });
  const before = await lead.download(`${talk}.pptx`);
  const notes = pptxText(before, /notesSlide/);
  assert.ok(notes.includes(answer));
  const [, first = '', second = '', figure = ''] =
    /^1\. (.+?) · .*\n2\. (.+?) · fonds levés\s: ([^·\n]+€)/m.exec(notes) ?? assert.fail(notes);

  await sqlOn(world, `update register.actor set visibility = 'team' where name = $1`, [first]);
  await hideAllFigures(world, lead, second);
  await writeAnswer(lead, dossier, 'gouvernance', 'Un comité.');
  const after = pptxText(await lead.download(`${talk}.pptx`));
  assert.ok(!after.includes(`${second} · fonds levés\u00a0: ${figure}`));
  for (const text of [after, pdfText(await lead.download(`${talk}.pdf`))]) {
    assert.match(text, /Abeille Fidèle/);
    assert.ok(!text.includes('Discret') && !text.includes(first));
  }
});
