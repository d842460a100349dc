import assert from 'node:assert/strict';
import { signUpRefusals } from '#intake/parts.tsx';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { mailsTo } from '../../../test/harness/applying-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { labelCall, publishLabelCall } from '../../../test/harness/label-call-steps.ts';
import { addLabelled } from '../../../test/harness/life-steps.ts';
import {
  allowLoopback,
  company,
  networkJson,
  order,
  SimulatedTerritory,
  startSite,
} from '../../../test/harness/network-site.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { confirmAddress } from '../../../test/harness/own-site-steps.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, story, type World } from '../../../test/harness/world.ts';
import { applicantWords } from '../members/applicants.messages.ts';
import { memberWords } from '../members/messages.ts';
import { membersPath, ownNetworkPath, selectionPath } from '../model/member.rules.ts';
import { refusals } from '../model/messages.ts';
import { territoryWords } from './messages.ts';

async function signUp(world: World, organisation: string, site: string): Promise<Visitor> {
  const [lead, email] = [world.visitor(), `lea@${organisation.toLowerCase()}.invalid`];
  await fills(lead, `${labelCall}/inscription`, { name: 'Léa', email, organisation, site });
  const landing = await fills(
    lead,
    /\/inscriptions\/[\w-]+/.exec((await mailsTo(world, email)).join())?.[0] ?? '',
    {},
  );
  assert.equal(landing.status, 200);
  return lead;
}

/** Where a visitor is sent, or else the status. */
async function answerAt(world: World, path: string): Promise<string | number> {
  const { headers, status } = await world.visitor().raw(path);
  return headers.get('location') ?? status;
}

onEmpty(
  'a territory that signs up with its own site has no pages here; naming another’s gives nothing',
  async (world) => {
    allowLoopback(world);
    const office = await (await ownProgramme(world)).person('Olga', ['programme_office', 'office']);
    await publishLabelCall(office, 1, { selfSignUp: true });
    const brest = new SimulatedTerritory('Brest', [company('Alpha')]);
    const site = await startSite(() => brest.files());
    for (const [typed, code] of [
      ['non', 'SITE_INVALID'],
      [world.parts.publicUrl, 'SITE_IS_THIS_ONE'],
    ]) {
      const answers = { name: 'Léa', email: 'lea@brest.invalid', organisation: 'Brest', site: typed };
      const refused = await fills(world.visitor(), `${labelCall}/inscription`, answers);
      assert.deepEqual(refused.refusals(signUpRefusals), { site: code });
    }
    const stranger = await signUp(world, 'Tiers', site.url);
    const lead = await signUp(world, 'Brest', `${site.url}/acteurs`);
    const workspace = await lead.get('/mon-espace');
    workspace.shows(site.url);
    assert.doesNotMatch(workspace.body, /href="\/territoires\/brest\/acteurs/);
    for (const path of ['/territoires', '/donnees']) (await world.visitor().get(path)).lacks('Brest');
    assert.deepEqual([await answerAt(world, '/territoires/brest'), site.requests], [404, []]);

    site.answer = (response) => response.writeHead(500).end();
    assert.deepEqual((await confirmAddress(office, 'Brest')).refusals(refusals), { url: 'HTTP_ERROR' });
    site.recover();
    await confirmAddress(office, 'Brest');
    assert.equal(await answerAt(world, '/en/territoires/brest/acteurs?q=a'), `${site.url}/en/acteurs?q=a`);
    assert.equal((await world.visitor().get('/territoires')).link('Brest'), site.url);
    assert.partialDeepStrictEqual(await storedRow(world, 'network.member', { state: 'active' }), {
      remote_id: brest.outline.territory.id,
    });
    assert.deepEqual((await networkJson(world)).territories, [], 'it has no label yet');
    assert.deepEqual((await lead.post(ownNetworkPath, { act: 'host' })).refusals(refusals), {
      _form: 'SITE_CONFIRMED',
    });

    assert.deepEqual((await confirmAddress(office, 'Tiers')).refusals(refusals), { url: 'SITE_TAKEN' });
    assert.equal(await answerAt(world, '/territoires/tiers'), 404);
    await stranger.send(
      (await stranger.get(`/territoires/tiers${ownNetworkPath}`)).form(territoryWords.hostHere),
    );
    assert.equal(await answerAt(world, '/territoires/tiers'), 200);

    const moved = await startSite(() => brest.files());
    await lead.send((await lead.get(`/territoires/brest${ownNetworkPath}`)).form(territoryWords.ask), {
      site: moved.url,
    });
    assert.equal(await answerAt(world, '/territoires/brest'), `${site.url}/`);
    await office.send(
      (await office.get(`${selectionPath}?act=confirm&selection=tout`)).form(applicantWords.confirm),
    );
    assert.equal(await answerAt(world, '/territoires/brest'), `${moved.url}/`);
    await order(world, 'remove', moved.url);
    assert.equal(await answerAt(world, '/territoires/brest'), 404);
    assert.equal((await office.get('/journal/verification?format=json')).status, 200);
  },
);

story(
  'the office links a hosted territory to its own site, and undoes that, losing nothing',
  async (world) => {
    allowLoopback(world, true);
    await addLabelled(world, 'essai');
    const [lead, office] = [
      await world.enter('mandate/essai-lead'),
      await world.enter('mandate/programme-office'),
    ];
    const directory = '/territoires/essai/acteurs';
    const added = await saveForm(lead, `${directory}/nouveau`, { name: 'Saisie ici', kind: 'startup' });
    assert.equal(added.status, 200, added.text);
    await order(world, 'refresh');
    const [{ name }] = (await networkJson(world)).territories;
    const network = async (): Promise<unknown> =>
      (await networkJson(world)).territories
        .map((one) => [one.source, one.label?.slug, one.organisations])
        .sort();
    const open = async (member: string) => office.follow(await office.get(membersPath), member);
    const real = new SimulatedTerritory(name, [company('Alpha'), company('Beta')]);
    const { url } = await startSite(() => real.files());

    await office.send((await open(name)).form(memberWords.addButton), { url });
    assert.deepEqual(await network(), [['instance', 'essai', 2]]);
    assert.equal(await answerAt(world, directory), `${url}/acteurs`);
    assert.ok((await world.visitor().get('/candidatures/essai')).body.includes(`href="${url}"`));
    (await lead.get(directory)).shows('Saisie ici');

    await office.send((await open(name)).form(applicantWords.separate));
    assert.deepEqual(await network(), [['hosted', 'essai', 1]]);
    (await world.visitor().get(directory)).shows('Saisie ici');

    await order(world, 'add', url, { label: 'essai' });
    assert.deepEqual(await network(), [['instance', 'essai', 2]]);
    await office.send((await open(name)).form(applicantWords.separate));

    real.outline.territory.name = 'Autre nom';
    await order(world, 'add', url);
    const linked = await office.send((await open('Autre nom')).form(applicantWords.link), {
      territory: 'essai',
    });
    await order(world, 'refresh');
    assert.deepEqual(await network(), [['instance', 'essai', 2]]);
    await office.send(linked.form(applicantWords.separate));
    assert.deepEqual(await network(), [
      ['hosted', 'essai', 1],
      ['instance', undefined, 2],
    ]);
  },
);
