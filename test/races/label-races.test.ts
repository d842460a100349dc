import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, test } from 'node:test';
import { exampleId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role, Viewer } from '#kit/context/viewer.ts';
import { findDeposit, listDeposits } from '#label/candidature/candidatures/deposits.queries.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { saveAnswer } from '#label/candidature/dossier/answers/actions.ts';
import { findAnswer } from '#label/candidature/dossier/draft.queries.ts';
import { chooseFigure } from '#label/candidature/dossier/figures/actions.ts';
import { explainPieceBlank } from '#label/candidature/dossier/pieces/actions.ts';
import { missingFrom } from '#label/candidature/dossier/tasks.rules.ts';
import { fileCandidature } from '#label/candidature/filing/actions.ts';
import { readFiling } from '#label/candidature/filing/queries.ts';
import { decisionWords } from '#label/examination/decisions/messages.ts';
import { depositHash, draftFingerprint } from '#label/model/deposit-content.rules.ts';
import { bringToAdvice, handOn } from '../harness/decision-steps.ts';
import { addCandidature, addTerritory, sqlOn } from '../harness/other-file.ts';
import { race, serverWorld } from './server-world.ts';

const world = await serverWorld();
after(() => world?.close());
const skip = world ? false : 'no PostgreSQL server here';
const linkTo = (path: string) => path;
const slug = 'digital-grenoble-repetition';
const id = exampleId(`candidature/${slug}`);

/** Somebody of the example's team, as a session would know them. */
function member(key: string, role: Role): Viewer {
  const acting = {
    id: exampleId(`mandate/${key}`),
    role,
    organisationId: exampleId('organisation/digital-grenoble'),
    organisationSlug: 'digital-grenoble',
    organisationName: 'Digital Grenoble',
  };
  return { personId: exampleId(`person/${key}`), name: key, acting, mandates: [acting] };
}
const editor = member('territory-editor', 'territory_editor');
const lead = member('territory-lead', 'territory_lead');

const write = (ctx: Ctx, question: string, text: string, version: number) =>
  saveAnswer(ctx, editor, { slug, question, text, blankReason: null, readiness: 'ready', version });

const filing = async (ctx: Ctx) => {
  const candidature = await findCandidature(ctx, slug);
  assert.ok(candidature);
  return { candidature, ...(await readFiling(ctx, candidature)) };
};

test('50 writers from the same version of one answer: one is kept, 49 are shown what was kept', {
  skip,
}, async () => {
  assert.ok(world);
  const { ctx } = world;
  for (const version of [0, 1, 2]) {
    const results = await race(50, (index) => write(ctx, 'programmes', `texte ${version}.${index}`, version));
    assert.equal(results.filter((one) => one.ok).length, 1);
    const kept = await findAnswer(ctx, id, 'programmes');
    assert.equal(kept?.version, version + 1);
    for (const result of results) {
      if (result.ok) continue;
      const [refusal] = result.refusals;
      assert.equal(refusal?.code, 'STALE');
      assert.ok(refusal.code === 'STALE' && refusal.theirs?.text === kept?.text);
    }
  }
});

test('the same autosave sent 20 times at once is one version', { skip }, async () => {
  assert.ok(world);
  const { ctx } = world;
  const results = await race(20, () => write(ctx, 'experimentation', 'une fois', 0));
  assert.ok(results.every((one) => one.ok && one.value.version === 1));
  assert.equal((await findAnswer(ctx, id, 'experimentation'))?.version, 1);
});

test('filing races with writing: every filed version is whole, numbered without a gap, and keeps its hash', {
  skip,
}, async () => {
  assert.ok(world);
  const { ctx } = world;
  const { candidature, draft } = await filing(ctx);
  for (const { kind, key } of missingFrom(candidature.call.content, draft)) {
    const input = { slug, version: 0 };
    if (kind === 'question') await write(ctx, key, 'écrit', 0);
    else if (kind === 'indicator') {
      await chooseFigure(ctx, editor, { ...input, indicator: key, choice: { blankReason: 'introuvable' } });
    } else await explainPieceBlank(ctx, editor, { slug, slot: key, reason: 'à venir', once: randomUUID() });
  }
  let version = (await findAnswer(ctx, id, 'programmes'))?.version ?? 0;
  const once = randomUUID();
  for (let round = 0; round <= 5; round += 1) {
    const seen = draftFingerprint((await filing(ctx)).toFreeze);
    const key = round === 0 ? () => once : () => randomUUID();
    await Promise.all([
      race(10, () => fileCandidature(ctx, lead, { slug, seen, attests: 'yes', once: key(), linkTo })),
      // The writer may win every round: the last is left to those who file.
      round < 5 && write(ctx, 'programmes', `pendant le dépôt ${round}`, version),
    ]);
    version = (await findAnswer(ctx, id, 'programmes'))?.version ?? 0;
  }
  const deposits = await listDeposits(ctx, id);
  assert.ok(deposits.length > 0);
  assert.deepEqual(
    deposits.map((one) => one.number),
    deposits.map((_, index) => index + 1),
  );
  for (const { number, sha256 } of deposits) {
    const deposit = await findDeposit(ctx, id, number);
    assert.ok(deposit);
    assert.equal(depositHash(deposit.content), sha256);
  }
  assert.equal(
    (await fileCandidature(ctx, lead, { slug, seen: '', attests: 'yes', once, linkTo })).ok,
    false,
  );
});

test('four labels signed at once under a maximum of one: one is granted', { skip }, async (t) => {
  const own = await serverWorld();
  assert.ok(own);
  t.after(() => own.close());
  const enter = async (mandate: string) => {
    const visitor = own.visitor();
    await visitor.raw('/entrer-comme', {
      method: 'POST',
      body: new URLSearchParams({ mandate: exampleId(mandate) }),
    });
    return visitor;
  };
  const staged = { ...own, enter };
  const slugs = ['lille', 'douai', 'arras', 'lens'];
  await bringToAdvice(staged);
  for (const slug of slugs) {
    await addTerritory(staged, slug);
    await addCandidature(staged, { slug, territory: slug, state: 'advised' });
    const ids = [exampleId(`candidature/${slug}`), exampleId('edition/lille')];
    await sqlOn(staged, 'update label.candidature set edition_id = $2 where id = $1', ids);
    await sqlOn(
      staged,
      `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
       select $1, $1, 1, at, person_id, mandate_id, content, sha256, pieces from label.deposit where id = $2`,
      [ids[0], exampleId('deposit/advised')],
    );
    await handOn(staged, 'labelled', {}, `/decisions/${slug}`);
  }
  await sqlOn(
    staged,
    `insert into label.edition select (jsonb_populate_record(first, $1::jsonb)).*
     from label.edition as first where slug = 'appel-lille'`,
    [{ id: exampleId('edition/lille-2'), version: 2, numerus_clausus: 1 }],
  );
  const authority = await enter('mandate/deciding-authority');
  const pages = await Promise.all(slugs.map((slug) => authority.get(`/decisions/${slug}`)));
  await race(slugs.length, (index) => authority.send(pages[index].form(decisionWords.decide)));
  const states = await Promise.all(slugs.map(async (slug) => (await findCandidature(own.ctx, slug))?.state));
  assert.deepEqual(states.sort(), ['advised', 'advised', 'advised', 'labelled_trial']);
});
