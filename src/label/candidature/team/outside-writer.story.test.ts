import assert from 'node:assert/strict';
import { routes } from '#app/routes.ts';
import { exampleId } from '#kit/base/ids.ts';
import { copiedLinkWords } from '#people/mandates/copied-link.messages.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { addressOf, usualAddress } from '../../../../test/harness/addresses.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { outsideWriter } from '../../../../test/harness/dossier-writers.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { openDraft, signIn, territoryLead } from '../../../../test/harness/territories.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';
import { teamRefusals, teamWords } from './messages.ts';

const slug = 'digital-grenoble-repetition';
const file = `/candidatures/${slug}`;
const team = `${file}/dossier/equipe`;
const email = 'wanda@example.org';

story('the proposed access leads a writer to the dossier, and so does a post without it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const writer = await outsideWriter(world, lead, file, email);
  const home = await writer.get('/mon-espace');
  for (const part of ['main', '.shell-menu'])
    assert.ok(home.root.querySelector(`${part} a[href="${file}/dossier"]`), part);
  const links = new Set<string>();
  for (const path of ['', '/lecture', '/questions/projet', '/verification', '/pieces'])
    for (const link of (await writer.get(`${file}/dossier${path}`)).root.querySelectorAll(
      'main a[href^="/candidatures"]',
    ))
      links.add(link.getAttribute('href') ?? '');
  for (const link of links) assert.equal((await writer.raw(link)).status, 200, link);
  assert.equal((await writer.raw('/territoire/contacts')).status, 403);

  assert.equal((await (await apiAs(world, email)).get('/contacts')).status, 403);

  const colleague = { name: 'Collègue (fictif)', email: 'collegue@example.org' };
  await lead.post(team, { ...colleague, act: 'invite', access: 'territory_editor' });
  assert.equal((await (await signIn(world, colleague.email)).raw('/territoire/contacts')).status, 200);
  const narrowed = await lead.send((await lead.get(team)).form(teamWords.invite), colleague);
  assert.deepEqual(narrowed.refusals(teamRefusals), { email: 'HAS_WIDER_ACCESS' });

  const { id } = await storedRow(world, 'people.mandate', { role: 'territory_writer' });
  await lead.post(team, { act: 'end', mandate: String(id) });
  assert.equal((await writer.raw(`${file}/dossier`)).status, 404);

  await lead.post(team, { name: 'Autre (fictif)', email: 'autre@example.org', act: 'invite' });
  assert.equal((await (await signIn(world, 'autre@example.org')).raw('/territoire/contacts')).status, 403);
});

story('on every route but the dossier’s, a writer is answered as somebody without a role', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const stranger = await outsideWriter(world, lead, file, 'partie@example.org');
  const { id } = await storedRow(world, 'people.mandate', { role: 'territory_writer' });
  await lead.post(team, { act: 'end', mandate: String(id) });
  const writer = await outsideWriter(world, lead, file, email);
  const target = { slug, owner: slug, session: 'aucune', call: 'french-tech-2014' };
  const opened = new Set<string>();
  for (const { method, path, gate } of routes) {
    const isOfCandidature = path.startsWith('/candidatures/:slug');
    if ((gate.kind === 'public' && !isOfCandidature) || path.startsWith('/mon-compte')) continue;
    const address =
      (isOfCandidature ? addressOf(path, target) : usualAddress(path)) ??
      path.replace(/:[^/]+/g, exampleId('none'));
    const statusFor = async (who: Visitor): Promise<number> => {
      const answer = await who.raw(address, method === 'GET' ? {} : { method, body: new URLSearchParams() });
      await answer.body?.cancel();
      return answer.status;
    };
    const status = await statusFor(writer);
    if (status !== 403 && status !== 404 && status !== (await statusFor(stranger)))
      opened.add(path.replace(/^\/candidatures\/:slug\/(dossier(\/\w+|\.\w+)?).*/, '$1'));
  }
  const pages = [
    'blocs',
    'chiffres',
    'couverture',
    'gouvernance',
    'images',
    'lecture',
    'pieces',
    'questions',
    'responsables',
    'verification',
    'word',
  ];
  const expected = ['dossier', 'dossier.docx', 'dossier.pdf', ...pages.map((page) => `dossier/${page}`)];
  assert.deepEqual([...opened].sort(), expected);
});

story(
  'a writer’s other roles open no more of the candidature, and they may not examine it',
  async (world) => {
    const other = await territoryLead(world, 'Iroise', email);
    await sqlOn(
      world,
      `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
    select gen_random_uuid(), id, $1, 'territory_writer', '2026-01-01', $4 from people.person where email = $2 or id = $3`,
      [
        exampleId('organisation/digital-grenoble'),
        email,
        exampleId('person/programme-office'),
        exampleId('mandate/territory-lead'),
      ],
    );
    const office = await world.enter('mandate/programme-office');
    for (const who of [other, office]) {
      assert.equal((await who.raw(`${file}/dossier/questions/projet`)).status, 200);
      for (const page of [
        'dossier/assemblee',
        'dossier/deliberations',
        'dossier/lettres',
        'dossier/equipe',
        'depot',
      ])
        assert.ok([403, 404].includes((await who.raw(`${file}/${page}`)).status), page);
    }
    assert.equal((await office.raw(`/instruction/${slug}`)).status, 403);
  },
);

story('without a mail server, the lead copies the writer’s invitation link', async (world) => {
  const own = await openDraft(await territoryLead(world, 'Iroise', 'iroise@example.org'), 'Iroise', '29019');
  const open = async (link: string): Promise<Visitor> => {
    const visitor = world.visitorWithoutMail();
    await visitor.post(link.replace(/^https?:..[^/]+/, ''), {});
    return visitor;
  };
  const lead = await open((await issuePersonalLinks(world.ctx, 'iroise@example.org', '')).link ?? '');
  const invited = await lead.send((await lead.get(`${own}/dossier/equipe`)).form(teamWords.add), {
    name: 'Wanda (fictive)',
    email,
  });
  const lent = await lead.send(invited.form(teamWords.createLink), {
    reader: 'CCI',
    readerEmail: 'cci@example.org',
  });
  const reading = lent.root.querySelector('a[href^="/lectures/"]').getAttribute('href');
  assert.equal((await world.visitor().raw(reading)).status, 200);
  const shown = await lead.send((await lead.follow(invited, teamWords.getLink)).form(copiedLinkWords.create));
  const writer = await open(shown.root.querySelector('#share-link')?.getAttribute('value') ?? '');
  assert.equal((await writer.raw(`${own}/dossier`)).status, 200);
  assert.equal((await writer.raw(`${file}/dossier`)).status, 404);
});
