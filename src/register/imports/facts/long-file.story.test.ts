import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { verifyRecords } from '#journal/verification.queries.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import {
  companiesWithConfidentialFacts,
  companiesWithPublicFacts,
} from '#register/actors/company-facts/facts.queries.ts';
import { factsAtOnce } from '#register/actors/figures/data/batches.rules.ts';
import { publicFigureRows } from '#register/actors/figures/data/cache.queries.ts';
import { allReports } from '#register/actors/figures/data/fact.rules.ts';
import { importFacts, sendFacts } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { factImportWords as words } from '../facts.messages.ts';
import { factsImportPath } from '../layout.page.tsx';
import { importStepsWords } from '../steps.messages.ts';

const names = ['Alpha', 'Bravo', 'Delta'];

async function leadWithCompanies(world: World, others: readonly string[] = []): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, ['Nom', ...names, ...others].join('\n')));
  return lead;
}

async function count(world: World, table: string): Promise<unknown> {
  return (await sqlOn(world, `select count(*)::int as count from register.${table}`))[0]?.['count'];
}

onPeople(
  'a file of several batches of facts is paged, stored whole with its sources, and undone',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const length = factsAtOnce / 4 + 10;
    const lines = Array.from({ length }, (_, rank) => {
      const article = `https://presse.invalid/${'a'.repeat(150)}/${rank % 700}`;
      return [names[rank % 3], ...Array(4).fill(rank + 1), 'Le Journal', article].join(';');
    });
    const header = 'Entreprise;Effectif 2021;Effectif 2022;Effectif 2023;Effectif 2024;Source;URL';
    const preview = await sendFacts(lead, [header, ...lines, 'Omega;1;;;;;'].join('\n'));
    assert.ok((await storedRows(world, 'register.company_fact_import_part', { list: 'rows' })).length > 1);
    const last = await lead.get(`${preview.path}?faits=1000`);
    last
      .rows(words.facts)
      .at(-1)
      ?.cell(words.line)
      .is(`${words.line.fr} ${formatNumber(length + 1, 'fr')}`);
    assert.equal(last.rows(words.facts).length, (length * 4) % 50);

    const done = await lead.send(preview.form(words.apply), {});
    const all = await companiesWithConfidentialFacts(world.ctx);
    assert.equal(all.flatMap((one) => allReports(one.facts)).length, length * 4);
    assert.equal(await count(world, `source where title = 'Le Journal'`), 700);
    const misplaced = `company_fact as f join register.source as s on s.id = f.source_id
    where s.url not like '%/' || (f.number - 1) % 700`;
    assert.equal(await count(world, misplaced), 0);

    await confirmImport(lead, await judgeList(lead, 'Nom\nOmega'));
    (await lead.get(done.path)).row(words.faults, 'Omega');
    await lead.send(done.form(importStepsWords.undo), {});
    assert.equal(await count(world, 'standing_company_fact'), 0);
    assert.deepEqual((await verifyRecords(world.ctx)).faults, []);
  },
);

onPeople(
  'a draft that an earlier release stored in one value opens, is applied and is undone',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const first = await importFacts(lead, 'Nom;Effectif 2023\nAlpha;40\n');
    const column = { year: null, power: null, currency: null };
    const content = {
      columns: ['company', 'date', 'value'].map((name) => ({ ...column, title: name, name })),
      // The last row says how the dates and the numbers of the first are written.
      rows: [
        { line: 2, cells: ['Alpha', '03/04/2024', '2,500'] },
        ...Array.from({ length: 1_000 }, (_, rank) => ({ line: rank + 3, cells: ['Bravo', '2020', '5000'] })),
        { line: 1_004, cells: ['Omega', '03/25/2024', '1,500,000.50'] },
      ],
      faults: [{ line: 1_003, company: 'Delta', column: '', text: '', code: 'ROW_HIDDEN' }],
      setAside: [],
      otherSheets: [],
    };
    const id = crypto.randomUUID();
    await record(
      world.ctx,
      { event: 'company_facts.uploaded', subject: `register/company-fact-import/${id}` },
      async (tx) =>
        ok(
          await sql`insert into register.company_fact_import select ${id}::uuid, territory_id, file_name,
        ${JSON.stringify(content)}::jsonb, source, false, 'draft', at, mandate_id from register.company_fact_import`.execute(
            tx,
          ),
        ),
    );
    const preview = await lead.get(`${factsImportPath}/${id}`);
    const [hidden, unknown] = preview.rows(words.faults);
    assert.ok(hidden && unknown);
    hidden.shows('Delta');
    unknown.shows('Omega');

    const done = await lead.send(preview.form(words.apply), {});
    assert.equal(
      (await storedRow(world, 'register.company_fact', { date: '2024-03-04' }))['cents'],
      250_000n,
    );
    assert.equal(await count(world, 'standing_company_fact'), 3);
    await lead.send(done.form(importStepsWords.undo), {});
    assert.equal(await count(world, 'standing_company_fact'), 1);
    await lead.send(first.form(importStepsWords.undo), {});
    assert.equal(await count(world, 'standing_company_fact'), 0);
  },
);

onPeople(
  'the caches share a company’s facts, unless some are confidential; abandoning a draft deletes its rows',
  async (world) => {
    // Up to 50 companies, each cache reads its own.
    const others = Array.from({ length: 50 }, (_, rank) => `Zeta ${rank}`);
    const lead = await leadWithCompanies(world, others);
    await importFacts(lead, 'Nom;Effectif 2023;Confidentiel\nAlpha;40;\nBravo;50;\nBravo;51;oui\n');
    const [teamAlpha, teamBravo] = await companiesWithConfidentialFacts(world.ctx);
    const [alpha, bravo] = await companiesWithPublicFacts(world.ctx);
    assert.equal(allReports(alpha?.facts).length, 1);
    assert.equal(alpha?.facts, teamAlpha?.facts);
    assert.deepEqual(
      [bravo, teamBravo].map((one) => allReports(one?.facts).length),
      [1, 2],
    );
    assert.equal((await publicFigureRows(world.ctx)).find(({ id }) => id === bravo?.id)?.facts, bravo?.facts);

    const before = await count(world, 'company_fact_import_part');
    const id = (await sendFacts(lead, 'Nom;Effectif 2024\nAlpha;41\n')).path.split(/[/?]/)[4];
    assert.notEqual(await count(world, 'company_fact_import_part'), before);
    await lead.post(`/acteurs/imports/${id}/abandon`, {});
    assert.equal(await count(world, 'company_fact_import_part'), before);
    assert.deepEqual((await verifyRecords(world.ctx)).faults, []);
  },
);
