import assert from 'node:assert/strict';
import { journalHead } from '#journal/public.ts';
import { viewWords } from '#register/for-companies/page-views/messages.ts';
import { countsViews, viewsByMonth, viewsByPage } from '#register/public.ts';
import { measureNames } from '#reports/content/messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { companyWithManager } from '../../../test/harness/company-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { draftReport, reportCard } from '../../../test/harness/report-steps.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { leadOfNewTerritory } from '../../../test/harness/site-steps.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { viewsPath } from './counter.rules.ts';
import { audienceWords } from './messages.ts';

const browser = 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0';

function read(who: Visitor, path: string, headers: Record<string, string> = {}): Promise<Response> {
  return who.raw(path, { headers: { 'user-agent': browser, ...headers } });
}

onPeople(
  'views and booklets reach the team, the company and the report, until the team stops them',
  async (world) => {
    const { id, slug, name, team, manager } = await companyWithManager(world, {
      fields: { website: 'https://brassik.example' },
    });
    const [visitor, profile] = [world.visitor(), `/acteurs/${slug}`];
    const head = await journalHead(world.ctx);
    const first = await read(visitor, profile, { referer: `http://localhost:3000${profile}` });
    assert.equal(first.headers.get('set-cookie'), null);
    assert.match(await first.text(), /href="https:\/\/brassik.example\/?"[^>]* referrerpolicy="origin"/);
    await runTask(world, 'page-views');
    await read(visitor, profile, { 'if-none-match': first.headers.get('etag') ?? '' });
    for (const path of [`/en${profile}?utm_source=x`, '/en', `/territoire/ma-liste.pdf?company=${slug}`])
      await read(visitor, path);

    for (const who of [team, manager]) await read(who, profile);
    for (const path of ['/acteurs/nobody', '/connexion']) await read(visitor, path);
    await read(visitor, profile, { 'user-agent': 'Googlebot/2.1' });
    await read(visitor, profile, { referer: `https://localhost:3000${profile}`, 'x-turbo-request-id': '1' });
    await read(visitor, profile, { 'sec-purpose': 'prefetch' });
    await read(visitor, profile, { 'x-sec-purpose': 'prefetch' });
    await runTask(world, 'page-views');
    assert.equal(await journalHead(world.ctx), head);
    const totals = { month: '2026-11', fr: 2, en: 2, booklets: 1, introductions: 0 };
    assert.deepEqual(await viewsByMonth(world.ctx), [totals]);
    assert.deepEqual(await viewsByMonth(world.ctx, id), [{ ...totals, en: 1 }]);
    assert.deepEqual(
      (await viewsByPage(world.ctx, '2026-11')).map((one) => one.path),
      [profile, '/', '/territoire/ma-liste'],
    );

    const own = await manager.follow(await manager.get('/mon-entreprise'), viewWords.ofCompany);
    own.row(viewWords.byMonth, 'novembre 2026').cell(viewWords.en).is('1');
    assert.match(reportCard(await draftReport(team, 2026), measureNames.pageViews.fr[0]), /4/);
    const page = await team.get(viewsPath);
    assert.equal(page.link(name), profile);

    await team.send(page.form(audienceWords.save), { counts: 'no' });
    await saveForm(team, '/territoire/espace-entreprises', {});
    await read(visitor, profile);
    await runTask(world, 'page-views');
    assert.deepEqual(await viewsByMonth(world.ctx), [totals]);
  },
);

onPeople('a view belongs to its territory, and to the local month in which it was made', async (world) => {
  await leadOfNewTerritory(world, 'Léon');
  world.at('2026-11-30T22:59:59Z');
  await read(world.visitor(), '/acteurs');
  world.at('2026-11-30T23:00:00Z');
  for (const path of ['/acteurs', '/territoires/leon/acteurs']) await read(world.visitor(), path);
  await runTask(world, 'page-views');
  assert.deepEqual(
    (await viewsByMonth(world.ctx)).map(({ month, fr }) => [month, fr]),
    [
      ['2026-12', 1],
      ['2026-11', 1],
    ],
  );
  assert.equal((await sqlOn(world, 'select distinct territory_id from register.page_view')).length, 2);
});

onPeople('an upgrade does not start counting', async (world) => {
  await sqlOn(
    world,
    "update totem.migration set applied_at = applied_at + interval '1 day' where name like '1741-%'",
  );
  assert.equal(await countsViews(world.ctx), false);
});
