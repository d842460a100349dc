import assert from 'node:assert/strict';
import { rehearseProject, Stage } from '#funding/example/example.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { bringToAdvice, handOn } from '../../../test/harness/decision-steps.ts';
import { events } from '../../../test/harness/funding-steps.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { story } from '../../../test/harness/world.ts';

const rehearsal = '/en/candidatures/digital-grenoble-repetition/fil';

function step(page: SeenPage, name: string): string {
  return page.root.querySelector(`figure [data-kind=${name}] ul`)?.text ?? '';
}

story(
  'Grenoble’s thread is linked from its page, invents nothing, and each box opens a record',
  async (world) => {
    const visitor = world.visitor();
    const link = (await visitor.get('/en/candidatures/digital-grenoble-2014')).root.querySelector(
      'main a[href$=/fil]',
    );
    const page = await visitor.get(link?.getAttribute('href') ?? '');
    assert.match(step(page, 'source'), /Gre-mag/);
    assert.match(step(page, 'figure'), /3 published values: 500\scompanies · 550\scompanies/);
    assert.match(page.text, /The figures cited in the application are not known/);
    assert.match(step(page, 'vote'), /^Adopted, Grenoble-Alpes Métropole unanimous, with 2 abstentions/);
    assert.match(step(page, 'decision'), /Label granted 12 November 2014.*Label confirmed/);
    assert.match(step(page, 'commitment'), /Provide a totem Kept: 26 August 2015/);
    assert.match(step(page, 'euros'), /^Amount not known/);
    const hrefs = (selector: string) =>
      page.root.querySelectorAll(selector).map((one) => one.getAttribute('href') ?? '');
    assert.deepEqual(hrefs('figure a'), hrefs('main table a'));
    for (const href of new Set(hrefs('figure a').filter((one) => one.startsWith('/')))) {
      const [path = '', anchor] = href.split('#');
      const record = await visitor.get(path);
      assert.ok(record.status === 200 && (!anchor || record.root.getElementById(anchor)), href);
    }
    const other = await visitor.get('/en/candidatures/lille-2014/fil');
    assert.match(step(other, 'figure'), /^The figures cited in the application are not known/);
  },
);

story(
  'a draft is the team’s, a filed version also the examiners’, and a decision in preparation nobody’s',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    const office = await world.enter('mandate/programme-office');
    const expert = await world.enter('mandate/expert');
    const draft = await team.get(rehearsal);
    assert.equal(step(draft, 'figure'), 'Number of companies 550 companies');
    assert.match(step(draft, 'commitment'), /Not published yet/);
    assert.doesNotMatch((await office.get(rehearsal)).text, /draft, which only|Not published yet/);
    await bringToAdvice(world);
    await handOn(world, 'refused');
    for (const reader of [team, office]) {
      const page = await reader.get(rehearsal);
      assert.ok(page.root.querySelector('figure a[href$="/depots/1#frozen-C1"]'));
      assert.equal(step(page, 'decision'), 'No published decision.');
    }
    for (const reader of [world.visitor(), expert]) {
      const page = await reader.get(rehearsal);
      assert.doesNotMatch(step(page, 'figure'), /\d/, 'a rehearsal shows no real figure');
      assert.equal(step(page, 'commitment'), 'No published commitment.');
      assert.doesNotMatch(page.body, /depots|dossier/);
    }
  },
);

story('the euros are the team’s own awards, in the candidature’s books', async (world) => {
  class TeamStage extends Stage {
    override hand(who: string, days?: number): Promise<ActionContext> {
      return super.hand(who === 'beneficiary-1' ? 'territory-lead' : who, days);
    }
  }
  const project = { by: 1, call: events, instrument: 'grant', tranches: [6000, 4000], days: -25 } as const;
  await rehearseProject(new TeamStage(world.ctx), {
    ...project,
    key: 'paid',
    title: 'A fair',
    until: 'paid',
  });
  await rehearseProject(new TeamStage(world.ctx), {
    ...project,
    key: 'asked',
    title: 'Asked',
    until: 'filed',
  });
  await bringToAdvice(world);
  const visitor = world.visitor();
  assert.equal(step(await visitor.get(rehearsal), 'euros'), '€6,000 paid of €10,000 committed: A fair');
  assert.doesNotMatch(step(await visitor.get('/en/candidatures/digital-grenoble-2014/fil'), 'euros'), /fair/);
});
