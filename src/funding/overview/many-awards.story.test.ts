import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { ok } from '#kit/base/result.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { course, crowdVerbs, fileCrowd, readyTo } from '../../../test/ledger/crowd.ts';
import { cachedApplications } from '../applications/cache.queries.ts';
import { applicationsById, readAwards } from '../applications/queries.ts';
import { readApplications, readApprovals } from '../applications/rows.queries.ts';
import { played } from '../example/example.ts';

const actingIn = ({ ctx }: World): World['ctx'] => ({
  ...ctx,
  author: { kind: 'system', id: 'example', mandateId: null },
});

/** Follows the « next » links of one list to its last page. */
async function pagesOf(reader: Visitor, path: string, parameter: string): Promise<SeenPage[]> {
  const page = await reader.get(path);
  assert.equal(page.status, 200, path);
  const next = page.root
    .querySelectorAll('a[rel=next]')
    .map((link) => link.getAttribute('href') ?? '')
    .find((href) => new URL(href, 'http://localhost').searchParams.has(parameter));
  return [page, ...(next ? await pagesOf(reader, next, parameter) : [])];
}

story('long lists of awards come in pages that miss none, with whole totals and files', async (world) => {
  const ids = await fileCrowd(actingIn(world), 30);
  await readyTo(actingIn(world), 'order', ids);
  const operator = await world.enter('mandate/operator');
  for (const [path, parameter] of [
    ['/financements', 'groupe-1'],
    ['/financements?par=beneficiaire', 'groupes'],
    ['/financements/portefeuille', 'page'],
    ['/financements/dossiers', 'gestionnaire'],
    ['/financements/paiements', 'a-payer'],
    ['/financements/appels/premiers-tickets-repetition', 'laureats'],
  ] as const) {
    const pages = await pagesOf(operator, path, parameter);
    assert.equal(pages.length, 2, path);
    const missing = ids.filter((id) => !pages.some((page) => page.body.includes(id)));
    assert.deepEqual(missing, [], path);
    const beyond = await operator.get(
      `${path}${path.includes('?') ? '&' : '?'}${parameter}=${'9'.repeat(23)}`,
    );
    assert.equal(beyond.text, pages[1]?.text, `${path}: a page past the end is the last one`);
  }

  // The example's equity and loan, and thirty loans of ten euros.
  const committed = formatAmount((400_000n + 180_000n + 300n) * 100n, 'fr').replace(/\s/g, ' ');
  for (const page of await pagesOf(operator, '/financements/portefeuille', 'page'))
    assert.ok(page.text.includes(`Total des 32 lignes ${committed}`), page.text);
  const report = await pagesOf(operator, '/financements/rapport', 'page');
  assert.equal(
    report.flatMap((page) => page.text.match(/Foule \(fictive\) · Essai SIRET/g) ?? []).length,
    30,
  );
  const table = await operator.get('/financements/tableau.csv?par=beneficiaire');
  assert.equal(table.body.match(/Foule/g)?.length, 30);

  const other = await world.enter('mandate/beneficiary-2');
  const own = await other.get('/financements/dossiers');
  assert.equal(own.status, 200);
  assert.doesNotMatch(own.text, /Foule/);
});

story('the cache of applications equals the tables after every kind of write', async (world) => {
  const ctx = actingIn(world);
  const assertFresh = async (when: string): Promise<void> => {
    const cached = await cachedApplications(ctx);
    const stored = await readApplications(ctx, () => sql`true`);
    assert.deepEqual(cached?.applications, stored, when);
    assert.deepEqual(cached?.approvals, await readApprovals(ctx, stored), when);
  };
  await assertFresh('at first');
  const [ids, verbs] = [await fileCrowd(ctx, 1), await crowdVerbs(ctx)];
  await assertFresh('filed');
  const [untouched] = await readAwards(ctx);
  await sql`savepoint before_course`.execute(ctx.writer);
  for (const verb of course) {
    for (const seen of await applicationsById(ctx, ids)) played(await verbs[verb](seen));
    await assertFresh(verb);
  }
  assert.ok(
    (await readAwards(ctx)).some((one) => one === untouched),
    'other awards are not read again',
  );

  await sql`rollback to savepoint before_course`.execute(ctx.writer);
  await assertFresh('the journal went back, as after a restore');

  await record(ctx, { event: 'mandate.ended', subject: 'people/mandate/test' }, async (tx) => {
    const mandate = exampleId('mandate/beneficiary-1');
    await sql`update people.mandate set ends_on = '2030-01-01' where id = ${mandate}`.execute(tx);
    await sql`update people.organisation set name = 'Renommée'
      where id = (select organisation_id from people.mandate where id = ${mandate})`.execute(tx);
    return ok(null);
  });
  await assertFresh('an applicant was renamed and a mandate ended');
  assert.ok((await readAwards(ctx)).some((one) => one.departingTeam.length > 0));
});
