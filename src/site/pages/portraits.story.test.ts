import assert from 'node:assert/strict';
import sharp from 'sharp';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { publishPage } from '../../../test/harness/page-steps.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { type PageContent, pages } from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { siteWords } from '../posts/messages.ts';
import { settingsWords } from '../settings/messages.ts';

const { editor } = pages.home;

onPeople('a portrait stays with its item, and is no longer served without it', async (world) => {
  const [team, visitor] = [await world.enter('mandate/territory-editor'), world.visitor()];
  const names = { 'items-1-titleFr': 'Ana (fictive)', 'items-2-titleFr': 'Léo (fictif)' };
  await saveForm(team, `${editor}/ajouter/cards`, { titleFr: 'Le bureau', ...names });
  const { content } = await storedRow(world, 'site.page_version', {
    page: 'home',
    number: (await storedRows(world, 'site.page_version', { page: 'home' })).length,
  });
  const id = (content as PageContent).sections.at(-1)?.id;
  const photo = await sharp({ create: { width: 60, height: 80, channels: 3, background: '#0b5c8a' } })
    .png()
    .toBuffer();
  await team.send((await team.get(`${editor}/images/${id}`)).form(siteWords.addImage), {
    item: '2 Léo (fictif)',
    files: new File([new Uint8Array(photo)], 'leo.png'),
  });
  await publishPage(team, editor);
  const shown = async () => (await visitor.get('/')).root.querySelectorAll('.item-portrait');
  const address = (await shown())[0]?.querySelector('img')?.getAttribute('src') ?? assert.fail('no portrait');

  const section = `${editor}/sections/${id}`;
  await saveForm(team, section, { 'items-2-titleFr': 'Léo Fictif' });
  await publishPage(team, editor);
  assert.deepEqual(
    (await shown()).map((one) => one.text),
    ['Léo Fictif'],
  );
  assert.equal((await visitor.raw(address)).status, 200);

  await saveForm(team, section, { 'items-2-image': '' });
  await publishPage(team, editor);
  assert.deepEqual([(await shown()).length, (await visitor.raw(address)).status], [0, 404]);
});

onPeople('the footer links to social networks', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const path = '/territoire/identite';
  const form = (await lead.get(path)).form(settingsWords.save);
  const refused = await lead.send(form, { links: 'javascript:alert(1)' });
  assert.deepEqual(refused.refusals(siteRefusals), { links: 'LINE_NOT_URL' });
  await lead.send(form, { links: 'www.linkedin.com/company/armor\nhttps://social.example/@armor' });
  const links = (await world.visitor().get('/acteurs')).root.querySelectorAll('footer a[rel~=me]');
  assert.deepEqual(
    links.map((one) => [one.text, one.getAttribute('href')]),
    [
      ['LinkedIn', 'https://www.linkedin.com/company/armor'],
      ['social.example', 'https://social.example/@armor'],
    ],
  );
});
