import assert from 'node:assert/strict';
import { directoryBlock } from '#register/parts.tsx';
import { lowerBoundWords } from '#register/public.ts';
import { writeAnswer } from '../../../../../test/harness/dossier-steps.ts';
import {
  figureGrid,
  figureOptions,
  presentFigure,
  takeCount,
} from '../../../../../test/harness/figure-steps.ts';
import { confirmImport, judgeList } from '../../../../../test/harness/import-steps.ts';
import { sqlOn } from '../../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../../test/harness/pdf-text.ts';
import { recordFiling } from '../../../../../test/harness/signatory-steps.ts';
import { storedRow } from '../../../../../test/harness/stored.ts';
import {
  announcement,
  externalDossier,
  previewAnnouncement,
} from '../../../../../test/harness/support-steps.ts';
import type { SeenPage, Visitor } from '../../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../../test/harness/world.ts';
import { externalWords } from '../../../elsewhere/external/messages.ts';
import { announcementOf, findAnnouncement } from '../../campaign/queries.ts';
import { findCandidature } from '../../candidatures/queries.ts';
import { noteWords } from '../../council-note/messages.ts';
import { oldFigureWords } from '../../filing/old-figures.messages.ts';
import { countedBlock } from '../embeds/resolve.queries.ts';

const atLeast = lowerBoundWords.atLeast.fr;
const companies =
  'Algue;Start-up;Brest;10\nBrume;Start-up;Brest;\nCormoran;PME;Morlaix;30\nDune;PME;Quimper;400\n';

async function list(lead: Visitor, rows: string): Promise<void> {
  (await confirmImport(lead, await judgeList(lead, `Nom;Type;Commune;Effectif 2026\n${rows}`))).withStatus(
    200,
  );
}

async function start(lead: Visitor): Promise<string> {
  await list(lead, companies);
  const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
  const questions = 'Projet ?\nChiffre : Emplois\nChiffre : Nombre de start-up\nChiffre : Masse critique';
  return (await lead.send(form, { ...externalDossier, questions })).path.replace(/\/dossier$/, '');
}

function textsOn(page: SeenPage, selector: string): string[] {
  return page.root.querySelectorAll(selector).map((one) => one.text.trim());
}

onPeople('a dossier, its PDF and its public page give one count of jobs, as a floor', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await start(lead);
  await writeAnswer(lead, dossier, 'projet', '![](block:figures)');
  await takeCount(lead, dossier, 'emplois');
  const noteForm = (await lead.get(`${dossier}/dossier/notes`)).form(noteWords.create);
  const note = (await lead.send(noteForm, { council: 'Armor', project: 'Un port.' }))
    .withStatus(200)
    .lacks(oldFigureWords.title);
  await list(lead, 'Estran;PME;Brest;100\n');
  (await lead.get(note.path)).shows(oldFigureWords.title, `${atLeast} 440`, `${atLeast} 540`);

  const preview = await previewAnnouncement(lead, dossier, { ...announcement, indicators: ['emplois'] });
  const jobs = textsOn(preview, '.campaign .key-figures strong').filter((text) => /[45]40/.test(text));
  assert.deepEqual(jobs, [`${atLeast} 440`]);
  preview.shows(oldFigureWords.title);
  const candidature = await findCandidature(world.ctx, dossier.split('/').at(-1) ?? '');
  const stored = candidature && (await findAnnouncement(world.ctx, candidature.id));
  assert.ok(candidature && stored);
  const { figures } = await announcementOf(world.ctx, candidature, stored.draft);
  assert.deepEqual(
    figures.map(({ figure }) => 'isMinimum' in figure),
    [false],
  );

  await recordFiling(lead, dossier);
  assert.ok(
    textsOn(await lead.get(`${dossier}/depots/1`), '.block-figures strong').includes(`${atLeast} 440`),
  );
  const printed = pdfText(await lead.download(`${dossier}/depots/1/dossier.pdf`));
  assert.deepEqual([...new Set(printed.match(/\S+ \S+ [45]40\b/g))], [`${atLeast} 440`]);
});

onPeople('blocks and counts are those of the candidature’s places, for any figure', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await start(lead);
  const id = String((await storedRow(world, 'label.candidature'))['id']);
  const places = `insert into label.candidature_territory values ($1, 'commune', '29019'), ($1, 'commune', '29151')`;
  await sqlOn(world, places, [id]);
  const grid = await figureGrid(lead, dossier);
  assert.equal(figureOptions(grid, 'nombre-de-start-up')[0]?.value, 'count:startups:2');
  assert.equal(
    figureOptions(grid, 'masse-critique').filter(({ value }) => value.startsWith('count:')).length,
    4,
  );
  const chosen = await presentFigure(lead, dossier, 'masse-critique', 'count:companies:3');
  assert.match(figureOptions(chosen.withStatus(200), 'masse-critique')[0]?.text ?? '', /^3 entreprises/);

  const valuesOf = (block: { fr: { items: readonly { text: string }[] } } | null): string[] =>
    block?.fr.items.map((one) => one.text) ?? [];
  assert.deepEqual(valuesOf(await countedBlock(world.ctx, { id }, 'figures')).slice(0, 2), [
    '3',
    `${atLeast} 40`,
  ]);
  assert.deepEqual(valuesOf(await countedBlock(world.ctx, { id }, 'chart-par-commune')), ['2', '1']);
  assert.deepEqual(valuesOf(await countedBlock(world.ctx, { id }, 'map')), ['2', '1']);
  // The territory's own pages share its caches.
  assert.deepEqual(valuesOf(await directoryBlock(world.ctx, 'figures')).slice(0, 2), ['4', `${atLeast} 440`]);
  assert.equal(valuesOf(await directoryBlock(world.ctx, 'chart-par-commune')).length, 3);
});
