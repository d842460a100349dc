// Opens the previous fixture with a release, types the same text wherever that release takes one, and writes
// fixtures/<release>-texts.json.br. Runs in a checkout of that release: see README.md.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { addItem, convene, draftSitting } from '../harness/convocation-steps.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { signIn } from '../harness/territories.ts';
import { type World, worldOn } from '../harness/world.ts';
import { type DossierReading, readDraft, readFiled } from './dossier-reading.ts';
import { resubmit } from './resubmit.ts';
import { dump, fixture, readSnapshot, restore, select, writeFiles, writeSnapshot } from './snapshot.ts';
import { barText, pageText, type TypedText, typedText } from './typed-texts.ts';
import { upgraded } from './upgraded.ts';

type WrittenDossier = Omit<DossierReading, 'filed' | 'draft'>;

const steps = [
  { release: '2431bf4', from: '2431bf4-own', day: '2026-12-01', question: 'masse-critique' },
  { release: 'bd009a60', from: '2431bf4-texts', day: '2026-12-02', question: 'variete-densite', format: 2 },
  { release: '27228120', from: 'bd009a60-texts', day: '2026-12-03', question: 'projet', format: 3 },
  { release: 'b8768ae6', from: '27228120-texts', day: '2026-12-04', question: null, format: 4 },
  { release: 'd53429cc', from: 'b8768ae6-texts', day: '2026-12-05', question: null, format: 5 },
  { release: '99730aa7', from: 'd53429cc-texts', day: '2026-12-06', question: null, format: 6 },
  { release: '7153cd828', from: '99730aa7-texts', day: '2026-12-07', question: null, format: 7 },
  { release: 'dca61ab00', from: '7153cd828-texts', day: '2026-12-08', question: null, format: 8 },
  { release: 'c2007be21', from: 'dca61ab00-texts', day: '2026-12-09', question: null, format: 9 },
  { release: '88e26ce64', from: 'c2007be21-texts', day: '2026-12-10', question: null, format: 10 },
  { release: 'b9f855037', from: '88e26ce64-texts', day: '2026-12-11', question: null, format: 11 },
] as const;

const [release = '', dataFolder = ''] = process.argv.slice(2);
const step = steps.find((one) => one.release === release);
assert.ok(step && dataFolder, 'usage: make-texts.ts <release> <new data folder>');
const { from, day, question } = step;
const before = readSnapshot(fixture(`${from}.json.br`));
const texts: TypedText[] = [...(before.texts ?? [])];

writeFiles(join(dataFolder, 'files'), before);
const source = await openPglite({ folder: join(dataFolder, 'database'), template: null });
await restore(source, before);
await migrate(source, new Date(`${day}T08:00:00Z`));
const world = worldOn(source, { example: false, sandbox: false });
world.at(`${day}T09:00:00Z`);
const lead = await signIn(world, 'territory-lead@exemple.invalid');
const clerk = await signIn(world, 'council-secretariat@exemple.invalid');
if (release === '27228120') await reuseEarlierTexts();
await writePost(`Texte ${release}`);
await writeNote('note');
if (question) await writeAnswer(world);
if (release !== '2431bf4') await writeSection();
if (release === 'bd009a60') {
  await writePost('Titre corrigé');
  await writePost('Corps corrigé');
  await writeNote('draft note');
  await writeNote('note');
}
const dossier = release === '7153cd828' ? await writeBars() : null;
writeSnapshot(fixture(`${release}-texts.json.br`), {
  ...('format' in step && { format: step.format }),
  content: 'own',
  takenAt: `${day}T10:00:00.000Z`,
  ...(await dump(source)),
  files: before.files,
  answers: [],
  texts,
});
await source.close();
if (dossier) await recordDossier(dossier);

async function writePost(title: string): Promise<void> {
  const fields = { titleFr: title, titleEn: title, bodyFr: typedText, bodyEn: typedText };
  const { path } = await resubmit(lead, '/actualites/nouvelle', 'bodyFr', fields);
  texts.push({ kind: 'post', path, release });
}

async function writeSection(): Promise<void> {
  const fields = { titleFr: `Section ${release}`, textFr: pageText };
  await resubmit(lead, '/territoire/pages/territoire/ajouter/text', 'textFr', fields);
  texts.push({ kind: 'section', path: '/territoire', release });
}

async function writeNote(kind: 'note' | 'draft note'): Promise<void> {
  const sitting = await draftSitting(clerk, { day: '2027-01-20' });
  const item = await addItem(clerk, sitting, `Point ${release}`, typedText);
  if (kind === 'note') assert.equal((await convene(clerk, sitting)).status, 200);
  texts.push({ kind, path: kind === 'note' ? sitting : item.path.replace(/#.*/, ''), release });
}

async function candidaturePath({ source }: World): Promise<string> {
  const [row] = await select<{ slug: string }>(source, 'select slug from label.candidature');
  return `/candidatures/${row?.slug}`;
}

/** Answers one more question and submits a new version, which holds the earlier answers too. */
async function writeAnswer(world: World): Promise<void> {
  const candidature = await candidaturePath(world);
  await resubmit(lead, `${candidature}/dossier/questions/${question}`, 'text', {
    text: typedText,
    ready: 'yes',
  });
  const path = await fileVersion(candidature);
  for (const one of steps.slice(0, steps.findIndex((each) => each.release === release) + 1))
    texts.push({ kind: 'answer', path, part: one.question, release: one.release });
}

async function fileVersion(candidature: string): Promise<string> {
  const form = await lead.get(`${candidature}/depot`);
  const box = form.root.querySelector('main form input[type=checkbox]')?.getAttribute('name') ?? '';
  const { path } = await resubmit(lead, `${candidature}/depot`, box, { [box]: 'yes' });
  assert.match(path, /depots\/\d$/);
  return path;
}

/** Files a version with `barText` in one answer, then types it in another. */
async function writeBars(): Promise<WrittenDossier> {
  const candidature = await candidaturePath(world);
  const links = (await lead.get(`${candidature}/dossier/lecture`)).body.matchAll(
    /\/dossier\/questions\/([\w-]+)/g,
  );
  const keys = [...new Set([...links].map(([, key = '']) => key))];
  const questions = keys.filter((key) => !steps.some((one) => one.question === key)).slice(0, 2);
  const answer = (rank: number): Promise<unknown> =>
    resubmit(lead, `${candidature}/dossier/questions/${questions[rank]}`, 'text', {
      text: barText,
      ready: 'yes',
    });
  await answer(0);
  const version = await fileVersion(candidature);
  await answer(1);
  return { candidature, questions, version };
}

/** From the fixture, as the test will open it. */
async function recordDossier(written: WrittenDossier): Promise<void> {
  const opened = await upgraded(readSnapshot(fixture(`${release}-texts.json.br`)), filesFolder());
  const reader = await signIn(opened, 'territory-lead@exemple.invalid');
  const filed = await readFiled(reader, written.version);
  const draft = await readDraft(reader, written.candidature);
  writeFileSync(fixture(`${release}-dossier.json`), JSON.stringify({ ...written, filed, draft }, null, 2));
  await opened.source.close();
}

/** Has this release store plain texts again without a change, and edits one. */
async function reuseEarlierTexts(): Promise<void> {
  await resubmit(lead, '/actualites/titre-corrige/modifier', 'bodyFr', { titleFr: 'Titre corrigé ensuite' });
  const body = `${typedText}\r\n\r\nAjout`;
  await resubmit(lead, '/actualites/corps-corrige/modifier', 'bodyFr', { bodyFr: body, bodyEn: body });
  const edited = texts.findIndex(({ path }) => path === '/actualites/corps-corrige');
  texts.splice(edited, 1, { kind: 'post', path: '/actualites/corps-corrige', release });

  const answer = `${await candidaturePath(world)}/dossier/questions/masse-critique`;
  for (const ready of ['', 'yes']) await resubmit(lead, answer, 'text', { ready });

  const cancelled = texts.findLast(({ kind }) => kind === 'note');
  assert.ok(cancelled);
  await clerk.post(`${cancelled.path}/annulation`, { reason: 'Neige', confirm: 'yes', once: randomUUID() });
  const plan = await clerk.get(`${cancelled.path}/nouvelle-date`);
  const button = plan.root.querySelector('main form button[type=submit]')?.text ?? '';
  const draft = await clerk.submit(plan, button, { 'Jour de la séance': '2027-01-27', Heure: '18h30' });
  const path = draft.path.replace(/\/preparation.*/, '');
  assert.equal((await convene(clerk, path)).status, 200);
  texts.push({ ...cancelled, path });
}
