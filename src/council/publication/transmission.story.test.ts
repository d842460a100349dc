import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { runSql } from '../../../test/harness/association-board.ts';
import { addItem, arrive, convene, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { accepted, laterOn, seatAssembly } from '../../../test/harness/own-council.ts';
import { newCouncil } from '../../../test/harness/real-assembly.ts';
import { schemaAssertion } from '../../../test/harness/schemas.ts';
import type { SeenForm } from '../../../test/harness/seen-form.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { xsdFaults } from '../../../test/harness/xml-validator.ts';
import { correctionWords } from '../corrections/messages.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { recordRefusals, recordWords } from '../minutes/messages.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { actesRefusals, actesWords as w } from './actes.messages.ts';
import { actesRefusalWords } from './actes.rules.ts';
import { findPublicity } from './queries.ts';
import { preparingWords } from './register.messages.ts';

const assertValid = schemaAssertion('actes/actesv1_1-slow.xsd', '@CTES validation of the archive', xsdFaults);
const refusals = { ...recordRefusals, ...actesRefusals };
const ranks = [1, 2, 3];
const attachments = [
  new File(['%PDF-1.4\nconvention\n%%EOF\n'], 'Convention n°1 – œuvre.pdf'),
  new File(['%PDF-1.4\nplan\n%%EOF\n'], 'plan.pdf'),
  new File(['poste,montant\nloyer,12500\n'], 'budget.csv'),
];

/** A closed sitting whose items were all adopted. The first has three attachments. */
async function closedSitting(world: World): Promise<{ clerk: Visitor; base: string }> {
  await laterOn(world, '2026-12-20T09:00:00Z');
  const clerk = await newCouncil(world, 'Tregor');
  await seatAssembly(clerk, 'Conseil du Trégor', ['tregor@exemple.invalid', '', '', '']);
  const base = await draftSitting(clerk, { day: '2026-12-29' });
  for (const rank of ranks) {
    const page = await addItem(clerk, base, `Subvention ${rank}`);
    const action = page.root.querySelector('form[action$="/pieces"] button')?.text.trim() ?? '';
    for (const [minute, file] of rank === 1 ? attachments.entries() : []) {
      world.at(`2026-12-20T09:1${minute}:00Z`);
      assert.equal((await clerk.send((await clerk.get(page.path)).form(action), { file })).status, 200);
    }
  }
  await convene(clerk, base);
  await laterOn(world, '2026-12-29T17:30:00Z');
  await arrive(clerk, base, [1, 2, 3]);
  const votes = ranks.flatMap((rank) => [
    `Ouvrir le point ${rank}`,
    `Mettre aux voix le point ${rank}`,
    'Enregistrer le décompte',
    `Clore le scrutin du point ${rank}`,
    `Proclamer le résultat du point ${rank}`,
  ]);
  let desk = await clerk.get(`${base}/secretariat`);
  assert.equal((await clerk.send(desk.form(deskWords.tickedExcused), { seats: ['3'] })).status, 422);
  desk = await clerk.send(desk.form(deskWords.tickedExcused), { seats: ['4'] });
  desk.shows(deskWords.excused);
  desk = await clerk.send(desk.form(deskWords.tickedUnexcused), { seats: ['4'] });
  desk.lacks(deskWords.excused);
  for (const button of ['Ouvrir la séance', ...votes, 'Lever la séance']) {
    const { action, fields } = desk.form(button);
    desk = await accepted(clerk, action, { ...fields, mode: 'ordinary' });
  }
  await laterOn(world, '2026-12-31T09:00:00Z');
  return { clerk, base };
}

async function unzipped(clerk: Visitor, path: string): Promise<Record<string, Uint8Array>> {
  const answer = await clerk.raw(path);
  assert.equal(answer.status, 200, path);
  return unzipSync(new Uint8Array(await answer.arrayBuffer()));
}

/** The published extract names the excused member and the annexes, and the minutes' form cannot change the first. */
async function checkExcuses(clerk: Visitor, writeUp: SeenForm, slug: string): Promise<void> {
  const act = `/conseil/deliberations/${slug}`;
  (await clerk.get(`${act}/extrait`)).shows('Absents excusés (1) : Membre 4', 'plan.pdf ; budget.csv');
  assert.equal((await clerk.raw((await clerk.get(act)).link('plan.pdf'))).status, 200);
  const late = await clerk.send(writeUp, { 'excused-4': false });
  assert.deepEqual(late.refusals(refusals), { _form: 'EXCUSES_FINAL' });
}

onPeople('a clerk completes, publishes and transmits a sitting’s acts together', async (world) => {
  const { clerk, base } = await closedSitting(world);
  const slugs = ranks.map((rank) => `${base.split('/').at(-1)}-point-${rank}`);
  const [first = '', second = '', third = ''] = slugs;
  const page = () => clerk.get(`${base}/extraits`);
  const idOf = (rank: number): string => `022-999901242-20261229-2026_00${rank}-DE`;
  assert.equal((await page()).has('link', w.download), false);

  const answers = Object.fromEntries(
    slugs.flatMap((slug) => [
      [`matter-${slug}`, '7.5'],
      [`articles-${slug}`, `Accorde l’aide ${slug}.`],
    ]),
  );
  const mistyped = await clerk.send((await page()).form(w.saveAll), { ...answers, department: 'Trégor' });
  assert.deepEqual(mistyped.refusals(refusals), { department: 'DEPARTMENT_UNKNOWN' });
  assert.deepEqual(await storedRows(world, 'council.item_text'), []);
  const completed = await clerk.send(mistyped.form(w.saveAll), {
    department: '22',
    siret: '999 901 242 00019',
    'excused-4': true,
    classification: '01/09/2026',
    [`object-${second}`]: 'Aide au festival',
  });
  assert.equal((await storedRows(world, 'council.item_text')).length, ranks.length);
  assert.equal((await storedRows(world, 'council.actes_message')).length, 1);
  const writeUp = (await clerk.get(`${base}/proces-verbal`)).form(recordWords.saveAll);
  const published = await clerk.send(completed.form(preparingWords.publishAll), { capacity: 'président' });

  await checkExcuses(clerk, writeUp, first);

  const archive = published.link(w.download);
  const files = await unzipped(clerk, archive);
  const messageOf = (all: typeof files, rank: number): string =>
    Buffer.from(all[`${idOf(rank)}/${idOf(rank)}-1-1_0.xml`] ?? []).toString('latin1');
  const declared = (all: typeof files): string[] =>
    [...messageOf(all, 1).matchAll(/<actes:NomFichier>(.*?)</g)].map(([, name]) =>
      Buffer.from(all[`${idOf(1)}/${name}`] ?? []).toString(),
    );
  for (const rank of ranks) assertValid(Buffer.from(messageOf(files, rank), 'latin1'));
  const [convention, plan] = await Promise.all(attachments.map((file) => file.text()));
  const extract = await (await clerk.raw(`/conseil/deliberations/${first}/extrait.pdf`)).text();
  assert.deepEqual(declared(files), [extract, convention, plan]);
  assert.ok(files[`a-convertir/${idOf(1)}/3-budget.csv`]);
  assert.match(messageOf(files, 1), /<actes:Objet>Subvention 1</);
  assert.match(messageOf(files, 2), /<actes:Objet>Aide au festival</);
  const alone = await clerk.raw(`/conseil/deliberations/${first}.actes.xml`);
  assert.equal(Buffer.from(await alone.arrayBuffer()).toString('latin1'), messageOf(files, 1));
  assert.equal((await (await world.enter('mandate/council-secretariat')).raw(archive)).status, 404);

  const boxes = published.root.querySelectorAll(`[name="annexes-${first}"]`);
  const ids = boxes.map((box) => box.getAttribute('value') ?? '');
  assert.equal(ids.length, 2, 'the CSV file cannot be ticked');
  await clerk.send(published.form(w.saveAll), { [`annexes-${first}`]: ids.slice(1) });
  assert.deepEqual(declared(await unzipped(clerk, archive)), [extract, plan]);

  const stored = () =>
    Promise.all(
      slugs.map(async (slug) => {
        const act = await findDeliberation(world.ctx, slug);
        const { sentOn, receivedOn, receipt } = await findPublicity(world.ctx, act?.id ?? '');
        return [sentOn, receivedOn, receipt];
      }),
    );
  const stale = (await page()).form(w.record);
  const sent = await clerk.send((await page()).form(w.record), { sentOn: '30/12/2026' });
  const late = await clerk.send(stale, { sentOn: '29/12/2026' });
  assert.deepEqual(late.refusals(refusals), { _form: 'TRANSMITTED_MEANWHILE' });
  const early = await clerk.send(sent.form(w.record), { receivedOn: '29/12/2026' });
  assert.deepEqual(early.refusals(refusals), { receivedOn: 'RECEIVED_BEFORE_SENT' });
  early.lacks(preparingWords.allPublished);
  const received = await clerk.send(early.form(w.record), { receivedOn: '31/12/2026' });
  received.shows(w.recorded);
  assert.deepEqual(
    await stored(),
    ranks.map((rank) => ['2026-12-30', '2026-12-31', idOf(rank)]),
  );

  await clerk.send(received.form(w.record), { acts: [first], [`receipt-${first}`]: idOf(9) });
  await clerk.send((await page()).form(w.cancelReceipt), { acts: [second] });
  const cleared = await clerk.send((await page()).form(w.cancelSending), { acts: [third] });
  assert.deepEqual((await stored()).slice(0, 3), [
    ['2026-12-30', '2026-12-31', idOf(9)],
    ['2026-12-30', null, null],
    [null, null, null],
  ]);
  const rest = Object.keys(await unzipped(clerk, cleared.link(w.downloadUnsent)));
  assert.deepEqual([...new Set(rest.map((path) => path.split('/')[0]))], [idOf(3), 'sommaire.csv']);

  const correction = (await clerk.get(`${base}/rectificatifs/presences/4`)).form(correctionWords.save);
  assert.equal((await clerk.send(correction, { excused: 'no', reason: 'Cochée par erreur' })).status, 200);
  (await clerk.get(`/conseil/deliberations/${first}/extrait`)).shows('Absents (1) : Membre 4');
  assert.equal((await storedRows(world, 'council.extract_content', { corrections: 1 })).length, ranks.length);
});

onPeople(
  'numbers go in capitals and only once, and an office file ticked earlier is not sent',
  async (world) => {
    const { clerk, base } = await closedSitting(world);
    const acts = ranks.map((rank) => `/conseil/deliberations/${base.split('/').at(-1)}-point-${rank}`);
    for (const [index, number] of ['del-1a', 'del-2a', 'DEL-2A'].entries())
      await accepted(clerk, `${acts[index]}/numero`, { number, matterCode: '7.5', version: '0' });
    const settings = { department: '22', siret: '999 901 242 00019', classification: '01/09/2026' };
    const page = await clerk.send((await clerk.get(`${base}/extraits`)).form(w.saveAll), settings);
    page.shows(actesRefusalWords.NUMBER_SHARED);
    await runSql(
      world,
      `insert into council.actes_message (deliberation_id, annexes)
     select id, (select jsonb_agg(id) from evidence.piece where filename = 'budget.csv')
     from council.deliberation where slug like '%-point-1'`,
    );

    const id = '022-999901242-20261229-DEL_1A-DE';
    assert.deepEqual(Object.keys(await unzipped(clerk, page.link(w.download))), [
      `${id}/${id}-1-1_0.xml`,
      `${id}/99_DE-${id}-1-1_1.pdf`,
      `a-convertir/${id}/3-budget.csv`,
      'sommaire.csv',
    ]);
  },
);
