import assert from 'node:assert/strict';
import { preparationWords } from '#council/agenda/messages.ts';
import { itemPapersWords as w } from '#council/agenda/papers.messages.ts';
import { papersWords } from '#council/papers/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { convene, draftSitting } from '../../../../test/harness/convocation-steps.ts';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { hideAllFigures } from '../../../../test/harness/hide-figures.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { accepted, laterOn } from '../../../../test/harness/own-council.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { samplePlan } from '../../../../test/harness/sample-plan.ts';
import { lawful, sevenMembers } from '../../../../test/harness/seven-members.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { uploadLetter } from '../../../../test/harness/support-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { noteWords } from '../council-note/messages.ts';
import { slideWords } from './messages.ts';

const dossier = '/candidatures/digital-grenoble-repetition';
const note = `${dossier}/dossier/notes/${exampleId('council-note')}`;

const talk = `${dossier}/dossier/presentation`;

/** Gives the cover this title, and answers the note's page. */
async function write(lead: Visitor, title: string): Promise<SeenPage> {
  await lead.send((await lead.get(`${talk}/modifier?cle=cover`)).form(slideWords.save), {
    title,
    notes: 'Aparté',
  });
  return lead.get(note);
}

async function taken(
  world: World,
  lead: Visitor,
  slides: boolean,
): Promise<{ clerk: Visitor; base: string }> {
  const clerk = await sevenMembers(world);
  const base = await draftSitting(clerk, { day: lawful });
  await lead.send((await write(lead, 'Ouvrir une halle.')).form(noteWords.send), { slides });
  await clerk.send((await clerk.get(`${base}/preparation`)).form(papersWords.add), {});
  return { clerk, base };
}

story(
  'the hall shows the slides that were sent, and leaves them for a closed session or a vote',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const { clerk, base } = await taken(world, lead, true);
    (await clerk.get(`${base}/preparation`))
      .shows(w.slides.fr.toLowerCase())
      .lacks(filled(preparationWords.pieceCount, 0));
    await write(lead, 'Jamais envoyé.');
    await convene(clerk, base);
    const hall = world.visitor();
    const first = `${base}/points/1/diapositives/1`;
    const hidden = await clerk.send((await clerk.get(`${base}/points/1/textes`)).form(w.hideSlides), {});
    for (const path of [first, `${base}/points/1/diapositives.pdf`])
      assert.equal((await hall.raw(path)).status, 404);
    await clerk.send(hidden.form(w.showSlides), {});

    await laterOn(world, '2026-11-29T17:30:00Z');
    for (const seat of '1234') await accepted(clerk, `${base}/presences`, { arrived: seat });
    await accepted(clerk, `${base}/ouverture`);
    await accepted(clerk, `${base}/points/1/ouverture`);
    assert.ok((await hall.get(`${base}/ecran`)).root.querySelector('a[href$="/diapositives/1"]'));
    (await hall.get(first)).shows('Ouvrir une halle').lacks('Jamais envoyé');
    assert.equal((await hall.get(`${base}/points/1/diapositives/99`)).status, 404);
    await accepted(clerk, `${base}/huis-clos`, { by: 'president', for: '4', against: '0', abstain: '0' });
    (await hall.get(first)).lacks('Ouvrir une halle');
    await accepted(clerk, `${base}/huis-clos/fin`);
    (await hall.get(first)).shows('Ouvrir une halle');
    await accepted(clerk, `${base}/points/1/scrutin`, { mode: 'ordinary' });
    (await hall.get(first)).lacks('Ouvrir une halle');
    assert.match(pdfText(await lead.download(`${talk}.pdf`)), /Jamais envoyé/);
  },
);

story(
  'slides follow the clerk’s articles, name no unsure funder, and drop a supporter who hides',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    for (const name of ['Abeille Fidèle', 'Atelier Discret'])
      await uploadLetter(lead, dossier, name, { listed: true });
    await writeAnswer(lead, dossier, 'gouvernance', 'Un comité Discret décide. Le bureau exécute.');
    // The note would ask whether « La Métropole » and « La Région » are its own council.
    const funding = samplePlan.funding.filter((line) => !line.funder.startsWith('La '));
    await storePlan(world.ctx, 'digital-grenoble-repetition', { ...samplePlan, funding });
    const { clerk, base } = await taken(world, lead, true);
    const text = `${base}/textes/${(await storedRow(world, 'council.item_slides'))['item_id']}`;
    await accepted(clerk, text, { articles: 'Verser la moitié' });
    await convene(clerk, base);
    const { id } = await storedRow(world, 'label.letter_invitation', { structure_name: 'Atelier Discret' });
    await accepted(lead, `${dossier}/dossier/lettres/${id}/affichage`, { listed: 'no' });
    const slides = pdfText(await world.visitor().download(`${base}/points/1/diapositives.pdf`));
    assert.match(slides, /Ouvrir une halle.*Abeille Fidèle.*Verser la moitié.*argent public/);
    assert.doesNotMatch(slides, /Discret|Il est proposé|Nous vous demandons|Aparté|L’État/);
    (await world.visitor().get(`${base}/points/1/textes`))
      .shows('Accélérateur industriel', 'Entreprises partenaires (promis', '250 000 € (2029)')
      .lacks('L’État');
    assert.equal(pdfText(await clerk.download(`${text}/diapositives.pdf`)), slides);
  },
);

story(
  'slides reach the clerk only if the lead includes them, and are not ticked once the note is edited',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const { clerk, base } = await taken(world, lead, false);
    assert.deepEqual(await storedRows(world, 'council.item_slides'), []);
    world.at('2026-11-23T17:10:00Z');
    (await lead.send((await lead.get(note)).form(noteWords.sendAgain), { slides: true })).lacks(
      noteWords.sendAgain,
    );
    await clerk.send((await clerk.get(`${base}/preparation`)).form(papersWords.replace), {});
    const { item_id } = await storedRow(world, 'council.item_slides');
    await clerk.submit(await clerk.get(`${base}/preparation/points/${item_id}`), 'Enregistrer la note', {
      'Texte de la note': 'Sans la halle.',
    });
    (await convene(clerk, base)).withStatus(200);
    assert.equal((await storedRow(world, 'council.item_slides'))['is_public'], false);
  },
);

for (const isPublic of [true, false])
  story(
    `a second notice keeps the slides and the draft ${isPublic ? 'public' : 'private'}`,
    async (world) => {
      const { clerk, base } = await taken(world, await world.enter('mandate/territory-lead'), true);
      await convene(clerk, base);
      if (!isPublic) {
        const { item_id } = await storedRow(world, 'council.item_slides');
        await accepted(clerk, `${base}/textes/${item_id}`, { articles: 'Brouillon privé' });
        await accepted(clerk, `${base}/points/1/diapositives`, { shown: 'no' });
      }
      await laterOn(world, '2026-11-29T17:30:00Z');
      await accepted(clerk, `${base}/defaut-de-quorum`);
      const draft = await clerk.submit(await clerk.get(`${base}/seconde-convocation`), 'Créer le brouillon', {
        'Jour de la séance': '2026-12-04',
        Heure: '18h30',
      });
      const second = draft.path.replace(/\/preparation.*/, '');
      (await convene(clerk, second)).withStatus(200);
      const visitor = world.visitor();
      (await visitor.get(`${second}/points/1/textes`))[isPublic ? 'lacks' : 'shows'](w.noDraft);
      assert.equal((await visitor.raw(`${second}/points/1/diapositives/2`)).status, isPublic ? 200 : 404);
    },
  );

story('slides drop a champion’s card or figure that is hidden after they were sent', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const adding = (await lead.get(`${talk}/ajout`)).form(slideWords.save);
  await lead.send(adding, { title: 'Le paysage', shows: 'landscape' });
  const { clerk, base } = await taken(world, lead, true);
  const { deck } = await storedRow(world, 'council.item_slides');
  const rank = deck.slides.findIndex((one) => one.role === 'companies');
  const [hidden, other] = deck.slides[rank].block.items;
  await sqlOn(world, `update register.actor set visibility = 'team' where name = $1`, [hidden.name]);
  await hideAllFigures(world, lead, other.name);
  await convene(clerk, base);
  const slideAt = (at: number) => world.visitor().get(`${base}/points/1/diapositives/${at + 1}`);
  (await slideAt(rank)).shows(other.name).lacks(other.facts[0].value);
  const file = await world.visitor().download(`${base}/points/1/diapositives.pdf`);
  assert.deepEqual(
    [hidden, other].map(({ name }) => pdfText(file).includes(name)),
    [false, true],
  );
  const landscape = await slideAt(deck.slides.findIndex((one) => one.title === 'Le paysage'));
  const [, encoded] = landscape
    .lacks(hidden.name)
    .root.querySelector('.slide image')
    .getAttribute('href')
    .split(',');
  const svg = Buffer.from(encoded, 'base64').toString();
  assert.deepEqual([svg.includes(hidden.name), svg.includes('Avalun')], [false, true]);
});
