import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { present } from '#kit/base/result.ts';
import { matchesRoute } from '#kit/context/public-pages.ts';
import { formWords } from '#kit/forms/messages.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { mainOrganisation } from '#people/public.ts';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { findingsPath } from '#register/public.ts';
import { editWords } from '#reports/editing/messages.ts';
import { menuPaths } from '#site/core/menu.rules.ts';
import { menuWords } from '#site/menu/messages.ts';
import { siteWords } from '#site/posts/messages.ts';
import { entriesOf, kindsOf, largeKindsOf, visitor as readerOf } from '#site/search/entries.queries.ts';
import { areaField } from '#site/settings/form.rules.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { publishEvent } from '../../test/harness/community-steps.ts';
import { findingCard } from '../../test/harness/finding-steps.ts';
import { addPage, publishPage } from '../../test/harness/page-steps.ts';
import { sampleLives } from '../../test/harness/random-life.ts';
import { draftReport, publishReport } from '../../test/harness/report-steps.ts';
import { deliveredMail } from '../../test/harness/sent-mail.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { story, type World } from '../../test/harness/world.ts';
import { publicPages } from './public-pages.ts';

const origin = 'http://localhost:3000';
const finding = 'Toute la chaîne, de la recherche aux usages';
const mailForm = '/territoire/contacts/selection/courriel?selection=tout';

/** Adds the kinds of page that the example lacks. Answers a way to withdraw each kind, by itself or with its area. */
async function withdrawals(world: World, team: Visitor): Promise<(() => Promise<unknown>)[]> {
  const administrator = await world.enter('mandate/administrator');
  const confirm = async (path: string, answers = {}): Promise<unknown> => {
    const form = (await team.get(path)).root.querySelector('main form[method=post]');
    const hidden = present(form, path).querySelectorAll('input[type=hidden]');
    const fields = Object.fromEntries(
      hidden.map(({ attributes }) => [attributes['name'], attributes['value']]),
    );
    return team.post(path, { ...fields, ...answers });
  };
  const switchOff = (field: string) => async () =>
    administrator.send((await administrator.get('/site/reglages')).form(settingsWords.save), {
      [field]: false,
    });
  const editor = await addPage(team, { titleFr: 'Offre' }, 'Nos services.');
  await publishPage(team, editor);
  // The write-leak tests replay the first post, and would take the ids in another's links for its owner's records.
  await team.send((await team.get('/actualites/nouvelle')).form(formWords.publish), {
    titleFr: 'Brève',
    bodyFr: 'Un mot.',
  });
  const eventId = await publishEvent(team, {});
  await publishReport(team, await draftReport(team, 2025));
  await confirm('/vues/nouvelle?vue=list', { nameFr: 'Tous', nameEn: 'All' });
  return [
    () => saveForm(team, '/acteurs/minalogic/modifier', { visibility: 'team' }),
    async () => team.send(findingCard(await team.get(findingsPath), finding).form(findingWords.remove)),
    async () =>
      team.send((await team.follow(await team.get(editor), siteWords.unpublish)).form(siteWords.unpublish)),
    () => confirm('/actualites/le-totem-ouvre/depublier'),
    () => confirm(`/territoire/evenements/${eventId}/suppression`),
    () => team.post('/vues/tous/retrait', {}),
    async () =>
      team.submit(await team.get('/territoire/rapports/2025/retrait'), editWords.withdrawTitle.fr, {
        [editWords.withdrawalReason.fr]: 'À revoir',
      }),
    ...(['champions', 'applying', 'places'] as const).map((area) => switchOff(areaField(area))),
    switchOff('programme'),
    switchOff('council'),
  ];
}

/** One address of each declared kind of page, then some that lie below a page or never existed. */
async function addresses(world: World): Promise<string[]> {
  const ctx = { ...world.ctx, territory: present(await mainOrganisation(world.ctx, 'territory'), 'main') };
  const listed = ['/acteurs/minalogic', '/actualites/le-totem-ouvre'];
  for (const kind of kindsOf(publicPages))
    listed.push(...(await entriesOf(kind, readerOf(ctx))).map((one) => one.path));
  const kinds = [...kindsOf(publicPages), ...largeKindsOf(publicPages)];
  const samples = kinds.flatMap(({ routes }) =>
    routes[0]?.includes(':')
      ? present(
          listed.find((path) => routes.some((route) => matchesRoute(route, path))),
          `this story needs a page at ${routes[0]}`,
        )
      : [],
  );
  const below = [
    '/territoire/constats/chain',
    '/en/acteurs/minalogic/faits',
    '/labels.json',
    '/financements',
  ];
  const absent = ['/chiffres/inconnu', '/nulle-part', '/territoires/inconnu/acteurs'];
  return [...samples, ...below, ...absent, '/mon-espace'];
}

function linksIn(markup: string): string[] {
  const links = markup.matchAll(/href=(?:"|&quot;)(?:http:[^/]*\/\/[^/]+)?([^"&]*)[^>]*?(?:>|&gt;)Cible/g);
  return [...new Set([...links].map(([, path = '']) => path))];
}

const order = fc.shuffledSubarray([...Array(12).keys()], { minLength: 12 });

for (const [rank, steps] of (await sampleLives(order, 1)).entries())
  story(`no text, menu, feed or mail keeps a link to a withdrawn page, life ${rank + 1}`, async (world) => {
    const team = await world.enter('mandate/territory-lead');
    const visitor = world.visitor();
    const withdraw = await withdrawals(world, team);
    const paths = await addresses(world);
    const textOf = (some: readonly string[]): string =>
      `Voir ${some.map((path, at) => `[Cible](${at % 2 ? origin : ''}${path})`).join(', ')}.`;
    await team.send((await team.get('/actualites/nouvelle')).form(formWords.publish), {
      titleFr: 'Liens',
      bodyFr: textOf(paths),
    });
    await publishPage(team, await addPage(team, { titleFr: 'Liens' }, textOf(paths)));
    const inFooter = paths.filter((path) => !path.endsWith('.json')).slice(0, 20);
    for (const address of inFooter)
      await team.send((await team.get(menuPaths.footer)).form(menuWords.add), { labelFr: 'Cible', address });
    await saveForm(team, '/acteurs/kalray/contacts/nouveau', { email: 'ana@exemple.invalid' });

    const deadCounts: number[] = [];
    for (const turn of [[], steps.slice(0, 4), steps.slice(4, 8), steps.slice(8)]) {
      for (const step of turn) await withdraw[step]?.();
      const dead: string[] = [];
      for (const path of paths) if ((await visitor.raw(path)).status >= 400) dead.push(path);
      deadCounts.push(dead.length);
      const open = paths.filter((path) => !dead.includes(path));
      const inFrench = (some: readonly string[]): string[] => some.map((path) => path.replace(/^\/en/, ''));
      for (const reader of ['/actualites/liens', '/pages/liens', '/actualites.atom']) {
        const [own = ''] = (await visitor.get(reader)).body.split('<footer');
        assert.deepEqual(linksIn(own), inFrench(open), `${reader} after ${turn}`);
      }
      const footer = linksIn((await visitor.get('/contact')).body);
      assert.deepEqual(footer, inFrench(inFooter.filter((path) => open.includes(path))));

      // The sender is stopped, told of each dead link, and takes those out.
      await deliveredMail(world);
      const letter = { subject: `Lettre ${deadCounts.length}`, text: textOf(paths) };
      const warned = await team.send((await team.get(mailForm)).form(mailingWords.send), letter);
      assert.deepEqual(await deliveredMail(world), []);
      const named = warned.root.querySelectorAll('.list-recipients li').map((one) => one.text.trim());
      const kept = paths.filter((path) => !named.some((line) => line.endsWith(origin + path)));
      await team.send(warned.form(mailingWords.send), { text: textOf(kept) });
      const [mail] = await deliveredMail(world);
      assert.deepEqual(linksIn(mail?.html ?? ''), open);
    }
    assert.equal(deadCounts[0], 3);
    assert.ok((deadCounts.at(-1) ?? 0) >= paths.length - 4, `${deadCounts} of ${paths.length}`);
  });
