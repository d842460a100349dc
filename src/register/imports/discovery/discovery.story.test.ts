import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { sql } from 'kysely';
import { inboxRefusals, inboxWords, originTasks } from '#register/directory/inbox/messages.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { decideAll, decide as decideItem, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import {
  clientOf,
  naf2025Codes,
  nafRev2Codes,
  onlineResult,
  type Played,
  playRegister,
  type SearchService,
  searchedUnits,
  searchReply,
} from '../../../../test/harness/online-register.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World, worldOn } from '../../../../test/harness/world.ts';
import { activityName } from './activities.rules.ts';
import { companyKey, findingsInInbox, findingsPath as path } from './finding.rules.ts';
import { advanceDiscovery } from './job.actions.ts';
import {
  failureWords,
  fileWords,
  findingWords,
  missingWords,
  nafWords,
  refusals,
  searchWords,
} from './messages.ts';
import { countMissing, readProposals, readSettings } from './queries.ts';

const listed = '123456782';

function notice(number: number, cells: object) {
  return {
    id: `A2026001${number}`,
    registre: ['123 456 782', listed],
    dateparution: '2026-06-02',
    typeavis: 'annonce',
    familleavis: 'radiation',
    ...cells,
  };
}

function cancelling(number: number) {
  return {
    parutionavisprecedent: JSON.stringify({
      nomPublication: 'BODACC A',
      numeroParution: '2026001',
      numeroAnnonce: String(number),
    }),
  };
}

async function waiting({ ctx }: World, kind: string) {
  return (await readProposals(ctx)).filter((one) => one.state === 'waiting' && one.finding.kind === kind);
}

function decide(lead: Visitor, query: string, act: 'accept' | 'refuse') {
  return decideAll(lead, `origine=donnees-ouvertes&${query}`, act);
}

async function withAlgolab(world: World) {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, `Nom,Type,SIREN\nAlgolab,PME,${listed}\n`));
  return lead;
}

onPeople(
  'one switch fills the proposals, through paging, a 429, an outage, nonsense and restarts',
  async (offline) => {
    const units = searchedUnits(30, '62.01Z').map((unit, rank) =>
      onlineResult({
        ...unit,
        ...[
          { statut_diffusion: 'P' },
          { nature_juridique: '1000' },
          { siege: { commune: '69123' } },
          { nom_raison_sociale: 'ALGOLAB' },
        ][rank],
      }),
    );
    const accounts = {
      siren: listed,
      date_cloture_exercice: '2025-12-31',
      chiffre_d_affaires: 123_456,
      confidentiality: 'Public',
    };
    const ratios = [...Array(100).fill({ ...accounts, type_bilan: 'K' }), accounts];
    const judgment = JSON.stringify({
      nature: 'Jugement de clÃ´ture',
      date: '4 mai 2026',
      complementJugement: 'Me NE PAS GARDER',
    });
    const notices = [notice(1, {}), notice(2, { familleavis: 'collective', jugement: judgment })];
    let faults = true;
    const server = await playRegister(({ pathname, searchParams: query }): Played => {
      const reply = (body: object) => ({ status: 200, body: JSON.stringify(body) });
      if (pathname === '/search') {
        const page = Number(query.get('page') ?? 1);
        if (faults && page === 2) return { status: 429, body: '', headers: { 'retry-after': '1800' } };
        return searchReply(query, {
          units: query.has('q') ? [onlineResult({})] : units,
          accepts: nafRev2Codes,
        });
      }
      const isRatios = pathname === '/ratios/records';
      if (faults) return isRatios ? { status: 503, body: '' } : { status: 200, body: '<html>' };
      const all = query.get('where')?.includes(listed) ? (isRatios ? ratios : notices) : [];
      const offset = Number(query.get('offset'));
      return reply({ results: all.slice(offset, offset + 100), total_count: all.length });
    });
    const world = worldOn(offline.source, { example: false, onlineRegister: clientOf(server) });
    /** As a process that has just started. */
    const run = async (moment: string) => {
      world.at(moment);
      const online = clientOf(server);
      while (await advanceDiscovery(world.ctx, online, new AbortController().signal));
    };
    let lead = await withAlgolab(world);
    await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: '200040715' });
    await run('2026-11-23T09:00:00Z');
    assert.equal(server.calls.length, 0);
    const settings = { enabled: 'yes', activities: '62.01Z', sizes: 'micro' };
    assert.equal((await saveForm(lead, `${path}/reglages`, { ...settings, others: '62' })).status, 422);
    assert.ok((await saveForm(lead, `${path}/reglages`, settings)).text.includes(searchWords.running.fr));

    await run('2026-11-23T09:00:00Z');
    assert.match(server.calls[0]?.path ?? '', /epci=200040715.*minimal=true/);
    const { text } = await lead.get(findingsInInbox);
    for (const said of [
      failureWords.BUSY.fr,
      failureWords.UNREACHABLE.fr,
      failureWords.NOT_UNDERSTOOD.fr,
      searchWords.progress.fr(25, 30),
    ])
      assert.ok(text.includes(said), said);
    assert.equal((await waiting(world, 'company')).length, 22);
    faults = false;
    const pages = () => server.calls.flatMap((one) => /62\.01Z.*&page=(\d)/.exec(one.path)?.[1] ?? []).join();
    await run('2026-11-23T09:20:00Z');
    assert.equal(pages(), '1,2');
    await run('2026-11-23T09:31:00Z');
    assert.equal(pages(), '1,2,2');
    assert.equal((await waiting(world, 'company')).length, 27);
    assert.deepEqual(
      (await waiting(world, 'turnover')).map((one) => one.finding.service),
      ['ratios'],
    );
    assert.doesNotMatch(
      JSON.stringify((await sql`table register.finding`.execute(world.ctx.db)).rows),
      /NE PAS GARDER|ESSAI [012]"/,
    );
    assert.ok((await lead.get('/mon-espace')).text.includes(`${originTasks['donnees-ouvertes'].fr} (30)`));

    await decide(lead, 'selection=tout&q=ESSAI+29', 'refuse');
    const accepted = await decide(lead, 'selection=tout', 'accept');
    assert.match(accepted.text, /1 élément non traité.*ALGOLAB/);
    assert.equal((await listedNames(lead)).length, 26);
    assert.match((await lead.get('/acteurs/essai-4')).text, /API Recherche d’entreprises/);
    const written = [/123(,\d+)?\sk€/, /Jugement de clôture/, /2 juin 2026/];
    const profile = async () => {
      const page = await lead.get('/acteurs/algolab');
      return written.map((one) => one.test(page.text));
    };
    assert.deepEqual(await profile(), [true, true, true]);
    await undo(lead, accepted);
    assert.deepEqual([await listedNames(lead), await profile()], [['Algolab'], [false, false, false]]);

    await decide(lead, 'selection=tout&type=closure', 'accept');
    notices.push(notice(3, { typeavis: 'annulation', ...cancelling(1) }));
    notices.push(notice(4, { typeavis: 'rectificatif', familleavis: 'collective', ...cancelling(2) }));
    units[4] = { ...onlineResult({}), ...units[4], statut_diffusion: 'P' };
    await run('2026-12-01T09:00:00Z');
    lead = await world.enter('mandate/territory-lead');
    assert.equal((await waiting(world, 'company')).length, 25);
    assert.match(JSON.stringify(await waiting(world, 'insolvency')), /^(?!.*A20260012).*A20260014/);
    await decide(lead, 'selection=tout&type=cancellation', 'accept');
    assert.equal((await readProposals(world.ctx)).find((one) => one.company)?.company?.activeUntil, null);
    assert.deepEqual(await waiting(world, 'closure'), []);

    await saveForm(lead, `${path}/reglages`, { ...settings, enabled: '' });
    const calls = server.calls.length;
    await run('2027-01-01T09:00:00Z');
    assert.equal(server.calls.length, calls);
    await server.close();
  },
);

onPeople(
  'criteria saved in NAF rév. 2 outlive the change to NAF 2025, and a run that finds far fewer removes nothing',
  async (offline) => {
    let service: SearchService = { units: searchedUnits(60, '62.01Z'), accepts: nafRev2Codes };
    const server = await playRegister(({ pathname, searchParams }) =>
      pathname === '/search'
        ? searchReply(searchParams, service)
        : { status: 200, body: '{"results":[],"total_count":0}' },
    );
    const world = worldOn(offline.source, { example: false, onlineRegister: clientOf(server) });
    let lead = await world.enter('mandate/territory-lead');
    /** The waiting companies and the missing ones. */
    const run = async (day: string, next: SearchService) => {
      service = next;
      world.at(`${day}T09:00:00Z`);
      await runTask(world, 'discovery', { onlineRegister: clientOf(server) });
      lead = await world.enter('mandate/territory-lead');
      return [(await waiting(world, 'company')).length, await countMissing(world.ctx)];
    };
    const save = (changes: Record<string, string>) =>
      saveForm(lead, `${path}/reglages`, {
        enabled: 'yes',
        activities: '62.01Z',
        sizes: 'micro',
        ...changes,
      });
    await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: '200040715' });
    assert.deepEqual((await save({ others: '62.01Y' })).refusals(refusals), { others: 'UNKNOWN_ACTIVITY' });
    await save({});
    const released = { activities: ['62.01Z', '71.12B', '99.99Z'], sizes: ['micro'], since: null };
    await sql`update register.discovery set criteria = ${JSON.stringify(released)}::jsonb`.execute(
      world.ctx.db,
    );
    assert.deepEqual(await run('2026-12-21', service), [60, 0]);
    await decide(lead, `selection=tout&q=${service.units[59]?.siren}`, 'accept');
    await decide(lead, `selection=tout&q=${service.units[58]?.siren}`, 'refuse');

    // The companies are recoded, but the service still accepts only the old codes.
    const units = [...searchedUnits(10, '71.12Y'), ...searchedUnits(60, '62.10Y').slice(10)];
    assert.deepEqual(await run('2027-01-01', { units, accepts: nafRev2Codes }), [58, 60]);
    (await lead.get(findingsInInbox)).shows(
      searchWords.incomplete,
      failureWords.CHANGING_CODES,
      filled(missingWords.kept, 60),
      findingWords.missing,
      filled(nafWords.unanswered, '71.12Y'),
      filled(nafWords.unknown, '99.99Z'),
    );
    assert.deepEqual(await run('2027-01-09', { units, accepts: /^$/ }), [58, 60]);
    (await lead.get(findingsInInbox)).shows(failureWords.checkCodes);
    assert.deepEqual(await run('2027-01-10', { units, accepts: naf2025Codes }), [58, 0]);
    (await lead.get(findingsInInbox)).shows(searchWords.upToDate);

    // Narrower criteria remove their companies without a warning.
    await save({ others: '71.12B', wider: '' });
    assert.deepEqual((await readSettings(world.ctx)).criteria.wider, { '71.12Y': false });
    assert.deepEqual(await run('2027-01-11', service), [48, 0]);
    (await lead.get(findingsInInbox)).lacks(nafWords.review);

    const fewer = { ...service, units: units.slice(0, 20) };
    assert.deepEqual(await run('2027-01-19', fewer), [48, 40]);
    await save({});
    assert.deepEqual(await run('2027-01-20', fewer), [48, 40]);
    await save({ removeMissing: 'yes' });
    assert.deepEqual(await run('2027-01-21', fewer), [10, 0]);
    assert.deepEqual(await listedNames(lead), ['ESSAI 59']);
    await server.close();
  },
);

onPeople('the settings explain NAF, and name each code or link it to INSEE', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, `${path}/reglages`, { activities: '63.11Z', others: '10.71C', sizes: 'micro' });
  const page = await lead.get(`${path}/reglages`);
  page.shows(nafWords.about, activityName('60.20A') ?? assert.fail());
  for (const end of ['nafr2/sousClasse/10.86Z', 'naf2025/sousClasse/10.71H'])
    assert.ok(page.root.querySelector(`a[href$="${end}"]`), end);
});

onPeople(
  'the upgrade to NAF 2025 restarts the searches of companies and notices, and no other',
  async (world) => {
    const { db } = world.ctx;
    await saveForm(await world.enter('mandate/territory-lead'), `${path}/reglages`, {
      activities: '62.01Z',
      sizes: 'micro',
    });
    await sql`delete from register.discovery_step`.execute(db);
    await sql`insert into register.discovery_step (territory_id, step, progress, lease, next_at)
    select territory_id, step, '{"page": 3}', 'held', now() + interval '7 days'
    from register.discovery, unnest(array['bodacc', 'companies', 'ratios']) as step`.execute(db);
    const file = new URL('../../../../migrations/0750-register-discovery-missing.sql', import.meta.url);
    await sql.raw(/^update .*?;$/ms.exec(readFileSync(file, 'utf8'))?.[0] ?? assert.fail()).execute(db);
    const { rows } = await sql`select step, progress, lease, next_at <= now() as due
    from register.discovery_step order by step`.execute(db);
    assert.deepEqual(rows, [
      { step: 'bodacc', progress: null, lease: null, due: true },
      { step: 'companies', progress: null, lease: null, due: true },
      { step: 'ratios', progress: { page: 3 }, lease: 'held', due: false },
    ]);
  },
);

onPeople(
  'an offline server takes a file; a dismissed proposal stays dismissed, and can still be accepted',
  async (world) => {
    const lead = await withAlgolab(world);
    assert.equal((await saveForm(lead, `${path}/reglages`, { enabled: 'yes' })).status, 422);
    const send = async (content: string) => {
      const body = new FormData();
      for (const [name, value] of Object.entries(
        (await lead.get(`${path}/import`)).form(fileWords.send.fr).fields,
      ))
        if (name !== 'files') body.set(name, value);
      body.set('files', new File([content], 'ratios.csv'));
      const response = await lead.raw(`${path}/import`, { method: 'POST', body });
      return response.status === 303
        ? (await lead.get(response.headers.get('location') ?? '')).text
        : response.status;
    };
    const file = `siren;date_cloture_exercice;Chiffre_d_affaires\n${listed};2025-12-31;5000\nx;y;z\n`;
    assert.equal(await send(`${file}"`), 422);
    assert.ok(String(await send(file)).includes(fileWords.done.fr(2, 1, 1)));
    const page = await openItem(lead, 'donnees-ouvertes');
    const stale = await lead.get('/territoire/a-traiter/selection?selection=tout');
    const dismissed = await decideItem(lead, page, 'refuse');
    assert.deepEqual(await waiting(world, 'turnover'), []);
    await lead.send(dismissed.form(inboxWords.undo));
    assert.equal((await waiting(world, 'turnover')).length, 1);
    await decideItem(lead, await openItem(lead, 'donnees-ouvertes'), 'refuse');
    (await decideItem(lead, stale, 'accept')).shows(inboxRefusals.SELECTION_CHANGED);
    assert.ok(String(await send(file)).includes(fileWords.done.fr(2, 0, 1)));
    await decideItem(lead, await openItem(lead, 'donnees-ouvertes', 'vue=de-cote'), 'accept');
    assert.match((await world.visitor().get('/acteurs/algolab')).text, /5\sk€/);
  },
);

onPeople('a company that was merged into another is not proposed as a new one', async (world) => {
  const lead = await withAlgolab(world);
  const [merged, unknown] = ['987654324', '552100554'];
  await confirmImport(lead, await judgeList(lead, `Nom,Type,SIREN\nCorolle,PME,${merged}\n`));
  await mergeProfiles(lead, ['algolab', 'corolle'], 'Algolab');
  for (const siren of [merged, unknown]) {
    const finding = { kind: 'company', service: 'search', siren, name: `Société ${siren}` };
    await sql`insert into register.finding (id, territory_id, key, content, read_on, state)
      select gen_random_uuid(), territory_id, ${companyKey(siren)}, ${JSON.stringify(finding)}::jsonb, '2026-11-01', 'waiting'
      from register.actor limit 1`.execute(world.ctx.db);
  }
  assert.deepEqual(
    (await waiting(world, 'company')).map((one) => one.finding.siren),
    [unknown],
  );
});
