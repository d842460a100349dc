import assert from 'node:assert/strict';
import { parse } from 'node-html-parser';
import { publishEvent } from '../../../test/harness/community-steps.ts';
import { story } from '../../../test/harness/world.ts';

story('a pasted address leads, by oEmbed discovery, to a frame with the same filters', async (world) => {
  await publishEvent(await world.enter('mandate/territory-lead'), {});
  const visitor = world.visitor();
  const local = (address: string | undefined) => (address ?? '').replace('http://localhost:3000', '');
  for (const [path, frame, text] of [
    [
      '/en/acteurs?q=soitec&kind=large_company',
      '/en/integrer/annuaire?q=soitec&kind=large_company',
      'Soitec',
    ],
    ['/agenda', '/integrer/agenda', 'Café des start-up'],
    ['/champions', '/integrer/champions', 'Lumivane'],
    ['/acteurs/carte', '/integrer/carte', 'Grenoble'],
  ] as const) {
    const link = (await visitor.get(path)).root.querySelector('link[type="application/json+oembed"]');
    const answer = JSON.parse((await visitor.get(`${local(link?.getAttribute('href'))}&maxwidth=500`)).body);
    assert.deepEqual([answer.version, answer.type, answer.width], ['1.0', 'rich', 500]);
    assert.equal(local(parse(answer.html).querySelector('iframe')?.getAttribute('src')), frame);
    const framed = await visitor.get(frame);
    assert.ok(framed.text.includes(text), frame);
    assert.match(framed.headers.get('content-security-policy') ?? '', /frame-ancestors \*/);
  }
  const status = async (query: Record<string, string>) =>
    (await visitor.raw(`/oembed?${new URLSearchParams(query)}`)).status;
  for (const url of [
    '',
    'https://example.invalid/acteurs',
    'http://localhost:3000/mon-espace',
    'http://localhost:3000/territoires/none/acteurs',
  ])
    assert.equal(await status({ url }), 404, url);
  assert.equal(await status({ url: 'http://localhost:3000/acteurs', format: 'xml' }), 501);
});
