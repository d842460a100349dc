import assert from 'node:assert/strict';
import sharp from 'sharp';
import { webhookSources } from '#app/webhook-sources.ts';
import { formWords } from '#kit/forms/messages.ts';
import { changeWatcher } from '#people/webhooks/changes.actions.ts';
import { endpointsInForce } from '#people/webhooks/queries.ts';
import { ApiClient, apiAs } from '../../../test/harness/api-client.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { lastEntry, storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { addEndpoint } from '../../../test/harness/webhook-receiver.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { siteState } from '../core/site.queries.ts';
import { readCards } from '../news-mail/cards.component.ts';
import { stateRefusals, siteWords as w } from './messages.ts';
import { postListPath } from './text.rules.ts';
import { textPicturesPath } from './text-pictures.page.ts';

const table = '| Secteur | Emplois |\n| --- | --- |\n| Santé | 120 |';

async function sendPicture(team: Visitor, bytes?: Buffer): Promise<Response> {
  const create = { width: 90, height: 60, channels: 3, background: 'teal' } as const;
  const body = new FormData();
  body.set(
    'file',
    new File([new Uint8Array(bytes ?? (await sharp({ create }).png().toBuffer()))], 'salle.png'),
  );
  return team.raw(textPicturesPath, { method: 'POST', body, headers: { origin: 'http://localhost:3000' } });
}

async function write(team: Visitor, answers: Record<string, string>, button = formWords.publish) {
  return team.send((await team.get('/actualites/nouvelle')).form(button), { bodyFr: 'Texte', ...answers });
}

/** The readers of the public that know of the post « Zqforum ». */
async function readersOf(world: World, picture: string): Promise<string[]> {
  const visitor = world.visitor();
  const found: string[] = [];
  const pages = ['/', '/actualites', '/actualites.atom', '/recherche?q=inauguration', '/sitemap.xml'];
  for (const path of pages) if (/zqforum/i.test((await visitor.get(path)).body)) found.push(path);
  for (const path of ['/actualites/zqforum', `/actualites/zqforum/images/${picture}`])
    if ((await visitor.raw(path)).status === 200) found.push(path);
  if ((await new ApiClient(world).all('/posts')).length > 0) found.push('API');
  const preview = (path: string) => visitor.download(`/apercu.png?page=${path}`);
  if (!(await preview('/actualites/zqforum')).equals(await preview('/actualites/aucune')))
    found.push('preview');
  const ctx = { ...world.ctx, territory: (await siteState(world.ctx)).root };
  const [card] = await readCards(ctx, ['http://localhost:3000/actualites/zqforum']);
  if (card?.picture?.path.endsWith(picture)) found.push('mail');
  return found;
}

onPeople('a scheduled post reaches no reader before its time, and every one then', async (world) => {
  let team = await world.enter('mandate/territory-lead');
  await addEndpoint(team, 'https://receiver.invalid/totem', ['post']);
  const watch = changeWatcher(world.ctx, webhookSources, (line) => assert.fail(JSON.stringify(line)));
  const webhooks = async () => {
    await watch(await endpointsInForce(world.ctx, true));
    return (await storedRows(world, 'people.outbox_webhook')).map((row) => row['type']);
  };
  const { id } = await (await sendPicture(team)).json();
  const post = {
    titleFr: 'Zqforum',
    bodyFr: `Inauguration\n\n![La salle](image:${id})`,
    publishHour: '10h30',
  };
  const past = await write(team, { ...post, publishDay: '2026-11-22' });
  assert.deepEqual(past.refusals(stateRefusals), { publishDay: 'TIME_PASSED' });
  const skipped = await write(team, { ...post, publishDay: '2027-03-28', publishHour: '2h30' });
  assert.deepEqual(skipped.refusals(stateRefusals), { publishHour: 'TIME_SKIPPED' });
  const draft = await write(team, { ...post, publishDay: '2026-11-25' }, formWords.saveDraft);
  assert.deepEqual(draft.refusals(stateRefusals), { publishDay: 'DRAFT_WITH_DATE' });
  const scheduled = await team.send(draft.form(formWords.publish));

  const kept = await team.send((await team.follow(scheduled, w.unschedule)).form(w.unschedule));
  assert.equal((await storedRow(world, 'site.post'))['publish_at'], null);
  assert.deepEqual([await readersOf(world, id), await webhooks()], [[], []]);
  const later = { publishDay: '2026-11-24', publishHour: '10:30' };
  const again = await team.send((await team.follow(kept, w.publish)).form(w.publish), later);
  assert.partialDeepStrictEqual((await team.follow(again, w.reschedule)).form(w.save).fields, later);

  world.at('2026-11-24T09:29:59Z');
  await runTask(world, 'posts');
  assert.deepEqual([await readersOf(world, id), await webhooks()], [[], []]);
  assert.notEqual((await world.visitor().raw(`${textPicturesPath}/${id}`)).status, 200);
  world.at('2026-11-24T09:30:03Z');
  await runTask(world, 'posts');
  assert.equal((await lastEntry(world)).event, 'post.published');
  assert.deepEqual([(await readersOf(world, id)).length, await webhooks()], [10, ['post.created']]);
  const [record] = await new ApiClient(world).all('/posts');
  assert.deepEqual([record.publishedAt, record.publishAt], ['2026-11-24T09:30:00.000Z', null]);

  team = await world.enter('mandate/territory-lead');
  await team.send((await team.get('/actualites/zqforum/supprimer')).form(w.delete));
  assert.deepEqual(await readersOf(world, id), []);
});

onPeople('a post shows its tables and pictures, and a text of a program keeps its meaning', async (world) => {
  const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
  assert.equal((await sendPicture(team, Buffer.from('no picture'))).status, 422);
  const [{ id }, unused] = [await (await sendPicture(team)).json(), await (await sendPicture(team)).json()];
  const bodyFr = `![La salle](image:${id})\n\nLe bilan.\n\n${table}`;
  const shown = async (slug: string) => {
    const { root } = await world.visitor().get(`/actualites/${slug}`);
    return root.querySelectorAll('article :is(img, td)').map((one) => one.getAttribute('src') ?? one.text);
  };
  await write(team, { titleFr: 'Bilan', bodyFr });
  const address = `/actualites/bilan/images/${id}`;
  assert.deepEqual(await shown('bilan'), [address, 'Santé', '120']);
  assert.equal((await world.visitor().raw(`/actualites/bilan/images/${unused.id}`)).status, 404);
  const [record] = await api.all('/posts');
  for (const text of [record.body.fr, (await world.visitor().get('/actualites.atom')).body])
    assert.ok(text.includes(address) && text.includes('120') && !text.includes('image:'), text);
  await api.done('PATCH', `/posts/${record.id}`, { title: { fr: 'Bilan 2026' }, body: record.body });
  assert.deepEqual(await shown('bilan'), [address, 'Santé', '120']);

  await api.done('POST', '/posts', { title: { fr: 'Ancien' }, body: { fr: bodyFr }, state: 'published' });
  await team.send((await team.get('/actualites/ancien/modifier')).form(w.save), { titleFr: 'Relu' });
  assert.deepEqual(await shown('ancien'), []);
  (await world.visitor().get('/actualites/ancien')).shows('Relu', '| Santé | 120 |');
});

onPeople('posts are deleted, one or a selection, and come back as they were', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const api = await apiAs(world, 'territory-lead');
  const states = async () => (await api.all('/posts')).map((one) => `${one.slug} ${one.state}`).sort();
  const toAll = async (step: string, button: { fr: string; en: string }) =>
    team.send((await team.get(`${postListPath}/selection/${step}?selection=tout`)).form(button));
  await write(team, { titleFr: 'Un' });
  await write(team, { titleFr: 'Deux' }, formWords.saveDraft);
  const emptied = await toAll('suppression', w.delete);
  assert.deepEqual(await states(), []);
  await team.send((await team.follow(emptied, w.undo)).form(w.restore));
  assert.deepEqual(await states(), ['deux draft', 'un published']);
  await toAll('publication', w.publish);
  await toAll('depublication', w.unpublish);
  assert.deepEqual(await states(), ['deux unpublished', 'un unpublished']);

  const list = await team.send(
    (await team.follow(await team.get('/actualites/un'), w.delete)).form(w.delete),
  );
  await write(team, { titleFr: 'Un' });
  const refused = await team.send((await team.follow(list, w.undo)).form(w.restore));
  assert.deepEqual(refused.refusals(stateRefusals), { _form: 'ADDRESS_REUSED' });
  assert.deepEqual(await states(), ['deux unpublished', 'un published']);
});

onPeople('a post is published only if its form says so', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  (await team.post('/actualites/nouvelle', { titleFr: 'Projet', bodyFr: 'Texte' })).shows(w.draft);
  assert.equal((await world.visitor().raw('/actualites/projet')).status, 404);
});
