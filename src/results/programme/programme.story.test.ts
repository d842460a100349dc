import assert from 'node:assert/strict';
import { editorWords } from '#site/core/editor.messages.ts';
import { axesWords } from '#site/pages/axes.messages.ts';
import { defaultAxes } from '#site/public.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { publishPage } from '../../../test/harness/page-steps.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { onEmpty, story, type World } from '../../../test/harness/world.ts';
import { type ProgrammeFile, programmeFileShape } from '../core/file.rules.ts';
import { resultWords } from '../core/messages.ts';
import { programmeWords } from './messages.ts';

async function programmeJson(world: World): Promise<ProgrammeFile> {
  return programmeFileShape.parse(await (await world.visitor().raw('/programme.json')).json());
}

story('the announced amounts stand apart from the rehearsal, and each number opens a page', async (world) => {
  const visitor = world.visitor();
  const page = await visitor.get('/programme');
  page
    .find('region', defaultAxes.acceleration.name)
    .shows('200 M€', resultWords.spendingUnknown, resultWords.rehearsal);
  page.find('region', defaultAxes.attractiveness.name).shows('15 M€', 'chiffre connu pour 1 aide sur 3');
  page.shows('résultat non connu pour 5', 'territoires sur la carte, dont');
  page
    .find('region', programmeWords.governance)
    .shows('Mission French Tech', 'Caisse des Dépôts', 'Bpifrance Investissement');
  const paid = (await programmeJson(world)).axes[1]?.figures.filter((one) => one.key === 'paid');
  assert.partialDeepStrictEqual(paid, [
    { value: null, fictitious: false },
    { value: 430_000_00, fictitious: true },
  ]);
  const links = page.root
    .querySelectorAll('.result-card a, .result-table a')
    .map((one) => one.getAttribute('href') ?? '');
  for (const href of new Set(links)) {
    const [path = '', anchor] = href.split('#');
    const opened = (await visitor.get(path)).withStatus(200);
    assert.ok(!anchor || opened.body.includes(`id="${anchor}"`), href);
  }
  assert.match(pdfText(await visitor.download('/programme.pdf')), /200\sM€.*15\sM€.*Caisse des Dépôts/s);
});

onEmpty('the office rewords an axis, in a draft first, and goes back to the default', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  const save = async (answers: Record<string, string | boolean>): ReturnType<typeof office.get> => {
    const form = await office.follow(await office.get('/site/pages/programme'), axesWords.edit);
    return office.send(form.form(editorWords.save), answers);
  };
  const name = async (): Promise<unknown> => (await programmeJson(world)).axes[1]?.name;
  const editor = await save({ accelerationNameFr: 'Croissance & export' });
  (await office.get('/site/pages/programme/apercu')).shows('Croissance & export');
  assert.deepEqual(await name(), defaultAxes.acceleration.name);
  await office.send(editor.form(editorWords.publish));
  await office.send((await office.get('/site/pages/programme/en-tete')).form(editorWords.save), {
    titleFr: 'Cap',
  });
  await publishPage(office, '/site/pages/programme');
  assert.deepEqual(await name(), { fr: 'Croissance & export', en: 'Croissance & export' });
  await office.send(
    (await save({ accelerationNameFr: '', accelerationNameEn: '' })).form(editorWords.publish),
  );
  assert.deepEqual(await name(), defaultAxes.acceleration.name);
});

onEmpty('a new programme knows nothing but that it has no label, and refuses a wrong year', async (world) => {
  await ownProgramme(world);
  const visitor = world.visitor();
  (await visitor.get('/programme')).shows(programmeWords.noTerritory, 'Cap Opérateur', 'Cap Gestion');
  const { axes, total, elsewhere } = await programmeJson(world);
  const known = [...axes.flatMap((one) => one.figures), ...total, ...elsewhere].filter(
    (one) => one.value !== null,
  );
  assert.deepEqual(
    known.map(({ key, value }) => [key, value]),
    [['labelled', 0]],
  );
  assert.equal((await visitor.raw('/en/programme.pdf?annee=2020')).status, 200);
  for (const year of ['2027', '1200', '20x6']) {
    (await visitor.get(`/programme?annee=${year}`)).withStatus(400).shows(resultWords.badYear);
    assert.equal((await visitor.raw(`/programme.csv?annee=${year}`)).status, 400);
  }
  for (const path of [
    '/programme/territoires/armor',
    '/programme/aides?label=armor',
    '/programme/aides?axe=x',
  ])
    assert.equal((await visitor.raw(path)).status, 404, path);
});
