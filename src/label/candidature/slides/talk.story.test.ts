import assert from 'node:assert/strict';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { hideAllFigures } from '../../../../test/harness/hide-figures.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { pptxText } from '../../../../test/harness/pptx-text.ts';
import { pictureFile } from '../../../../test/harness/rich-answer-steps.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { uploadLetter } from '../../../../test/harness/support-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { externalCallsPath } from '../candidatures/navigation.component.tsx';
import { noteWords } from '../council-note/messages.ts';
import { slideRefusals, slideWords as w } from './messages.ts';

const slug = 'digital-grenoble-repetition';
const dossier = `/candidatures/${slug}`;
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
    const own = `${path}/presentation`;
    const request = 'Nous vous demandons de retenir cette candidature';
    (await lead.get(own)).shows('2 diapositives · 3 minutes sur 20', w.noFinding, w.completePlan);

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
    (
      await lead.send((await lead.get(edit)).form(w.save), {
        title: 'Deux usines',
        minutes: '4',
        notes: 'Lentement.',
      })
    )
      .shows('7 minutes sur 20')
      .shows('=1+1');
    assert.deepEqual(titlesOn(await press(lead, own, 'Deux usines', 'down')), [
      'Brume',
      request,
      'Deux usines',
    ]);
    const notes = async (rank: number): Promise<string> =>
      pptxText(await lead.download(`${own}.pptx`), new RegExp(`notesSlide${rank}\\.xml$`));
    assert.match(await notes(2), /Nous vous demandons de retenir cette candidature\. Merci/);
    assert.deepEqual(titlesOn(await press(lead, own, request, 'remove')), ['Brume', 'Deux usines']);
    assert.match(await notes(2), /Lentement/);
    (await press(lead, own, 'Deux usines', 'remove')).shows('Lentement.');
    (await press(lead, own, 'Deux usines', 'delete')).lacks('Deux usines');
    assert.deepEqual(titlesOn(await press(lead, own, request, 'restore')), ['Brume', request]);
    assert.equal((await lead.get(edit)).status, 404);
  },
);

story(
  'a dossier’s table becomes a slide as it was typed, and its title is flagged when it changes',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const write = (amount: string) =>
      writeAnswer(
        lead,
        dossier,
        'gouvernance',
        `Nous ne demanderons pas 2 M€.\n\n| Qui | M€ |\n|--|--|\n| Totalis | ${amount} |\n| Total | −12 % |`,
      );
    await write('1.25');
    (await lead.get(talk)).lacks('Totalis');
    const key = 'table-gouvernance-1';
    await lead.post(talk, { slide: key, way: 'restore', once: crypto.randomUUID() });
    const save = async (answers: Record<string, string>) =>
      lead.send((await lead.get(`${talk}/modifier?cle=${key}`)).form(w.save), answers);
    (await save({ title: 'Totalis paie', notes: 'Remercier Totalis.' })).lacks(w.stale);
    const slides = pptxText(await lead.download(`${talk}.pptx`), /slides\//);
    assert.match(slides, /Totalis paie\nQui\nM€\nTotalis\n1\.25\nTotal\n−12\s%/);
    assert.doesNotMatch(slides, /demanderons/);

    await write('0.5');
    (await lead.get(talk)).shows(w.stale);
    (await save({})).lacks(w.stale);
    const open = (await lead.get(`${talk}/modifier?cle=${key}`)).form(w.save);
    await writeAnswer(lead, dossier, 'gouvernance', 'Sans tableau.');
    (await lead.get(talk)).shows(w.gone, 'Remercier Totalis.');
    (await lead.send(open, { notes: 'Et la Région.' })).shows(w.gone, 'Et la Région.');
  },
);

story(
  'the team’s own slide takes a table, a picture, a block or many lines, in two languages',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await storePlan(world.ctx, slug);
    const add = async (answers: Record<string, string | File>) =>
      lead.send((await lead.get(`${talk}/ajout`)).form(w.save), answers);
    const refused = await add({ title: 'Halles', shows: 'own-table', table: 'Lieu;m²' });
    assert.deepEqual(refused.refusals(slideRefusals), { table: 'TABLE_EMPTY' });
    await lead.send(refused.form(w.save), { table: '\tm²\nHalle; nord\t2 500' });
    await add({ title: 'Le site', shows: 'own-picture', alt: 'Une verrière', files: await pictureFile() });
    await add({ title: 'Presque bouclé', shows: 'plan-funders', minutes: '0' });
    const lines = Array.from({ length: 50 }, (_, at) => `L${at + 10}`);
    const page = await add({ title: 'Lignes', text: lines.join('\n') });
    page.shows('Halle; nord', 'Une verrière');
    assert.ok(page.root.querySelector('ol.talk-slides image[href^="data:image/jpeg"]'));
    const printed = pdfText(await lead.download(`${talk}.pdf`));
    assert.ok(lines.every((line) => printed.includes(line)));
    assert.match(printed, /Il est proposé.*Presque bouclé.{0,200}En nature, à part/s);

    const english = (await lead.follow(page.lacks(w.staysFrench), w.english)).shows(w.staysFrench);
    assert.match(titlesOn(english)[1], /^We ask you for /);
    const edit = english.root.querySelector('a[href*="cle=own-"]')?.getAttribute('href') ?? '';
    const translated = await lead.send((await lead.get(edit)).form(w.save), { title: 'Halls' });
    assert.ok(titlesOn(translated).includes('Halls') && titlesOn(await lead.get(talk)).includes('Halles'));
  },
);

story('neither file names what is hidden', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await uploadLetter(lead, dossier, 'Abeille Fidèle', { listed: true });
  await uploadLetter(lead, dossier, 'Atelier Discret', { listed: false });
  const page = await lead.get(talk);
  const cards = page.root.querySelectorAll('#diapositive-champions .talk-notes p').map((one) => one.text);
  const [[, first], [, second, figure]] = cards.flatMap((line) => [
    ...line.matchAll(/^(.+?)\s: .*fonds levés\s: ([^·]+€)/g),
  ]);

  await sqlOn(world, `update register.actor set visibility = 'team' where name = $1`, [first]);
  await hideAllFigures(world, lead, second);
  const after = pptxText(await lead.download(`${talk}.pptx`));
  for (const text of [after, pdfText(await lead.download(`${talk}.pdf`))]) {
    assert.match(text, /Abeille Fidèle/);
    assert.ok(!text.includes('Discret') && !text.includes(first) && !text.includes(figure));
  }
});

story('a block of the dossier names no unpledged funder on a council’s slides', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await storePlan(world.ctx, slug);
  await writeAnswer(lead, dossier, 'gouvernance', '![](block:plan-budget)');
  const note = (await lead.get(`${dossier}/dossier/notes`)).form(noteWords.create);
  const noteId = (await lead.send(note, { council: 'Armor Agglomération' })).path.split('/').at(-1);
  await lead.post(talk, { slide: 'data-plan-budget', way: 'restore', once: crypto.randomUUID() });
  const budgets = async (council: string, row: string): Promise<number> =>
    pptxText(await lead.download(`${talk}.pptx?conseil=${council}`), /slides\//).split(row).length - 1;
  const reading = await lead.get(`${dossier}/dossier/lecture`);
  assert.equal(reading.link(`${w.forJury.fr} (PowerPoint)`), `${talk}.pptx?conseil=aucun`);
  assert.equal(
    reading.link(`${w.forCouncil.fr('Armor Agglomération')} (PowerPoint)`),
    `${talk}.pptx?conseil=${noteId}`,
  );
  assert.equal(await budgets('aucun', 'L’État (demandé)'), 2);
  assert.equal(await budgets(noteId, 'L’État'), 0);
  assert.equal(await budgets(noteId, 'Autres financeurs (demandé)'), 2);
});
