import assert from 'node:assert/strict';
import { handOn } from '../../../../test/harness/decision-steps.ts';
import { enterFigure } from '../../../../test/harness/dossier-steps.ts';
import { addFiled, addLabelled, stepOn } from '../../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { noteOutcome } from '../../../../test/harness/own-site-steps.ts';
import { samplePlan } from '../../../../test/harness/sample-plan.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { commitmentWords } from '../../candidature/commitments/messages.ts';
import { updateWords } from '../../candidature/dossier/figures/update.messages.ts';
import { oldFigureWords } from '../../candidature/filing/old-figures.messages.ts';
import { readPlan } from '../../candidature/plan/queries.ts';
import { labelTaskWords } from '../../overview/label-tasks.page.ts';
import { engagementWords } from '../follow-up/messages.ts';
import { publicCommitments } from '../follow-up/public-commitments.queries.ts';
import { publicApplications } from '../network/applications.queries.ts';
import { labelStarts } from './starts.queries.ts';

const acts = '/instruction/essai/label';

async function backInPlay(world: World): Promise<string> {
  world.at('2026-11-23T09:00:00Z');
  const { id } = await addLabelled(world, 'essai');
  await stepOn(world, 'essai', 'audit_opened');
  await stepOn(world, 'essai', 'confirmed', { until: '2026-11-23' });
  await stepOn(world, 'essai', 'put_back_in_play', { until: '2027-05-24' });
  return id;
}

async function ask(world: World): Promise<{ id: string; slug: string }> {
  const lead = await world.enter('mandate/essai-lead');
  const file = await lead.post('/candidatures/essai/renouvellement', { edition: 'french-tech-2014' });
  assert.equal(file.status, 200);
  const [row] = await sqlOn(world, 'select id, slug from label.candidature where slug = $1', [
    file.path.split('/')[2] ?? '',
  ]);
  return row as { id: string; slug: string };
}

async function askAndFile(world: World): Promise<string> {
  const { id } = await ask(world);
  await addFiled(world, id, { jobs: 130, commitments: [] });
  return id;
}

async function renew(world: World, until = '') {
  return (await world.enter('mandate/deciding-authority')).post(acts, { act: 'renewed', until });
}

async function mailed(world: World): Promise<string> {
  return JSON.stringify(
    await sqlOn(world, `select body from people.outbox_message where recipient like 'essai-lead@%'`),
  );
}

story('each period is renewed on a file of its own, that was not withdrawn', async (world) => {
  const id = await backInPlay(world);
  await sqlOn(world, `update label.candidature set state = 'abandoned' where id = $1`, [
    await askAndFile(world),
  ]);
  assert.match((await renew(world)).text, /n’est pas automatique/);
  await askAndFile(world);
  assert.equal((await renew(world)).status, 200);
  assert.match(await mailed(world), /L’autorité renouvelle le label.*23 novembre 2029/);
  const [{ number }] = await sqlOn(
    world,
    `select max(number) as number from label.decision where candidature_id = $1`,
    [id],
  );
  assert.equal(
    (await world.visitor().raw(`/candidatures/essai/decisions/${number}/extrait.pdf`)).status,
    200,
  );
  world.at('2029-11-23T09:00:00Z');
  await (await world.enter('mandate/programme-office')).post(acts, {
    act: 'put_back_in_play',
    until: '2029-12-01',
  });
  assert.match(await mailed(world), /renouvellement du label est ouvert.*décembre 2029/);
  assert.match((await renew(world)).text, /n’est pas automatique/);
  await askAndFile(world);
  assert.equal((await renew(world)).status, 200);
});

story('a renewal takes no day that is none, nor a term of its call that has passed', async (world) => {
  await backInPlay(world);
  await askAndFile(world);
  assert.match((await renew(world, '2028-02-30')).text, /Saisissez une date, par exemple/);
  await sqlOn(
    world,
    `update label.candidature set edition_id = (select id from label.edition where content #>> '{parameters,validUntil}' = '2025')
     where slug like 'essai-%'`,
  );
  assert.match((await renew(world)).text, /La date de fin fixée par l’appel est passée/);
});

story('a request for renewal is on the same ground, and its team’s own until it is filed', async (world) => {
  await sqlOn(
    world,
    `insert into label.candidature_territory (candidature_id, kind, code) values ($1, 'epci', '200040715')`,
    [await backInPlay(world)],
  );
  const { id, slug } = await ask(world);
  assert.equal((await world.visitor().get(`/candidatures/${slug}`)).status, 404);
  const office = await world.enter('mandate/programme-office');
  for (const path of ['/labels', '/journal', acts])
    assert.ok(!(await office.get(path)).body.includes(slug), path);
  const ground = await sqlOn(
    world,
    'select code from label.candidature_territory where candidature_id = $1',
    [id],
  );
  assert.deepEqual(ground, [{ code: '200040715' }]);
});

story(
  'a refusal to renew is secret while it is considered, then notified with its appeals',
  async (world) => {
    await backInPlay(world);
    const authority = await world.enter('mandate/deciding-authority');
    const notice = { notice: 'Rien n’est tenu.', once: 'sent-twice' };
    await authority.post(`${acts}/annonce`, notice);
    assert.equal((await authority.post(`${acts}/annonce`, notice)).status, 200);
    assert.equal((await sqlOn(world, 'select 1 from label.notice')).length, 1);
    await (await world.enter('mandate/essai-lead')).post('/candidatures/essai/dossier/observations', {
      reply: 'Si.',
    });
    const journal = await world.visitor().get('/journal');
    assert.equal(journal.status, 200);
    assert.doesNotMatch(journal.body, /non_renewal|notice\.answered/);
    await authority.post(acts, { act: 'not_renewed', reasons: 'Rien n’est tenu.', until: '2030-01-01' });
    assert.match(
      await mailed(world),
      /ne renouvelle pas le label\. Rien n’est tenu.*25 janvier 2027.*lettre recommandée/,
    );
    assert.doesNotMatch((await world.visitor().get('/labels/reseau')).text, /Candidature essai/);
  },
);

story('a label of the past is neither audited nor put back in play', async (world) => {
  const office = await world.enter('mandate/programme-office');
  for (const [state, page] of [
    ['labelled_trial', 'audit'],
    ['confirmed', 'label'],
  ] as const) {
    const [row] = await sqlOn(
      world,
      `update label.candidature set state = $1 where standing = 'historical' returning slug`,
      [state],
    );
    const path = `/instruction/${(row as { slug: string }).slug}/${page}`;
    assert.doesNotMatch((await office.get(path)).text, /Ouvrir le bilan|Ouvrir le renouvellement du label/);
    assert.equal((await office.post(path, { act: 'put_back_in_play', until: '2040-01-01' })).status, 422);
  }
});

story(
  'a renewal starts from the last steering body, lasts as its own call says, and makes no second label',
  async (world) => {
    const content = { seats: [], means: {} };
    await sqlOn(world, 'insert into label.governance values ($1, 3, $2, $1, now())', [
      await backInPlay(world),
      JSON.stringify(content),
    ]);
    await storePlan(world.ctx, 'essai', { ...samplePlan, funding: [], targets: [] });
    const id = await askAndFile(world);
    assert.partialDeepStrictEqual(await readPlan(world.ctx, id), {
      ambition: samplePlan.ambition,
      actions: samplePlan.actions.map(({ title }) => ({ title, start: null, cost: { totalCents: null } })),
    });
    assert.deepEqual(
      await sqlOn(world, 'select content from label.governance where candidature_id = $1', [id]),
      [{ content }],
    );
    await sqlOn(world, `update label.candidature set state = 'advised' where id = $1`, [id]);
    const { page } = await handOn(world, 'labelled', {}, '/decisions/essai-french-tech-2014-2026');
    assert.match(page.text, /Cette décision n’est pas possible/);
    await sqlOn(
      world,
      `update label.candidature set edition_id = (select id from label.edition where content #>> '{parameters,validUntil}' = '2025')
     where slug = 'essai'`,
    );
    assert.equal((await renew(world)).status, 200);
    assert.match(await mailed(world), /23 novembre 2029/);
  },
);

story('a renewal keeps the city of its label, and its variant where the call has it', async (world) => {
  await backInPlay(world);
  await sqlOn(
    world,
    `insert into label.edition
     select gen_random_uuid(), slug, version + 1, name_fr, name_en, kind, opens, closes, numerus_clausus,
       jsonb_set(content, '{variants}', $1), added_at
     from label.edition where slug = 'french-tech-2014'`,
    [JSON.stringify([{ key: 'hub', name: { fr: 'Hub', en: 'Hub' }, isLabel: true, abroad: true }])],
  );
  for (const [was, variant] of [
    ['hub', 'hub'],
    ['capitale', null],
  ]) {
    await sqlOn(
      world,
      `update label.candidature set variant = $1, city = 'Tokyo', country = 'JP' where slug = 'essai'`,
      [was],
    );
    const aim = await sqlOn(
      world,
      `update label.candidature set state = 'abandoned' where id = $1 returning variant, city, country`,
      [(await ask(world)).id],
    );
    assert.deepEqual(aim, [{ variant, city: 'Tokyo', country: 'JP' }]);
  }
});

story('the file of a renewed label is closed: in no work list, and no longer sent back', async (world) => {
  await backInPlay(world);
  const slug = 'essai-french-tech-2014-2026';
  await sqlOn(world, `update label.candidature set state = 'advised' where id = $1`, [
    await askAndFile(world),
  ]);
  const { office } = await handOn(world, 'sent_back', { recommendations: 'Revoir.' }, `/decisions/${slug}`);
  const listed = async (path: string) => (await office.get(path)).body.includes(slug);
  assert.ok(await listed('/decisions'));
  await renew(world);
  for (const path of ['/instruction', '/decisions']) assert.ok(!(await listed(path)), path);
  assert.ok(await listed('/instruction?etat=closed'));
  const authority = await world.enter('mandate/deciding-authority');
  const late = await authority.post(`/decisions/${slug}/reponse`, { answer: 'approved', version: '1' });
  assert.equal(late.status, 404);
  assert.match(
    (await world.visitor().get(`/candidatures/${slug}`)).text,
    /Renouvellement accordé.*Le label est renouvelé/,
  );
});

story('a label that expires closes a request that was never filed, which stays secret', async (world) => {
  await backInPlay(world);
  const { slug } = await ask(world);
  world.at('2027-05-25T09:00:00Z');
  await runTask(world, 'deadlines');
  const lead = await world.enter('mandate/essai-lead');
  assert.match((await lead.get(`/candidatures/${slug}`)).text, /Demande close.*n’est pas renouvelé/);
  const office = await world.enter('mandate/programme-office');
  assert.ok(!(await office.get('/instruction?etat=closed')).body.includes(slug));
  for (const path of [`/candidatures/${slug}`, `/candidatures/${slug}/lettres`, `/instruction/${slug}`])
    assert.equal((await office.get(path)).status, 404, path);
});

story('a renewal flags an old figure, and offers the newest', async (world) => {
  await backInPlay(world);
  const renewal = `/candidatures/${(await ask(world)).slug}`;
  const lead = await world.enter('mandate/essai-lead');
  for (const [value, asOf] of [
    ['150', '2023'],
    ['190', '2025'],
    ['100', '2021'],
  ] as const)
    await enterFigure(lead, renewal, 'emplois', { value, asOf });
  const row = (await lead.get(`${renewal}/depot`)).row(oldFigureWords.title, '100');
  row.lacks('150');
  (await lead.send(row.form(updateWords.use))).lacks(oldFigureWords.title);
  (await lead.get(`${renewal}/depot`)).shows('190');
});

story('a territory’s site reads its label’s state on a granted renewal', async (world) => {
  await backInPlay(world);
  const id = await askAndFile(world);
  await renew(world);
  for (const [event, state] of [
    ['suspended', 'suspended'],
    ['revoked', 'not_confirmed'],
  ] as const) {
    await stepOn(world, 'essai', event);
    const request = (await publicApplications(world.ctx, '2026-11-24')).find((one) => one.id === id);
    assert.partialDeepStrictEqual(request?.application, { decision: 'awarded', state });
  }
});

story('a renewal’s commitments and targets join its label’s follow-up once it is granted', async (world) => {
  await backInPlay(world);
  const { id, slug } = await ask(world);
  const lead = await world.enter('mandate/essai-lead');
  for (const [dossier, value] of Object.entries({ essai: '200', [slug]: '500' })) {
    const form = (await lead.get(`/candidatures/${dossier}/dossier/engagements`)).form(commitmentWords.add);
    const target = { target_indicator: 'emplois', target_value: value };
    await lead.send(form, { wording: `${value} emplois`, owner: 'Métropole', kind: 'result', ...target });
  }
  await addFiled(world, id, { jobs: 130, commitments: [] });
  const publishedTargets = async (dossier: string) => {
    await lead.send((await lead.get(`/candidatures/${dossier}/engagements`)).form(engagementWords.publish));
    return (await labelStarts(world.ctx)).find((one) => one.slug === 'essai').targets;
  };
  assert.equal((await publishedTargets('essai')).length, 1);
  await renew(world);
  (await lead.get('/mon-espace')).shows(labelTaskWords.publishCommitments);
  const [first, second] = await publishedTargets(slug);
  assert.deepEqual([first.value, second.value], [200, 500]);
  await noteOutcome(
    lead,
    `/candidatures/essai/suivi/${second.commitmentId}`,
    'partly_kept',
    'En cours',
    '2026-11-23',
  );
  (await world.visitor().get('/candidatures/essai/suivi')).shows('200 emplois', '500 emplois', 'En cours');
  const followed = (await publicCommitments(world.ctx, '2026-11-23')).get('essai');
  assert.deepEqual(followed.map((one) => one.standing).sort(), ['announced', 'partly_kept']);
});

story('a renewal does not open on the first page that the earlier dossier imported', async (world) => {
  const texts = { title: 'Ancien constat', items: [], definition: '', perimeter: '', source: '' };
  const overview = [{ id: 'old', kind: 'figures', day: '2023-01-01', fr: texts, en: texts }];
  await sqlOn(
    world,
    `insert into label.dossier_asset (candidature_id, kind, id, content) values ($1, 'branding', 'branding', $2::text::jsonb)`,
    [await backInPlay(world), JSON.stringify({ colour: '#123456', logo: null, overview })],
  );
  const { id, slug } = await ask(world);
  const lead = await world.enter('mandate/essai-lead');
  (await lead.get(`/candidatures/${slug}/dossier/lecture`)).lacks(texts.title);
  const copied = await sqlOn(world, 'select content from label.dossier_asset where candidature_id = $1', [
    id,
  ]);
  assert.deepEqual(copied, [{ content: { colour: '#123456', logo: null } }]);
});
