import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { routes } from '#app/routes.ts';
import { usualAddress } from '../harness/addresses.ts';
import { sqlOn } from '../harness/other-file.ts';
import { type Rehearsal, rehearsal } from '../harness/rehearsal.ts';
import { Visitor } from '../harness/visitor.ts';
import { story, type World } from '../harness/world.ts';

/*
 * Who spoke in closed session, and when, is searched for in every address of the site map that anybody may open, and in every
 * council file or page that those link to. A new format is covered without being listed here.
 */

const speaker = 'Orateur 1 (fictif)';
/** The speech runs from 18:13 to 18:29 in Grenoble. Nothing else happens at those times. */
const secrets = /Orateur 1 \(fictif\)|\b1[78](:|\s?h\s?)(13|29)\b|T1[78](13|29)00/;

const publicPaths = routes
  .filter((one) => one.method === 'GET' && one.gate.kind === 'public' && one.path !== '/en-direct')
  .flatMap((one) => usualAddress(one.path) ?? []);

async function closedSession(world: World): Promise<Rehearsal> {
  const play = await rehearsal(world);
  world.at('2026-11-23T17:00:00Z');
  await play.arrive(1, 70);
  await play.press('Ouvrir la séance');
  await play.press('Ouvrir le point 2');
  await play.press('Donner la parole : Rapporteur 1 (fictif)');
  world.at('2026-11-23T17:02:00Z');
  await play.press('Terminer : Rapporteur 1 (fictif)');
  world.at('2026-11-23T17:05:00Z');
  const vote = { by: 'president', for: '70', against: '0', abstain: '0' };
  assert.match((await play.secretariat.post(`${play.base}/huis-clos`, vote)).text, /à huis clos depuis/);
  world.at('2026-11-23T17:13:00Z');
  await play.press(`Donner la parole : ${speaker}`);
  return play;
}

/** The addresses that give a secret away. The journal dates each of its rows, and has its own test. */
async function leaks(world: World, paths: readonly string[]): Promise<string[]> {
  const anybody = new Visitor(createApp(world.parts));
  const queue = new Set(paths.filter((path) => !path.startsWith('/journal')));
  const found: string[] = [];
  for (const path of queue) {
    const response = await anybody.raw(path);
    assert.notEqual(response.status, 500, path);
    const text = await response.text();
    const secret = /pdf|zip|image|font/.test(response.headers.get('content-type') ?? '')
      ? null
      : secrets.exec(text);
    if (secret) found.push(`${path}: ${text.slice(Math.max(0, secret.index - 60), secret.index + 40)}`);
    for (const [link] of text.matchAll(
      /\/conseil\/(seances|deliberations)\/repetition[\w./-]*(\?etape=\d+)?/g,
    ))
      queue.add(link);
  }
  return found;
}

story('no public address tells who spoke in closed session, during it or afterwards', async (world) => {
  const play = await closedSession(world);
  const ofCouncil = publicPaths.filter((path) => path.startsWith('/conseil'));
  assert.deepEqual(await leaks(world, ofCouncil), [], 'while the speaker speaks');
  assert.ok((await play.desk()).text.includes(speaker), 'the chair goes on');
  world.at('2026-11-23T17:29:00Z');
  await play.press(`Terminer : ${speaker}`);
  world.at('2026-11-23T17:40:00Z');
  await play.press('Oui, rouvrir la séance au public');
  assert.deepEqual(await leaks(world, ofCouncil), [], 'once the public is back');
  await play.press('Mettre aux voix le point 2');
  await play.vote([1, 2], 'for');
  await play.press('Clore le scrutin du point 2');
  await play.press('Proclamer le résultat du point 2');
  await play.press('Lever la séance');
  assert.deepEqual(await leaks(world, publicPaths), [], 'after the sitting');

  const debate = await world.visitor().get(`${play.base}.akn.xml`);
  assert.match(debate.body, /Rapporteur 1 \(fictif\)/, 'what was said in public stays');
  // The minutes are published as the secretariat reads them, and their page, PDF and RTF have one text.
  const minutes = (await play.secretariat.get(`${play.base}/proces-verbal.rtf`)).body;
  assert.match(minutes, /Rapporteur 1 \(fictif\)/);
  assert.match(minutes, /huis clos ne sont pas reproduites/);
  assert.doesNotMatch(minutes, /Orateur 1 \(fictif\)/);
});

story(
  'a speech that outlasts the closed session starts, for the public, when they come back',
  async (world) => {
    const play = await closedSession(world);
    world.at('2026-11-23T17:40:00Z');
    await play.press('Oui, rouvrir la séance au public');
    world.at('2026-11-23T17:41:00Z');
    for (const page of [await play.hall(), await world.visitor().get(play.base)]) {
      assert.ok(page.text.includes(speaker));
      assert.equal(page.root.querySelector('.clock')?.getAttribute('data-elapsed-ms'), '60000');
    }
    assert.doesNotMatch((await world.visitor().get(`${play.base}.akn.xml`)).body, /1[78]:13/);
  },
);

story('the journal shows neither the author nor the action of a step of a closed debate', async (world) => {
  const play = await closedSession(world);
  const [{ id }] = (await sqlOn(world, `select id from council.sitting where slug = 'repetition'`)) as [
    { id: string },
  ];
  const starts = async () =>
    (await world.visitor().get(`/journal?sujet=council/sitting/${id}`)).text.match(/intervention\.\w+/g);
  assert.deepEqual(await starts(), ['intervention.ended', 'intervention.started']);
  world.at('2026-11-23T17:40:00Z');
  await play.press('Oui, rouvrir la séance au public');
  await play.press(`Terminer : ${speaker}`);
  assert.deepEqual(await starts(), ['intervention.ended', 'intervention.ended', 'intervention.started']);
});
