// The same text, typed under each release in turn on one instance, reads today as that release showed it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { type HTMLElement, parse } from 'node-html-parser';
import { verifyAll } from '#journal/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import { canonicalJson } from '#kit/formats/canonical-json.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { convene } from '../harness/convocation-steps.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { publishPage } from '../harness/page-steps.ts';
import { canReadPdf, pdfText } from '../harness/pdf-text.ts';
import { signIn } from '../harness/territories.ts';
import type { Visitor } from '../harness/visitor.ts';
import type { World } from '../harness/world.ts';
import { testBackup } from './backup-checks.ts';
import { resubmit } from './resubmit.ts';
import { fixture, lostRows, readSnapshot, type Snapshot } from './snapshot.ts';
import { pageText, type TypedText, typedText } from './typed-texts.ts';
import { upgraded } from './upgraded.ts';

const markdownReleases = [
  '27228120',
  'b8768ae6',
  'd53429cc',
  '99730aa7',
  '7153cd828',
  'dca61ab00',
  'c2007be21',
  '88e26ce64',
  'b9f855037',
];
const firstLine = 'Calcul : 2*3*4 et 5*6, _brut_ et **sans gras**';

function linesOf(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter(Boolean);
}

/** In bd009a60, posts had links, and pages had links and lists. */
function expectedLines({ kind, release }: TypedText): string[] {
  const hasLinks = release === 'bd009a60' && (kind === 'post' || kind === 'section');
  const text = kind === 'section' ? pageText.replace(/^(-|\d\.) /gm, '') : typedText;
  return linesOf(hasLinks ? text.replace('[la *carte*](/acteurs/carte)', 'la *carte*') : text);
}

async function proseOf(reader: Visitor, { kind, path, part, release }: TypedText): Promise<HTMLElement> {
  const { root } = await reader.get(path);
  const texts = root.querySelectorAll('main .prose').filter((one) => one.text.includes('Calcul'));
  const order = ['masse-critique', 'variete-densite', 'projet'];
  const found =
    kind === 'section'
      ? texts.find((one) => one.closest('section')?.text.startsWith(`Section ${release}`))
      : texts[kind === 'answer' ? order.indexOf(part ?? '') : 0];
  return found ?? assert.fail(`${path} ${part}: no text`);
}

async function assertShown(reader: Visitor, text: TypedText): Promise<void> {
  const prose = await proseOf(reader, text);
  const where = JSON.stringify(text);
  if (markdownReleases.includes(text.release))
    return assert.match(prose.innerHTML, /2<em>3<\/em>4.*<strong>sans gras.*\n<h\d>1 des ventes/, where);
  assert.deepEqual(linesOf(prose.text), expectedLines(text), where);
  assert.equal(prose.querySelectorAll('li').length, text.kind === 'section' ? 3 : 0, where);
  assert.match(prose.text, /\u00a0{4}en retrait/, where);
  if (text.kind === 'post')
    assert.ok(prose.querySelector('a[href$="caf%C3%A9_a_b"]') || text.release === '2431bf4');
}

async function assertAllShown(world: World, { texts = [] }: Snapshot): Promise<void> {
  const lead = await signIn(world, 'territory-lead@exemple.invalid');
  assert.ok(texts.length >= 3);
  // Release 0.10 saved its section in the page's draft.
  if (texts.some(({ release }) => release === '88e26ce64')) {
    (await world.visitor().get('/territoire')).lacks('Section 88e26ce64');
    await publishPage(lead, '/territoire/pages/territoire');
  }
  for (const text of texts) if (text.kind !== 'draft note') await assertShown(lead, text);
}

async function bytesOf(reader: Visitor, path: string): Promise<Uint8Array> {
  const answer = await reader.raw(path);
  assert.equal(answer.status, 200, path);
  return new Uint8Array(await answer.arrayBuffer());
}

/** How often a document holds the whole plain text. */
function timesIn(document: string): number {
  const signs = (text: string): string => text.replace(/[\s\u200b]/g, '');
  return signs(document).split(signs(typedText)).length - 1;
}

async function assertExcerpts(visitor: Visitor, posts: readonly TypedText[]): Promise<void> {
  const plain = posts.filter(({ release }) => !markdownReleases.includes(release));
  for (const path of ['/actualites', '/recherche?q=calcul&type=actualites'])
    assert.equal((await visitor.get(path)).text.split(firstLine).length - 1, plain.length, path);
  for (const { path } of plain) {
    const description = (await visitor.get(path)).root.querySelector('meta[name=description]');
    assert.ok(description?.getAttribute('content')?.startsWith(firstLine), path);
  }
  const feed = parse(parse((await visitor.get('/actualites.atom')).body).text).text;
  assert.equal(feed.split(firstLine).length - 1, plain.length);
}

/** Saves each form as it comes, then submits and convenes: what is stored now must read the same. */
async function assertSavedAgain(lead: Visitor, clerk: Visitor, texts: readonly TypedText[]): Promise<void> {
  const answers = texts.filter(({ kind, path }) => kind === 'answer' && path === lastDeposit(texts));
  const candidature = lastDeposit(texts).replace(/\/depots.*/, '');
  for (const text of texts) {
    const { kind, path } = text;
    if (kind === 'post') await resubmit(lead, `${path}/modifier`, 'bodyFr');
    if (kind === 'section') {
      const id = (await proseOf(lead, text)).closest('section')?.getAttribute('aria-labelledby');
      await resubmit(lead, `/territoire/pages/territoire/sections/${id}`, 'textFr');
      await publishPage(lead, '/territoire/pages/territoire');
    }
    if (kind === 'post' || kind === 'section') await assertShown(lead, text);
    if (kind !== 'draft note') continue;
    const typed = (await clerk.get(path)).root.querySelector('textarea[name=text]')?.text ?? '';
    assert.deepEqual(withoutLiteralMarks(typed).trim().split(/\r?\n/), typedText.split('\r\n'));
    await resubmit(clerk, path, 'text', { text: `${typed}\r\n\r\n**Ajout**` });
    const sitting = path.replace(/\/preparation.*/, '');
    await convene(clerk, sitting);
    const prose = await proseOf(clerk, { ...text, path: sitting });
    assert.deepEqual(linesOf(prose.text), [...expectedLines(text), 'Ajout']);
  }
  for (const { part } of answers)
    for (const ready of ['', 'yes'])
      await resubmit(lead, `${candidature}/dossier/questions/${part}`, 'text', { ready });
  for (const answer of answers) await assertShown(lead, { ...answer, path: `${candidature}/depot` });
}

function lastDeposit(texts: readonly TypedText[]): string {
  return texts.findLast(({ kind }) => kind === 'answer')?.path ?? '';
}

async function assertTextsKept(world: World, snapshot: Snapshot): Promise<void> {
  const { texts = [] } = snapshot;
  await assertAllShown(world, snapshot);
  // Since 0.7, the form's first button saved the post as a draft: it must stay out of the feed.
  const posts = texts.filter(
    (one) =>
      one.kind === 'post' &&
      !['7153cd828', 'dca61ab00', 'c2007be21', '88e26ce64', 'b9f855037'].includes(one.release),
  );
  await assertExcerpts(world.visitor(), posts);

  world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
  const lead = await signIn(world, 'territory-lead@exemple.invalid');
  const clerk = await signIn(world, 'council-secretariat@exemple.invalid');
  const deposit = lastDeposit(texts);
  const plainAnswers = texts.filter(
    (one) => one.path === deposit && !markdownReleases.includes(one.release),
  ).length;
  const docx = unzipSync(await bytesOf(lead, `${deposit}/dossier.docx`))['word/document.xml'];
  assert.equal(timesIn(parse(strFromU8(docx ?? new Uint8Array())).text), plainAnswers);
  const exported = JSON.parse((await lead.get(`${deposit}?format=json`)).body);
  assert.equal(sha256(canonicalJson(exported.content)), exported.sha256);
  if (canReadPdf()) {
    assert.ok(timesIn(pdfText(await bytesOf(lead, `${deposit}/dossier.pdf`))) > 0);
    for (const { path, release } of texts.filter(({ kind }) => kind === 'note')) {
      const times = timesIn(pdfText(await bytesOf(clerk, `${path}/convocation.pdf`)));
      assert.equal(times, markdownReleases.includes(release) ? 0 : 1, path);
    }
  }

  await assertSavedAgain(lead, clerk, texts);
  assert.partialDeepStrictEqual(await verifyAll(world.ctx), { records: { intact: true } });
}

// That release had no backup command.
test('after 2431bf4, texts read as typed on pages, in documents and once saved again', async (t) => {
  const snapshot = readSnapshot(fixture('2431bf4-texts.json.br'));
  const world = await upgraded(snapshot, filesFolder());
  t.after(() => world.source.close());
  assert.deepEqual(await lostRows(world.source, snapshot), []);
  await assertTextsKept(world, snapshot);
});

testBackup('bd009a60-texts', 'embedded', assertTextsKept);
for (const release of markdownReleases) testBackup(`${release}-texts`, 'server', assertTextsKept);
