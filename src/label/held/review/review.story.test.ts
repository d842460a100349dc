import assert from 'node:assert/strict';
import { editWords } from '#reports/editing/messages.ts';
import { addFirstYear, addNews, labelWithPlan, planId } from '../../../../test/harness/followed-plan.ts';
import type { LabelLife } from '../../../../test/harness/label-life.ts';
import { canReadPdf, pdfText } from '../../../../test/harness/pdf-text.ts';
import { publishReport } from '../../../../test/harness/report-steps.ts';
import { sampleLine, samplePlan } from '../../../../test/harness/sample-plan.ts';
import { zippedText } from '../../../../test/harness/three-years.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { planWords, recordWords } from '../../candidature/plan/page.messages.ts';
import { reviewPath } from './buttons.component.tsx';
import { reviewWords as w } from './messages.ts';

const plain = (text: string): string => text.replace(/\s+/g, ' ').replaceAll('−', '-').trim();

/** Each row of each table, with `|` between its cells. */
function rowsOf(page: SeenPage, within = 'main'): string[] {
  return page.root.querySelectorAll(`${within} tr`).map((row) =>
    row
      .querySelectorAll('th, td')
      .map((cell) => plain(cell.text))
      .join('|'),
  );
}

function hasRows(page: SeenPage, ...rows: string[]): void {
  for (const row of rows) assert.ok(rowsOf(page).includes(row), `${row} in\n${rowsOf(page).join('\n')}`);
}

/** The State, which has promised nothing, is the one funder that may not be named. */
async function yearLater(world: World): Promise<LabelLife> {
  const funding = samplePlan.funding.map((line) => ({ ...line, isNamedInPublic: line.id !== 'L’État' }));
  const life = await labelWithPlan(world, { ...samplePlan, funding });
  await life.on('2028-01-05');
  await addFirstYear(world);
  const change = (name: string, text: string): Promise<string> =>
    addNews(world, { day: '2027-12-20', kind: 'change', subjectId: planId(name), text });
  await change('Ouvrir le totem', 'Amiante dans la halle.');
  await change('L’État', 'Le budget de l’État est gelé.');
  const subjectId = planId('Premier client public');
  await addNews(world, {
    day: '2028-01-04',
    subjectId,
    status: 'waiting',
    year: 2027,
    cents: 777_700,
    text: 'Non relu',
  });
  return life;
}

const reports = '/territoires/essai/territoire/rapports';

async function draftOf(lead: Visitor, year: number): Promise<SeenPage> {
  return lead.send((await lead.get(`${reports}/nouveau`)).form(editWords.save), { year: String(year) });
}

onPeople('the review gives each gap that is known, and its talk says the same', async (world) => {
  const life = await yearLater(world);
  const lead = await life.as('lead');
  const review = await lead.follow(await lead.get('/candidatures/essai/dossier'), w.title.fr(2027));
  assert.deepEqual(rowsOf(await lead.get('/candidatures/essai/suivi/bilan')), rowsOf(review));
  review.shows(w.title.fr(2027), w.onCourse.fr(2, 5));
  hasRows(
    review,
    'Ouvrir le totem|En retard (fin : octobre 2028)|60 start-up hébergées|0',
    'Ouvrir le totem|200 000 €|140 000 €|-60 000 €|-30 %',
    'Premier client public|60 000 €|non connu|–|–',
    'Total|830 000 €|au moins 690 000 €|–|–',
    `${w.unnamed.fr}|100 000 €|0 €|-100 000 €|-100 %`,
    'Total|830 000 €|730 000 €|-100 000 €|-12 %',
    'Ouvrir le totem|20 décembre 2027|Amiante dans la halle.',
    `${w.unnamed.fr}|20 décembre 2027|${w.withheldReason.fr}`,
  );

  const pptx = await lead.download(reviewPath('essai', 2027, 'pptx'));
  const pdf = await lead.download(reviewPath('essai', 2027, 'pdf'));
  const slides = zippedText(pptx, /slides\/slide\d/);
  for (const text of [slides, ...(canReadPdf() ? [plain(pdfText(pdf))] : [])])
    assert.match(text, /2 actions sur 5.*au moins 690 k€, pour 830 k€.*Votre collectivité a versé 300 k€/);
  const notes = zippedText(pptx, /notesSlide\d/);
  assert.match(notes, /Ouvrir le totem : En retard\. Travaux décalés/);
  assert.match(notes, /écart est de -100 000 €, sur « Financeur non nommé »/);
  assert.doesNotMatch(slides + notes + review.text, /L’État|gelé|Non relu|7 777/i);

  for (const query of ['annee=2040', 'annee=x', 'format=doc'])
    assert.equal((await lead.raw(`/candidatures/essai/suivi/bilan?${query}`)).status, 404, query);
  for (const other of [world.visitor(), await life.as('office'), await world.enter('mandate/territory-lead')])
    assert.notEqual((await other.raw(reviewPath('essai', 2027, 'pdf'))).status, 200);
});

onPeople('a report publishes the review, and a correction shows in its next edition only', async (world) => {
  const life = await yearLater(world);
  const reader = world.visitor();
  const address = '/territoires/essai/rapports-annuels/2027';
  let lead = await life.as('lead');
  const draft = await draftOf(lead, 2027);
  (await reader.get('/candidatures/essai')).lacks('Ouvrir le totem');
  await publishReport(lead, draft);
  const first = await reader.get(address);
  assert.deepEqual(rowsOf(first, '#plan'), rowsOf(await lead.get(reviewPath('essai', 2027))));
  const docx = zippedText(await reader.download(`${address}/rapport.docx`), /document\.xml$/);
  const pdf = await reader.download(`${address}/rapport.pdf`);
  for (const text of [docx, ...(canReadPdf() ? [plain(pdfText(pdf))] : [])]) {
    assert.match(text, /Ouvrir le totem 200 ?000 € 140 ?000 €/);
    assert.doesNotMatch(text + first.text, /L’État|gelé|Non relu|7 777|Travaux décalés/i);
  }

  await life.on('2029-02-01');
  const day = '2029-01-20';
  await addNews(world, { day, subjectId: planId('Premier client public'), year: 2027, cents: 7_500_000 });
  const dropped = { state: 'dropped', year: 2028, cents: 5_000_000, text: 'Le fonds a fermé.' } as const;
  await addNews(world, { day: '2028-09-01', subjectId: planId('Accélérateur industriel'), ...dropped });
  (await reader.get('/candidatures/essai')).shows(w.onCourse.fr(2, 5), 'au moins 690 k€');
  lead = await life.as('lead');
  const correction = await lead.send((await lead.get(`${reports}/2027/modifier`)).form(editWords.save), {});
  await publishReport(lead, correction, 'Une facture manquait');
  const second = await reader.get(address);
  hasRows(
    second,
    'Premier client public|60 000 €|75 000 €|15 000 €|25 %',
    'Total|830 000 €|765 000 €|-65 000 €|-7,8 %',
  );
  second.lacks('Le fonds a fermé');
  assert.deepEqual(rowsOf(await reader.get(`${address}?edition=1`), '#plan'), rowsOf(first, '#plan'));
  assert.deepEqual(await reader.download(`${address}/rapport.pdf?edition=1`), pdf);
  const publicPage = await reader.get('/candidatures/essai');
  publicPage.shows('765 k€', w.onCourse.fr(2, 5), w.onDay.fr('31 décembre 2027'));
  assert.ok(publicPage.root.querySelector(`a[href="${address}#plan"]`));

  hasRows(
    await draftOf(lead, 2028),
    'Accélérateur industriel|350 000 €|50 000 €|50 000 €|-300 000 €|-85,7 %',
    'Dépenses 2027|830 000 €|830 000 €|765 000 €|-65 000 €|-7,8 %',
    'Accélérateur industriel|1er septembre 2028|Le fonds a fermé.',
  );
  await lead.post(`${reports}/2027/retrait`, { reason: 'À reprendre' });
  (await reader.get('/candidatures/essai')).lacks('Ouvrir le totem');
});

onPeople('a reason that gives a part of an unnamed funder’s name is withheld', async (world) => {
  const funding = [...samplePlan.funding, sampleLine('Groupe Durand SA'), sampleLine('BNP Paribas')];
  const life = await labelWithPlan(world, { ...samplePlan, funding });
  await life.on('2028-01-05');
  const texts = ['Durand ne paiera pas.', 'Refus de la BNP.', 'Le groupe de travail y renonce.'];
  for (const [rank, text] of texts.entries())
    await addNews(world, {
      day: '2027-12-20',
      subjectId: planId(samplePlan.actions[rank].id),
      state: 'dropped',
      text,
    });
  const lead = await life.as('lead');
  const review = (await lead.get(reviewPath('essai', 2027))).shows(texts[2]);
  const talk = zippedText(await lead.download(reviewPath('essai', 2027, 'pptx')), /slide\d/i);
  assert.doesNotMatch(review.text + talk, /Durand|BNP/);
});

onPeople('an added action counts from its day, and a removed target is named', async (world) => {
  const life = await yearLater(world);
  await life.on('2028-10-02');
  const lead = await life.as('lead');
  const plan = '/candidatures/essai/dossier/plan';
  const form = (await lead.follow(await lead.get(plan), planWords.addAction)).form(planWords.save);
  await lead.send(form, { title: 'École', 2029: '50000', reason: 'Demande.' });
  const target = await lead.get(`${plan}/${planId('null/champions')}`);
  await lead.send(target.form(recordWords.remove), { why: 'Trop haut.' });
  const other = (await lead.follow(await lead.get(plan), planWords.addAction)).form(planWords.save);
  await lead.send(other, { title: 'Salon', start: '2029', reason: 'Sans devis.' });
  const earlier = (await lead.get(reviewPath('essai', 2027)))
    .shows(w.onCourse.fr(2, 5))
    .lacks('École', 'Salon');
  hasRows(earlier, 'Total|830 000 €|au moins 690 000 €|–|–');
  (await lead.get('/candidatures/essai/dossier?annee=2027')).lacks('École', 'Salon');
  hasRows(await lead.get(reviewPath('essai', 2029)), 'Salon|0 €|non connu|non connu|–|–');
  hasRows(
    await lead.get(reviewPath('essai', 2028)),
    'École (ajout)|À venir|–|–',
    'champions|2 octobre 2028|Trop haut.',
  );
});
