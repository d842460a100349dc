import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { transact } from '#kit/db/database.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import { knownActors as everyKnownActor } from '#register/actors/actors/lookup.queries.ts';
import { subdomainNames } from '#register/actors/actors/subdomains.queries.ts';
import {
  companiesWithConfidentialFacts,
  companiesWithPublicFacts,
  portraitFacts,
  selectableAmong,
  selectableCompanies,
} from '#register/actors/company-facts/facts.queries.ts';
import { countFactRequests } from '#register/actors/company-facts/requests.queries.ts';
import { thoseInBatches } from '#register/actors/core/cache.queries.ts';
import { listedRows } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { listDuplicates } from '#register/actors/duplicates/pairs.queries.ts';
import { publicFigureRows } from '#register/actors/figures/data/cache.queries.ts';
import { noFacts } from '#register/actors/figures/data/count-once.rules.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { portraitFigures } from '#register/actors/figures/figures.queries.ts';
import { usedIndicators } from '#register/actors/figures/indicators.queries.ts';
import { slugsBasedHere } from '#register/actors/figures/measure.queries.ts';
import { isBasedHere } from '#register/actors/figures/measure.rules.ts';
import { readStandings } from '#register/actors/figures/standings.queries.ts';
import { actorLinks } from '#register/actors/links/links.queries.ts';
import { namedActors } from '#register/actors/logos/batch.queries.ts';
import { matchQueue, matchTotals } from '#register/actors/matching/queue.queries.ts';
import { everyActor, facets } from '#register/actors/model/filters.rules.ts';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { actorsAbroad } from '#register/actors/places/abroad.queries.ts';
import { localRows } from '#register/actors/places/local-rows.queries.ts';
import { sortableFigures } from '#register/actors/search/figure-filters.queries.ts';
import { countActors, matchedActors } from '#register/actors/search/filters.queries.ts';
import { linkCounts } from '#register/actors/search/index/queries.ts';
import { listActors, pageSize } from '#register/actors/search/list.queries.ts';
import { publicFields } from '#register/actors/search/own-filters.queries.ts';
import { countUntranslatedSummaries } from '#register/actors/search/summaries.queries.ts';
import { valueRows } from '#register/actors/search/value-rows.queries.ts';
import { wholeCounts } from '#register/actors/search/whole-counts.queries.ts';
import { listedSources } from '#register/actors/sources/queries.ts';
import { listStale } from '#register/actors/updates/review.queries.ts';
import { likelyDuplicates, type Submission } from '#register/for-companies/submissions/queries.ts';
import { graphView } from '#register/observatory/charts/graph.queries.ts';
import { communeMap } from '#register/observatory/charts/map.queries.ts';
import { dashboardNumbers } from '#register/observatory/dashboards/numbers.queries.ts';
import { latestTotals } from '#register/observatory/dashboards/totals.queries.ts';
import { registerYear } from '#register/observatory/dashboards/year.queries.ts';
import { actorBatches, chooseActors } from '#register/observatory/open-data/batches.queries.ts';
import { knownActors } from '#register/observatory/reconciliation/queries.ts';
import { perimeter } from '#register/observatory/settings/inclusion.queries.ts';
import { ownNames } from '#register/observatory/settings/translations.queries.ts';
import { countDoubts } from '#register/team-table/counting/doubts.queries.ts';
import { countingRows } from '#register/team-table/counting/queries.ts';
import type { GridRow } from '#register/team-table/table/grid.rules.ts';
import { inNameOrder } from '#register/team-table/table/values/listed-ranks.queries.ts';
import { columnValues } from '#register/team-table/table/values/queries.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { separateProfile } from '../../../../test/harness/merge-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';
import { countToTranslate } from '../translations/queries.ts';
import { countListed } from './queries.ts';

const now = () => new Date('2026-11-27');

/** Every value that is updated from the changed actors, or drawn from one that is. */
const reads: Record<string, (ctx: Reader) => Promise<unknown>> = {
  listedRows,
  countListed,
  countToTranslate,
  doubts: async (ctx) => {
    const listed = (await countingRows(ctx, '2026-11-27')).filter((row) => row.doubt);
    assert.equal(await countDoubts(ctx, '2026-11-27'), listed.length, 'the task counts what its list shows');
    return listed.length;
  },
  standings: async (ctx) => {
    const rows = await listedRows(ctx);
    const ids = rows.map(({ id }) => id);
    const standings = await readStandings(ctx);
    assert.deepEqual(await readStandings(ctx, ids), standings);
    const based = rows.filter(({ id }) => isBasedHere(standings.get(id))).map(({ slug }) => slug);
    assert.deepEqual(new Set(based), await slugsBasedHere(ctx));
    return standings;
  },
  selectableAmong: async (ctx) => {
    const some = (await selectableCompanies(ctx)).slice(0, 5);
    assert.deepEqual(
      await selectableAmong(
        ctx,
        some.map(({ slug }) => slug),
      ),
      some,
    );
    return some;
  },
  actorsAbroad,
  linkCounts,
  listDuplicates,
  listedSources,
  matchTotals,
  sortableFigures,
  publicFigureRows,
  usedIndicators,
  subdomainNames,
  namedActors,
  ownNames,
  countUntranslatedSummaries,
  valueRows: (ctx) => valueRows({ ...ctx, now }),
  publicFields: async (ctx) => (await publicFields(ctx)).map(({ key, choices }) => [key, choices]),
  latest: (ctx) => latestTotals(ctx, everyActor, 2026),
  localRows,
  local: (ctx) => latestTotals(ctx, localActors, 2026),
  year: (ctx) => registerYear(ctx, 2024),
  actorIndex: async (ctx) => {
    const [index, known] = [await actorIndex(ctx), await everyKnownActor(ctx)];
    return [
      index.slugs(),
      known.flatMap(({ slug, names }) => [slug, ...names].map((one) => new Set(index.named(one)))),
    ];
  },
  likelyDuplicates: async (ctx) =>
    likelyDuplicates(
      ctx,
      (await listedRows(ctx)).map(
        ({ id, name }) => ({ id, company: name, profile: {}, state: 'waiting' }) as Submission,
      ),
    ),
  portraits: async (ctx) =>
    portraitFigures(
      ctx,
      (await listedRows(ctx)).slice(0, 2).map(({ slug }) => slug),
    ),
  companyFacts: async (ctx) =>
    portraitFacts(
      ctx,
      (await companiesWithPublicFacts(ctx))
        .filter(({ facts }) => facts.round.length > 0)
        .map(({ slug }) => slug),
    ),
  countFactRequests,
  columns: (ctx) => columnValues(ctx, ['commune', 'kind', 'funds_raised', 'headcount_2025'], 2026),
  inNameOrder,
  reconciled: async (ctx) => (await knownActors(ctx)).bySlug,
  companiesWithPublicFacts,
  companiesWithConfidentialFacts: async (ctx) => {
    const [companies, stored] = [
      await companiesWithConfidentialFacts(ctx),
      await readFigures(ctx, 'team', 'all'),
    ];
    for (const { id, slug, facts } of companies)
      assert.deepEqual(facts, stored.get(id)?.facts ?? noFacts, slug);
    return companies;
  },
  counts: async (ctx) =>
    Object.values((await countActors(ctx, { ...everyActor, q: 'grenoble' })).facets).map(
      (values) => new Set(values),
    ),
  wholeCounts: async (ctx) => {
    const [whole, indexed] = [await wholeCounts(ctx), await matchedActors(ctx, everyActor)];
    const named = ({ counts, nameOf }: typeof whole) =>
      new Map(
        facets.flatMap((one) => [...counts.facets[one].keys()].map((code) => [code, nameOf(one, code)])),
      );
    assert.deepEqual([whole.counts, named(whole)], [indexed.counts, named(indexed)]);
    return whole.counts;
  },
  links: (ctx) => actorLinks(ctx, everyActor),
  graph: (ctx) =>
    graphView(
      ctx,
      { ...everyActor, kind: ['startup'] },
      { types: [], moment: { kind: 'all' }, around: null },
    ),
  map: (ctx) => communeMap(ctx, everyActor),
  dashboard: (ctx) => dashboardNumbers(ctx, everyActor),
  queue: (ctx) => matchQueue({ ...ctx, now }, 'not_asked'),
  perimeter: (ctx) => perimeter(ctx, 'member_of'),
  stale: (ctx) => listStale(ctx, '2036-01-01', null, 1),
};

story(
  'after random edits, merges, archives and undos, each cached value equals a fresh load',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const { writer } = world.ctx;
    // Caches are kept by handle. Like another process, this one learns of the writes from the database alone.
    const db = world.ctx.db.withTables();
    const assertFresh = async (after: string) => {
      const fresh = db.withTables();
      const { live } = world.ctx;
      assert.deepEqual(
        await transact(writer, (tx) => reads['actorIndex']({ db: tx, live })),
        await reads['actorIndex']({ db: fresh }),
        `a transaction's index after ${after}`,
      );
      await actorIndex(world.ctx);
      for (const [name, read] of Object.entries(reads))
        assert.deepEqual(await read({ db }), await read({ db: fresh }), `${name} after ${after}`);
      // A story is one transaction, in which a changed actor would otherwise count as changed at every later step.
      await sql`set local session_replication_role = replica`.execute(writer);
      await sql`update register.actor set changed_in = '3' where changed_in <> '3'`.execute(writer);
      await sql`set local session_replication_role = origin`.execute(writer);
    };
    let seed = 7;
    const pick = <T>(list: readonly T[]): T => {
      seed = (Math.imul(seed, 1_103_515_245) + 12_345) & 0x7fffffff;
      return list[Math.floor((seed / 0x80000000) * list.length)] as T;
    };
    const step = async (name: string, done: Promise<SeenPage>) => {
      const page = await done;
      assert.equal(page.status, 200, `${name}: ${page.text.slice(0, 900)}`);
      await assertFresh(name);
    };
    /** Sends the page's first form whose address matches. */
    const send = async (path: string, action: RegExp, typed: Record<string, string> = {}) => {
      const page = await lead.get(path);
      const form = page.root
        .querySelectorAll('main form')
        .find((one) => action.test(one.getAttribute('action') ?? ''));
      assert.ok(form, `${path} has a form ${action}`);
      const hidden = form
        .querySelectorAll('input[type=hidden]')
        .map((one) => [one.getAttribute('name'), one.getAttribute('value')]);
      return lead.post(form.getAttribute('action') ?? '', { ...Object.fromEntries(hidden), ...typed });
    };
    const source = {
      title: 'Essai',
      publisher: 'Essai',
      url: 'https://example.org/',
      readOn: '2026-11-20',
      mark: 'P',
    };

    await assertFresh('the start');
    await sql`savepoint backup`.execute(writer);
    for (let round = 0; round < 2; round += 1) {
      const { links } = await actorLinks({ db }, everyActor);
      const hub = pick(links.filter(({ type }) => type === 'member_of')).to;
      const companies = (await companiesWithPublicFacts({ db })).filter(({ slug }) => slug !== hub.slug);
      const company = pick(companies.filter(({ facts }) => facts.round.length > 0));
      const other = pick(companies.filter((one) => one !== company));
      const [path, commune] = [`/acteurs/${company.slug}`, pick(['Voiron', 'Brest', 'Meylan'])];
      const edit = { name: `${other.name} Alpes`, commune, active_from: '2001', position: '45.2, 5.7' };
      await step('an edit', saveForm(lead, `${path}/modifier`, edit));
      const link = { ...source, type: 'partner_of', to: other.slug, from: '2020' };
      await step('a link', send(`${path}/liens`, /liens$/, link));
      await step(
        'a merge',
        lead.submit(
          await lead.get(`/acteurs/doublons/${company.slug}/${hub.slug}`),
          `Fusionner en gardant « ${edit.name} »`,
        ),
      );
      await step('a merge undone', separateProfile(lead, hub.slug));
      await step('a link withdrawn', send(`${path}/liens`, /retrait$/));
      await step(
        'a confirmation',
        send(`/acteurs/${other.slug}/confirmation`, /confirmation$/, { lookedAt: 'Le site' }),
      );
      const party = companies
        .flatMap(({ facts }) => facts.round.flatMap((one) => one.parties))
        .find(({ slug }) => slug);
      const archived = round === 0 ? hub.slug : (party?.slug ?? other.slug);
      await step('an archive', send(`/acteurs/${archived}/archiver`, /archiver$/, { reason: 'Essai' }));
      await step('an archive undone', send('/territoire/archives', new RegExp(`${archived}/restaurer`)));
    }

    const { slug: funded, facts } = pick(
      (await companiesWithPublicFacts({ db })).filter((one) =>
        one.facts.round.some(({ parties }) => parties[0]?.slug),
      ),
    );
    const investor = facts.round.find(({ parties }) => parties[0]?.slug)?.parties[0]?.slug;
    await step(
      'an investor renamed',
      saveForm(lead, `/acteurs/${investor}/modifier`, { name: 'Fonds fictif' }),
    );
    await step(
      'a funded company archived',
      send(`/acteurs/${funded}/archiver`, /archiver$/, { reason: 'Essai' }),
    );
    await step('and restored', send('/territoire/archives', new RegExp(`${funded}/restaurer`)));
    await step(
      'an own kind',
      saveForm(lead, '/territoire/taxonomie/types/nouveau', { nameFr: 'Deeptech', kind: 'startup' }),
    );

    const linked = { filters: everyActor, sort: 'linked', page: 1 } as const;
    const [stored = []] = await Array.fromAsync(
      actorBatches({ db }, await chooseActors({ db }, linked), 'links'),
    );
    assert.deepEqual(
      (await listActors({ db }, linked)).actors.map((one) => one.relationCount),
      stored.slice(0, pageSize).map((one) => one.relationCount),
      'the cached numbers of links are those of the tables',
    );

    const table = '/territoire/acteurs';
    const lines: GridRow[] = JSON.parse((await lead.get(`${table}/lignes.json`)).body).rows.slice(0, 12);
    const headcount = Object.keys(lines[0]?.cells ?? {}).find((key) => key.startsWith('headcount')) ?? '';
    const pasted = lines.map(({ id, cells }, rank) => {
      const [column, text] = rank % 2 === 0 ? ['commune', 'Sète'] : [headcount, '4242'];
      return { id, cells: [{ column, text, seen: cells[column] }] };
    });
    const paste = lead.post(`${table}/cellules.json`, { rows: JSON.stringify(pasted) });
    await step('a paste in one journal row', paste);
    assert.ok([...(await sortableFigures({ db })).headcount.values()].includes(4242));
    await step('a paste undone', lead.post(JSON.parse((await paste).body).undo, {}));

    const website = 'https://commun.example';
    await saveForm(lead, '/acteurs/kalray/modifier', { website });
    await step('a duplicate', saveForm(lead, '/acteurs/xenocs/modifier', { website }));
    const [rows, before] = [await listedRows({ db }), await listDuplicates({ db })];
    const requests = await countFactRequests({ db });
    await step('a summary', saveForm(lead, '/acteurs/minalogic/modifier', { summary_fr: 'Un pôle.' }));
    assert.equal(await listedRows({ db }), rows, 'what did not change is kept');
    assert.equal(await countFactRequests({ db }), requests);
    assert.ok(before.byVerdict.open.length > 0);
    await sql`rollback to savepoint backup`.execute(writer);
    await step(
      'a restore, then an edit',
      saveForm(lead, '/acteurs/minalogic/modifier', { commune: 'Voiron' }),
    );
  },
);

story('a large register is read in batches, which give the same values as one statement', async (world) => {
  const { db, writer } = world.ctx;
  const { actorIndex: _listsWithdrawnActors, ...compared } = reads;
  const readAll = async (reader: Reader) => {
    const values = [];
    for (const [name, read] of Object.entries(compared)) values.push([name, await read(reader)]);
    return values;
  };
  const whole = await readAll({ db: db.withTables() });
  const known = await everyKnownActor({ db });

  // Withdrawn actors with the lowest ids, so that the first batch ends among the example's.
  await sql`set local session_replication_role = replica`.execute(writer);
  await sql`insert into register.actor (id, slug, name, kind, state, withdrawn_at, source_id, mark)
    select lpad(to_hex(n), 32, '0')::uuid, 'zz-' || n, 'Z' || n, 'sme', 'withdrawn', now(), source_id, 'S'
    from generate_series(1, ${5000 - (known.length >> 1)}::int) as n, (select source_id from register.actor limit 1) as one`.execute(
    writer,
  );
  await sql`set local session_replication_role = origin`.execute(writer);
  const batches = [];
  for await (const { ids } of thoseInBatches({ db })) batches.push(ids.length);
  assert.equal(batches.length, 2);

  const reader = { db: db.withTables() };
  assert.deepEqual(await readAll(reader), whole);
  const all = await everyKnownActor(reader);
  assert.deepEqual(
    all.filter(({ slug }) => !slug.startsWith('zz-')),
    known,
  );
  assert.equal((await actorIndex(reader)).slugs().size, all.flatMap((one) => [one, ...one.aliases]).length);
});
