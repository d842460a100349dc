import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openLink } from '../../../../test/harness/claim-steps.ts';
import { decide, itemKeys, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';
import { monogramOf } from './rules.ts';

const drawing = (content: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 4 4">${content}</svg>`;
const disc = (colour: string): string => drawing(`<circle cx="2" cy="2" r="2" fill="${colour}"/>`);

async function send(
  visitor: Visitor,
  path: string,
  file: string | null,
  fields: Record<string, string> = {},
) {
  const body = new FormData();
  for (const [name, value] of Object.entries(fields)) body.set(name, value);
  if (file !== null) body.set('files', new File([file], 'logo.svg'));
  return visitor.raw(path, { method: 'POST', body });
}

async function shownLogo(visitor: Visitor, path: string): Promise<string | undefined> {
  return (await visitor.get(path)).root.querySelector('main img.logo')?.getAttribute('src');
}

test('a monogram takes the initials of the words that matter', () => {
  const names = ['Soitec', 'École de la Montagne', 'SAS Zenvia (fictif)', 'Le', '3D plus', '—'];
  assert.deepEqual(
    names.map((name) => monogramOf(name).letters),
    ['S', 'ÉM', 'Z', 'L', '3P', '?'],
  );
});

story('the team uploads a logo, which shows everywhere until it is removed', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const form = '/acteurs/soitec/logo';
  for (const [file, message] of [
    [null, /Choisissez une image/],
    ['bonjour', /pas une image PNG/],
    [drawing('<script>1</script>'), /contient un script/],
    [disc('white'), /blanc ou vide/],
  ] as const) {
    const refused = await send(lead, form, file);
    assert.equal(refused.status, 422);
    assert.match(await refused.text(), message);
  }
  assert.equal(await shownLogo(visitor, '/acteurs/soitec'), undefined);
  assert.equal((await send(lead, form, disc('teal'))).status, 303);
  const address = (await shownLogo(visitor, '/acteurs/soitec')) ?? '';
  assert.equal((await visitor.raw(address)).headers.get('content-type'), 'image/png');
  assert.equal(await shownLogo(visitor, '/acteurs?q=soitec'), address);
  assert.match((await visitor.get('/acteurs/paysage.svg?q=soitec')).body, /<image [^>]*data:image\/png/);

  assert.equal((await send(lead, form, null, { remove: 'yes' })).status, 303);
  assert.equal(await shownLogo(visitor, '/acteurs/soitec'), undefined);
  assert.equal((await visitor.raw(address)).status, 404);
});

story('a logo proposed through a personal link is public only once accepted', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  for (const [answer, said] of [
    ['refused', /n’a pas retenu/],
    ['accepted', /a publié votre logo/],
  ] as const) {
    world.at(answer === 'refused' ? '2026-11-23T09:00:00Z' : '2026-11-23T10:00:00Z');
    const claimed = await openLink(visitor, 'minalogic', `${answer}@minalogic.com`);
    const form = claimed.root.querySelector('main a[href$="/logo"]')?.getAttribute('href') ?? '';
    assert.equal((await send(visitor, form, disc('navy'))).status, 303);
    assert.match((await visitor.get(form)).text, /L’équipe va l’examiner/);
    assert.equal(await shownLogo(visitor, '/acteurs/minalogic'), undefined);
    assert.match((await lead.get('/mon-espace')).text, /logos proposés \(1\)/);
    const decided = await decide(
      lead,
      await openItem(lead, 'logos'),
      answer === 'refused' ? 'refuse' : 'accept',
    );
    assert.match((await visitor.get(form)).text, said);
    const reopened = await undo(lead, decided);
    assert.match((await visitor.get(form)).text, /L’équipe va l’examiner/);
    assert.equal(await shownLogo(visitor, '/acteurs/minalogic'), undefined);
    assert.deepEqual(itemKeys(await decide(lead, reopened, answer === 'refused' ? 'refuse' : 'accept')), []);
    assert.match((await visitor.get(form)).text, said);
  }
  assert.equal((await visitor.raw((await shownLogo(visitor, '/acteurs/minalogic')) ?? '')).status, 200);
  assert.equal(
    (await send(visitor, `/acteurs/minalogic/correction/${'a'.repeat(43)}/logo`, disc('red'))).status,
    404,
  );
});
