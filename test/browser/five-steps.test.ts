// On an empty instance, a new team goes from set-up to its dossier and its talk, by the links of the pages alone.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { contextOf } from '#app/app.ts';
import { startWords } from '#champions/starts/messages.ts';
import { nobody } from '#kit/context/viewer.ts';
import { uploadWords } from '#kit/imports/messages.ts';
import { documentWords } from '#label/candidature/dossier/answers/messages.ts';
import { stepWords } from '#label/candidature/drafting/steps.messages.ts';
import { remarkWords } from '#label/candidature/plan/page.messages.ts';
import { spreadsheetWords } from '#label/candidature/plan/spreadsheet/messages.ts';
import { dossierNavWords, dossierWords } from '#label/core/dossier.messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { listWords } from '#register/imports/benchmark/words.rules.ts';
import { nationalWords } from '#register/imports/national/messages.ts';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { memoryKeyFile } from '../harness/key-file.ts';
import { nationalCompanies } from '../harness/national-list.ts';
import { canReadPdf, pdfText } from '../harness/pdf-text.ts';
import { filled } from '../harness/wording.ts';
import { launchChromium } from './chromium.ts';
import { startPeople } from './start-people.ts';
import { streetOf, type Walker } from './walk.ts';

const screensMax = 20;

const app = await startPeople(async () => ({ demo: false, example: false, keyFile: memoryKeyFile() }));
const browser = await launchChromium();
after(() => browser.close().then(app.stop));

/** The twenty local companies raised 20 M€ down to 1 M€, and none is in robotics. One elsewhere has a doubtful amount. */
const companies = [
  'Nom;Ville;Secteur;Total levé',
  ...nationalCompanies(20).map((one, at) => {
    const raised = at < 20 ? `€${20 - at}m` : '€1m';
    return [...one, at >= 20 && at % 2 ? 'robotics' : 'health', raised].join(';');
  }),
  'Minime;Paris;health;€1.5k',
];

/** Its number of students puts the territory in the middle of its group. */
const schools = [
  'Nom;Ville;Type;Étudiants',
  ...nationalCompanies(5).map(
    ([name, town]) => `École ${name};${town};academic;${town === 'Meylan' ? 420 : 1000}`,
  ),
];

const plan = [
  'Action;Responsable;2027 (€);2028 (€)',
  'Atelier de robots;Le Port;300000;450000',
  'Salon;La Ville;200000;300000',
  '',
  'Financeur;;2027 (€);2028 (€)',
  'La Région;;500000;750000',
];

function choose({ page }: Walker, name: string, lines: readonly string[]): Promise<void> {
  const file = { name, mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) };
  return page.locator('main input[type=file]').setInputFiles(file);
}

/** Each page that is drawn, without those that wait for a job. */
async function recordScreens({ page }: Walker): Promise<string[]> {
  const screens: string[] = [];
  await page.exposeFunction('drawn', (path: string) => path.startsWith('/traitements') || screens.push(path));
  await page.addInitScript(`for (const name of ['DOMContentLoaded', 'turbo:render'])
    document.addEventListener(name, () =>
      document.documentElement.hasAttribute('data-turbo-preview') || drawn(location.pathname));`);
  return screens;
}

async function setUp(team: Walker): Promise<void> {
  const author = { kind: 'system', id: 'command', mandateId: null } as const;
  await team.opens((await issueSetUpLink({ ...contextOf(app.parts, nobody), author })) ?? '');
  await team.fills({ personName: 'Anna', email: 'anna@exemple.invalid', name: 'Alpes', application: true });
  await team.writes(settingsWords.perimeter, 'Grenoble-Alpes-Métropole');
  await team.presses(settingsWords.create);
  await team.writes(externalWords.callName, 'Capitales');
  await team.presses(externalWords.create);
}

async function importList(
  team: Walker,
  title: string,
  lines: readonly string[],
  answers: Readonly<Record<string, string>>,
): Promise<void> {
  await choose(team, `${title}.csv`, lines);
  await team.presses(importWords.readFile);
  await team.heading(nationalWords.title);
  const source = {
    'source-title': title,
    'source-publisher': 'Atlas',
    'source-url': 'https://atlas.example/',
  };
  await team.fills({ ...source, ...answers });
  assert.equal(await team.page.locator('[name=outside]').first().isVisible(), false);
  await team.presses(nationalWords.import);
  await team.heading(listWords.brought);
}

async function describeTerritory(team: Walker): Promise<void> {
  await team.follows(stepWords.importList);
  await importList(team, 'Entreprises', companies, { word: 'start-up' });
  await team.unfolds(nationalWords.another);
  await importList(team, 'Écoles', schools, { summed: 'Étudiants', word: 'étudiants' });
  await team.reads(/Pas de constat\s: Étudiants pour 1\s000 habitants/);
  await team.follows(nationalWords.findings);
  await team.presses(findingWords.keepBest);
  await team.heading(findingWords.next);
  await team.presses(startWords.accept);
  await team.find('heading', findingWords.next).waitFor({ state: 'detached' });
  await team.presses(/^Retenir.*Robotique/, team.part(findingWords.weaknesses));
  await team.reads(findingWords.unpublishedWeakness);
}

async function importPlan(team: Walker): Promise<void> {
  await team.follows(dossierNavWords.plan);
  await team.unfolds(spreadsheetWords.title);
  await choose(team, 'plan.csv', plan);
  await team.presses(uploadWords.next);
  await team.presses(spreadsheetWords.confirm);
  await team.reads(remarkWords.noAnswer);
  assert.equal(await team.find('textbox', 'Salon, Pilote').inputValue(), 'La Ville');
}

const answers = ['Nos start-up soignent.', 'Nos écoles forment.', 'Nous bâtirons un atelier.'];

async function writeAnswers(team: Walker): Promise<void> {
  await team.follows(dossierNavWords.answers);
  for (const [rank, text] of answers.entries()) {
    await team.reads((lang) => documentWords.written[lang](rank, 12));
    await team.writes(dossierWords.answer, text);
    await team.presses(dossierWords.saveNext);
  }
  await team.reads((lang) => documentWords.written[lang](3, 12));
}

test('a new team goes through the five steps in twenty screens', async () => {
  const complaints: string[] = [];
  const team = await streetOf(browser, app.url, complaints).passerBy();
  // An import may become a job on a busy machine.
  team.page.setDefaultTimeout(90_000);
  const screens = await recordScreens(team);
  await setUp(team);
  await describeTerritory(team);
  await importPlan(team);
  await writeAnswers(team);
  await team.follows(dossierNavWords.documents);
  const pdf = await team.fetches(/^Dossier \(PDF\)/);
  const talk = await team.fetches(/PowerPoint/);
  assert.ok(screens.length <= screensMax, screens.join('\n'));

  const slides = Object.entries(unzipSync(talk.bytes))
    .flatMap(([name, bytes]) => (name.startsWith('ppt/slides/slide') ? strFromU8(bytes) : []))
    .join(' ');
  for (const text of [slides, ...(canReadPdf() ? [pdfText(pdf.bytes)] : [])])
    for (const amount of [/1,25\sM€/, /750\sk€/, /500\sk€/, /20\sM€/]) assert.match(text, amount);
  if (canReadPdf()) for (const text of answers) assert.ok(pdfText(pdf.bytes).includes(text), text);

  const fourth = screens.at(-2);
  await team.follows(dossierNavWords.overview);
  await team.reads((lang) => stepWords.filled[lang](3, 12), filled(stepWords.champions, 5));
  await team.follows(dossierNavWords.answers);
  await team.page.waitForURL(({ pathname }) => pathname === fourth);
  assert.deepEqual(complaints, []);
});
