import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { createApp } from '#app/app.ts';
import { exampleId } from '#kit/base/ids.ts';
import { importRefusals, importStepsWords } from '#register/imports/steps.messages.ts';
import { tableWords } from '#register/team-table/table/messages.ts';
import { editWords as reportEditWords } from '#reports/editing/messages.ts';
import { addActors } from '../../../bench/many-actors.ts';
import { confirmImport, judgeList, sendOwnFile, settled } from '../../../test/harness/import-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { browserHeaders, SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { shareConnection, transact } from '../db/database.ts';
import { createLive } from '../live/live.ts';
import { recentSheets } from '../tables/recent-files.ts';
import { jobsOf } from './job-list.ts';
import { jobWords, phaseWords } from './messages.ts';
import { reportProgress } from './progress.ts';
import { progressHeader } from './progress-header.ts';

const list = 'Nom;Type\nCorolle;PME\nSépale;PME';

/** The program, where the file store can be made to wait or fail, and where a request may be given no time at all. */
function slowSite(world: World) {
  const never = Number.POSITIVE_INFINITY;
  const jobDelays = { job: never, heldUp: never };
  const logged: Record<string, unknown>[] = [];
  let gate: Promise<void> | null = null;
  const files = new Proxy(world.parts.files, {
    get: (store, name) =>
      typeof store[name] === 'function'
        ? (...given) => (gate ? gate.then(() => store[name](...given)) : store[name](...given))
        : store[name],
  });
  const parts = { ...world.parts, files, jobDelays, log: (line) => logged.push(line) };
  let app = createApp(parts);
  const visitor = () => new Visitor((request) => app(request));
  const jobs = jobsOf(parts.live);
  return {
    logged,
    jobs,
    visitor,
    ended: () => Promise.all(jobs.all().map((job) => job.ended)),
    restart: () => {
      app = createApp({ ...parts, live: createLive() });
    },
    enter: async (mandate: string) => {
      const who = visitor();
      const body = new URLSearchParams({ mandate: exampleId(`mandate/${mandate}`) });
      await who.raw('/entrer-comme', { method: 'POST', body });
      return who;
    },
    holdFiles: () => {
      const held = Promise.withResolvers<void>();
      gate = held.promise;
      // A test may reject it before the job waits for it.
      gate.catch(() => {});
      return held;
    },
    /** Sends a request that cannot end yet, and answers where it is sent meanwhile. */
    leave: async (who: Visitor, path: string, init: RequestInit = { headers: browserHeaders }) => {
      Object.assign(jobDelays, { job: 0, heldUp: 0 });
      const answer = await who.raw(path, init);
      Object.assign(jobDelays, { job: never, heldUp: never });
      assert.equal(answer.status, 303);
      return answer.headers.get('location') ?? '';
    },
  };
}

/** The last two files are kept once read: after two others, the next step asks the file store again. */
async function readOtherFiles() {
  for (const key of [crypto.randomUUID(), crypto.randomUUID()])
    await recentSheets(key, async () => new Blob([list]).stream());
}

/** Opens a long transaction, and answers how to end it. */
async function holdDatabase({ parts }: World) {
  const [begun, end] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const transaction = transact(parts.database, async (tx) => {
    await shareConnection(tx);
    begun.resolve();
    await end.promise;
  });
  await begun.promise;
  return () => {
    end.resolve();
    return transaction;
  };
}

/** Makes the statements that have this text wait, and answers how to let them go on. */
async function holdStatements({ source }: World, part = 'register.actor') {
  const connection = await source.acquire();
  source.release(connection);
  const { query } = connection;
  const held = Promise.withResolvers<void>();
  connection.query = async (text, parameters) => {
    if (text.includes(part)) await held.promise;
    return query(text, parameters);
  };
  return held.resolve;
}

/** One load of a page, without waiting for its job. */
async function look(who: Visitor, path: string): Promise<SeenPage> {
  const answer = await who.raw(path);
  return new SeenPage(answer.status, path, await answer.text(), answer.headers);
}

const post = (fields: Record<string, string>, headers = {}) => ({
  method: 'POST',
  body: new URLSearchParams(fields),
  headers,
});

const actorCount = async (world: World) => (await storedRows(world, 'register.actor')).length;

onPeople('a long form shows its progress to the team, and its answer to its browser alone', async (world) => {
  const site = slowSite(world);
  const [lead, editor] = [await site.enter('territory-lead'), await site.enter('territory-editor')];
  const columns = await sendOwnFile(lead, list);
  const record = columns.path.replace('/colonnes', '');
  const { action, fields } = columns.form('Aperçu');
  await readOtherFiles();
  const files = site.holdFiles();

  const path = await site.leave(lead, action, post(fields));
  assert.match(path, /^\/traitements\//);
  const again = await site.leave(lead, action, post({ ...fields, once: crypto.randomUUID() }));
  assert.equal(again, path, 'a second click joins the first');
  assert.equal(site.jobs.size, 1);

  reportProgress({ job: site.jobs.all()[0] }, 'writing', 1, 4);
  for (const [who, address] of [
    [lead, path],
    [editor, record],
  ] as const) {
    const progress = await look(who, address);
    progress.find('status').shows(phaseWords.writing, filled(jobWords.percent, 25));
    assert.equal(progress.headers.get('refresh'), '1');
    progress.shows('liste.csv');
    const stopped = await look(who, progress.link(jobWords.stopRefreshing));
    assert.equal(stopped.headers.get('refresh'), null);
    assert.equal((await look(who, stopped.link(jobWords.resumeRefreshing))).headers.get('refresh'), '1');
  }
  const inEnglish = await look(lead, `/en${path}`);
  assert.equal(inEnglish.withStatus(200).root.querySelector('header a[href^="/en/connexion"]'), null);

  files.resolve();
  await site.ended();
  for (const other of [editor, site.visitor(), await site.enter('territory-lead')])
    (await look(other, path)).withStatus(404).shows(jobWords.goneTitle);
  assert.equal((await lead.raw(path, { headers: { [progressHeader]: '1' } })).status, 204);
  assert.equal(site.jobs.all()[0]?.isCollected, false);
  const preview = await lead.get(path);
  assert.equal(preview.path, record);
  await confirmImport(lead, preview);
  assert.equal(await actorCount(world), 2);
});

onPeople('an upload and a page that take long end at the page that was asked for', async (world) => {
  const site = slowSite(world);
  const lead = await site.enter('territory-lead');
  const upload = (await lead.get('/acteurs/imports/nouveau')).form('Envoyer le fichier');
  let files = site.holdFiles();
  const body = upload.bodyWith({ file: new File([list], 'liste.csv') });
  const uploading = await site.leave(lead, upload.action, { method: 'POST', body });
  files.resolve();
  await site.ended();
  const columnsPath = (await lead.raw(uploading)).headers.get('location') ?? '';
  assert.match(columnsPath, /\/colonnes$/);

  await readOtherFiles();
  files = site.holdFiles();
  const reading = await site.leave(lead, columnsPath);
  files.resolve();
  await site.ended();
  // The file is not read again.
  site.holdFiles();
  const columns = await lead.get(reading);
  assert.equal(columns.path, columnsPath);
  columns.shows('Corolle');
});

onPeople('a job that fails says so, is logged, and writes nothing', async (world) => {
  const site = slowSite(world);
  const lead = await site.enter('territory-lead');
  const { action, fields } = (await sendOwnFile(lead, list)).form('Aperçu');
  await readOtherFiles();
  const files = site.holdFiles();
  const path = await site.leave(lead, action, post(fields));
  files.reject(new Error('the store is away'));
  await site.ended();
  const [line] = site.logged;
  assert.match(String(line?.['error']), /the store is away/);
  (await lead.get(path)).withStatus(500).shows(String(line?.['reference']));
  assert.deepEqual(await storedRows(world, 'register.import_row'), []);
});

onPeople('a long download is prepared, one at a time, and a program still streams it', async (world) => {
  const site = slowSite(world);
  const [lead, other] = [await site.enter('territory-lead'), await site.enter('territory-lead')];
  await confirmImport(lead, await judgeList(lead, list));
  const files = site.holdFiles();
  const streamed = await lead.raw('/territoire/donnees', post({}));
  assert.equal(streamed.headers.get('content-type'), 'application/zip');

  const path = await site.leave(lead, '/territoire/donnees', post({}, browserHeaders));
  const second = await site.leave(other, '/territoire/donnees', post({}, browserHeaders));
  (await look(other, second)).find('status').shows(phaseWords.waiting);
  const small = await lead.navigate('/territoire/acteurs.csv');
  assert.match(small.body, /Corolle/, 'a small job does not wait for its turn');
  // The zip's last step waits for the imported file.
  for (let tries = 0; tries < 500 && site.jobs.all()[0]?.progress.done !== 95; tries += 1) await sleep(10);
  (await look(lead, path)).find('status').shows(filled(jobWords.percent, 95));

  files.resolve();
  await site.ended();
  const ready = await look(lead, path);
  const address = ready.link(filled(jobWords.download, '{size}'));
  assert.equal(ready.headers.get('refresh'), `0; url=${address}`);
  assert.equal((await other.raw(address)).status, 404);
  const file = await lead.raw(address);
  assert.match(file.headers.get('content-disposition') ?? '', /^attachment/);
  const { unzipSync } = await import('fflate');
  const names = async (zip: Response) => Object.keys(unzipSync(new Uint8Array(await zip.arrayBuffer())));
  assert.deepEqual(await names(file), await names(streamed));

  world.at('2027-11-23T09:00:00Z');
  assert.equal((await lead.raw(address)).status, 404, 'the session has expired');
});

onPeople('the form of a large selection shows its progress, then comes at its own address', async (world) => {
  const site = slowSite(world);
  const lead = await site.enter('territory-lead');
  await addActors(world.ctx.writer, 0, 1200);
  const address = '/territoire/acteurs/selection/archivage?selection=tout';
  const release = await holdStatements(world);
  const path = await site.leave(lead, address).finally(release);
  await site.ended();
  const form = await lead.navigate(path);
  assert.equal(form.path, address);
  form.shows(filled(tableWords.andMore, 1188));
});

onPeople('the workspace shows a progress page while it waits for the directory', async (world) => {
  const site = slowSite(world);
  const lead = await site.enter('territory-lead');
  const release = await holdStatements(world);
  const path = await site.leave(lead, '/mon-espace').finally(release);
  await site.ended();
  assert.equal((await lead.navigate(path)).withStatus(200).path, '/mon-espace');
});

onPeople('a slow document shows a progress page, which then gives the file', async (world) => {
  const site = slowSite(world);
  const lead = await site.enter('territory-lead');
  await lead.submit(await lead.get('/territoire/rapports/nouveau'), reportEditWords.save.fr, {
    Période: '2025',
  });
  const release = await holdStatements(world);
  const path = await site.leave(lead, '/territoire/rapports/2025/rapport.docx').finally(release);
  await site.ended();
  assert.equal((await lead.download(`${path.split('?')[0]}?fichier=1`)).toString('latin1', 0, 2), 'PK');
});

onPeople('the sign-in page says to wait while an import’s statement holds the database', async (world) => {
  const site = slowSite(world);
  const [lead, guest] = [await site.enter('territory-lead'), site.visitor()];
  const { action, fields } = (await sendOwnFile(lead, list)).form('Aperçu');
  await readOtherFiles();
  const files = site.holdFiles();
  await site.leave(lead, action, post(fields));
  const release = await holdStatements(world, 'select');
  const path = await site.leave(guest, '/connexion');
  (await look(guest, path)).shows(jobWords.heldUp);
  release();
  files.resolve();
  await site.ended();
  assert.equal((await guest.navigate(path)).withStatus(200).path, '/connexion');
});

onPeople('a program is sent to the import’s page as before, and otherwise waits', async (world) => {
  if (world.source.kind !== 'pglite') return;
  const site = slowSite(world);
  const lead = await site.enter('territory-lead');
  const outdated = await judgeList(lead, list);
  await confirmImport(lead, await judgeList(lead, 'Nom\nCorolle'));
  const record = outdated.path;
  const confirm = (page: SeenPage) =>
    post({ difference: page.root.querySelector('[name=difference]')?.getAttribute('value') ?? '' });

  let release = await holdDatabase(world);
  assert.equal(await site.leave(lead, `${record}/application`, confirm(outdated)), record);
  const progress = await lead.get(record);
  progress.shows(jobWords.inProgress);
  await release();
  const preview = await settled(lead, progress);
  preview.shows(importRefusals.REGISTER_MOVED);
  await confirmImport(lead, preview);

  release = await holdDatabase(world);
  const undoing = site.leave(lead, `${record}/annulation`, post({}));
  setTimeout(release, 250);
  assert.equal(await undoing, record);
  assert.equal((await storedRows(world, 'register.import', { state: 'undone' })).length, 1);
});

onPeople('a stop rolls a job back, and its address then says that it was interrupted', async (world) => {
  if (world.source.kind !== 'pglite') return;
  const site = slowSite(world);
  const lead = await site.enter('territory-lead');
  const preview = await judgeList(lead, list);
  const connection = await world.source.acquire();
  world.source.release(connection);
  const { query } = connection;
  const stopped = Promise.withResolvers<void>();
  connection.query = (text, parameters) => {
    if (text.includes('set "state"')) stopped.resolve(site.jobs.stop(10_000));
    return query(text, parameters);
  };
  const release = await holdDatabase(world);
  const difference = preview.root.querySelector('[name=difference]')?.getAttribute('value') ?? '';
  const headers = { ...browserHeaders, referer: `http://localhost:3000${preview.path}` };
  const path = await site.leave(lead, `${preview.path}/application`, post({ difference }, headers));
  await release();
  await stopped.promise;
  connection.query = query;
  assert.equal(await actorCount(world), 0);

  site.restart();
  const told = (await lead.get(path)).withStatus(410);
  told.shows(jobWords.interrupted);
  const done = await confirmImport(lead, await lead.follow(told, jobWords.back));
  assert.ok(done.form(importStepsWords.undo));
  assert.equal(await actorCount(world), 2);
  const elsewhere = await lead.get(`${path.split('?')[0]}?vers=//exemple.invalid`);
  assert.equal(elsewhere.withStatus(410).has('link', jobWords.back), false);
});

onPeople(
  'each step of a sign-in behind a long transaction is told to wait, then goes through',
  async (world) => {
    if (world.source.kind !== 'pglite') return;
    const site = slowSite(world);
    const waits = async (who: Visitor, path: string, init: RequestInit): Promise<string> => {
      const release = await holdDatabase(world);
      const job = await site.leave(who, path, init);
      (await look(who, job)).shows(jobWords.heldUp);
      await release();
      await site.ended();
      assert.equal((await site.visitor().raw(job)).status, 404, 'another browser gets nothing');
      return job;
    };
    const askLink = async (who: Visitor): Promise<string> => {
      const asking = post({ email: 'territory-lead@exemple.invalid' }, { 'x-turbo-request-id': '1' });
      assert.equal((await who.get(await waits(who, '/connexion', asking))).path, '/connexion/envoi');
      return (
        (await who.get('/boite-locale')).root.querySelector('main article a')?.getAttribute('href') ?? ''
      );
    };

    const patient = site.visitor();
    const link = (await patient.get(await askLink(patient))).form('Me connecter');
    assert.equal(
      (await patient.get(await waits(patient, link.action, post(link.fields)))).path,
      '/mon-espace',
    );

    world.at('2026-11-23T10:00:00Z');
    const gone = site.visitor();
    const second = await askLink(gone);
    await waits(gone, second, post({}, { 'upgrade-insecure-requests': '1' }));
    assert.equal((await site.visitor().get(second)).status, 410);
    assert.equal(
      (await gone.get(second)).path,
      '/mon-espace',
      'the link is opened again after closing the page',
    );

    const demo = site.visitor();
    const entering = post({ mandate: exampleId('mandate/territory-editor') }, browserHeaders);
    assert.equal((await demo.get(await waits(demo, '/entrer-comme', entering))).path, '/mon-espace');
  },
);

onPeople(
  'during a long transaction, pages are read and a form is kept; a stop uses up no link',
  async (world) => {
    if (world.source.kind !== 'pglite') return;
    const site = slowSite(world);
    const [lead, guest] = [await site.enter('territory-lead'), site.visitor()];
    await guest.post('/connexion', { email: 'territory-editor@exemple.invalid' });
    const link =
      (await guest.get('/boite-locale')).root.querySelector('main article a')?.getAttribute('href') ?? '';

    const release = await holdDatabase(world);
    for (const path of [
      '/mon-espace',
      '/territoire/acteurs',
      '/acteurs/imports',
      '/mon-compte/connexions',
      link,
    ])
      assert.equal((await lead.navigate(path)).status, 200, path);
    await site.leave(guest, link, post({}, browserHeaders));
    await site.leave(lead, '/connexion', post({ email: 'territory-lead@exemple.invalid' }, browserHeaders));
    const stopped = site.jobs.stop(10_000);
    await release();
    await stopped;
    assert.equal((await storedRows(world, 'people.sign_in_link')).length, 2);
    assert.deepEqual(await storedRows(world, 'people.sign_in_link_use'), []);
  },
);
