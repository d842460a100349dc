import assert from 'node:assert/strict';
import { completenessWords } from '#intake/completeness/messages.ts';
import { meetingWords } from '#jury/meetings/messages.ts';
import { rankingWords } from '#jury/ranking/messages.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { listWords } from '#kit/lists/messages.ts';
import { bringToAdvice } from '../../../../test/harness/decision-steps.ts';
import { gridOf } from '../../../../test/harness/jury-rows.ts';
import { enterExpert, entrust, expertId, seat, session } from '../../../../test/harness/jury-steps.ts';
import { exported } from '../../../../test/harness/list-steps.ts';
import { addCandidature, addTerritory, sqlOn } from '../../../../test/harness/other-file.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import { selectionLinkWords, selectionStepNames as steps } from '../../core/selection.messages.ts';
import {
  decisionWords,
  limitWords,
  writeDecisionRefusals,
  writeDecisionWords,
} from '../decisions/messages.ts';
import { selectionRefusals, selectionWords } from './messages.ts';

const idOf = (slug: string): string => exampleId(`candidature/${slug}`);

/** Candidatures in this state, each with a copy of the rehearsal's filed version. */
async function addFiled(world: World, state: string, slugs: readonly string[]): Promise<void> {
  await bringToAdvice(world);
  for (const slug of slugs) {
    await addTerritory(world, slug);
    await addCandidature(world, { slug, territory: slug, state });
    await sqlOn(
      world,
      `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
       select $1, $1, 1, at, person_id, mandate_id, content, sha256, pieces from label.deposit where id = $2`,
      [idOf(slug), exampleId('deposit/advised')],
    );
  }
}

/** Ticks these rows of a list, or all of them, and presses a button of the selection. */
async function select(
  who: Visitor,
  list: string,
  button: Said,
  slugs?: readonly string[],
): Promise<SeenPage> {
  const { action, fields } = (await who.get(list)).form(button);
  const query = new URLSearchParams(fields);
  for (const slug of slugs ?? []) query.append('ligne', slug);
  if (!slugs) query.append('selection', 'tout');
  return who.get(`${action}?${query}`);
}

async function states(world: World, slugs: readonly string[]): Promise<string> {
  const all = await storedRows(world, 'label.candidature');
  return slugs.map((slug) => all.find((one) => one['slug'] === slug)?.['state']).join(' ');
}

/** Adds a version of Lille's call with this maximum number of labels. */
async function limitCall(world: World, version: number, maximum: number): Promise<void> {
  await sqlOn(
    world,
    `insert into label.edition select (jsonb_populate_record(first, $1::jsonb)).*
     from label.edition as first where slug = 'appel-lille' and version = 1`,
    [{ id: exampleId(`edition/lille-${version}`), version, numerus_clausus: maximum }],
  );
}

const strong = { 'side-C1': 'for', 'reason-C1': 'Un écosystème dense.' };
const weak = { 'side-C3': 'against', 'reason-C3': 'Trop peu d’entrepreneurs.' };

story(
  'a selection is checked, scored, advised on at a meeting, then decided through the approval chain',
  async (world) => {
    const slugs = ['lille', 'douai', 'arras', 'lens'];
    await addFiled(world, 'filed', slugs);
    await sqlOn(world, `update label.candidature set edition_id = $1 where slug = 'douai'`, [
      exampleId('edition/lille'),
    ]);
    const office = await world.enter('mandate/programme-office');
    const mailsTo = async (slug: string): Promise<number> => {
      const { email } = await storedRow(world, 'people.person', { id: exampleId(`person/${slug}-lead`) });
      return (await outbox(world, { to: String(email) })).length;
    };
    const take = async (
      list: string,
      step: Said,
      rows: string[] | undefined,
      answers: Record<string, string | boolean>,
    ) => office.send((await select(office, list, step, rows)).form(step), answers);
    const check = await select(office, '/instruction', completenessWords.check, ['lille', 'douai', 'arras']);
    await office.send(check.form(completenessWords.save), { contact: exampleId('person/programme-office') });
    assert.equal(await states(world, slugs), 'co_construction co_construction co_construction filed');
    await take('/instruction', steps.presentation, ['lille', 'douai'], {});
    await take('/instruction', steps.presentation, ['arras'], { session: 'repetition' });
    const all = await office.follow(await office.get(session), selectionLinkWords.placeAll);
    await office.send(all.form(steps.presentation));
    assert.equal((await storedRows(world, 'label.session_candidature', { ended_at: null })).length, 3);
    assert.deepEqual([await mailsTo('lille'), await mailsTo('lens')], [2, 0]);

    await seat(world, office, 2, 4);
    await entrust(office, '?lecture=tous');
    const expert = await enterExpert(world, 2);
    for (const [slug, score] of [
      ['lille', '4'],
      ['douai', '4'],
      ['arras', '1'],
    ] as const) {
      const { id } = await storedRow(world, 'label.assignment', {
        candidature_id: idOf(slug),
        expert_id: expertId(2),
      });
      await expert.post(`/expertise/${id}`, gridOf(await expert.get(`/expertise/${id}`), [score]));
    }
    const ranking = `${session}/resultats`;
    const ranks = (await exported(office, await office.get(ranking))).map((row) => row[rankingWords.rank.fr]);
    assert.deepEqual(ranks, ['1', '1', '3']);

    const meeting = await office.follow(await office.get(session), outsideAdviceWords.meeting);
    await office.send(meeting.form(meetingWords.save), {
      present: [expertId(2), expertId(4)],
      ...Object.fromEntries(['lille', 'douai'].map((slug) => [`advice-${idOf(slug)}`, 'favourable'])),
      [`advice-${idOf('arras')}`]: 'unfavourable',
      [`reasons-${idOf('arras')}`]: 'Trop tôt.',
    });
    const unreasoned = await take(ranking, steps.avis, undefined, { minutes: 'Relevé 1', attest: true });
    unreasoned.shows(selectionRefusals.ADVICE_REASONS_REQUIRED);
    assert.deepEqual(await storedRows(world, 'label.outside_advice'), [], 'one refusal undoes the others');
    await office.send(unreasoned.form(steps.avis), { synthesis: 'Un projet solide.' });
    await storedRow(world, 'label.outside_advice', { candidature_id: idOf('arras'), synthesis: 'Trop tôt.' });
    assert.equal(await states(world, slugs), 'advised advised advised filed');

    const draft = async (rows: string[], answers: Record<string, string>) =>
      office.send(
        (await select(office, ranking, steps.decision, rows)).form(writeDecisionWords.handOn),
        answers,
      );
    (await draft(['arras'], { outcome: 'refused', ...strong })).shows(writeDecisionRefusals.GROUND_REQUIRED);
    await draft(['arras'], { outcome: 'refused', ...weak });
    await limitCall(world, 2, 1);
    const overLimit = [limitWords.used.fr(1, 0), limitWords.excess.fr(2, 1)];
    (await select(office, ranking, steps.decision, ['lille', 'douai'])).shows(...overLimit);
    await draft(['lille', 'douai'], { outcome: 'labelled', ...strong });
    assert.equal(
      (await outbox(world, { to: 'deciding-authority@exemple.invalid' })).length,
      2,
      'one for each selection',
    );
    assert.equal(await states(world, slugs), 'advised advised advised filed');
    (await select(office, ranking, steps.signature)).shows(listWords.noneApplies);

    const authority = await world.enter('mandate/deciding-authority');
    assert.equal(
      (await authority.get('/instruction/selection/etapes/dossiers/avis?selection=tout')).status,
      404,
    );
    const tooMany = await select(authority, '/instruction', steps.signature, ['lille', 'douai']);
    tooMany.shows(...overLimit);
    (await authority.send(tooMany.form(selectionWords.confirm))).shows(writeDecisionRefusals.LABEL_LIMIT);
    assert.equal(await states(world, slugs), 'advised advised advised filed');
    (await authority.get('/decisions/lille')).shows(limitWords.excessWithOthers.fr(1));
    await limitCall(world, 3, 2);
    const read = await authority.follow(await authority.get('/decisions'), steps.signature);
    const back = await select(authority, '/instruction', steps.signature, ['douai']);
    await authority.send(back.form(decisionWords.sendBack), { comment: 'Précisez.' });
    await draft(['douai'], { outcome: 'labelled', ...strong, considerations: 'Texte revu.' });
    const changed = await authority.send(read.form(selectionWords.confirm));
    changed.shows(listWords.selectionChanged, 'Texte revu.', selectionWords.tell);
    assert.deepEqual(await storedRows(world, 'label.decision_act'), []);
    for (const _twice of [1, 2]) await authority.send(changed.form(selectionWords.confirm));
    assert.equal(await states(world, slugs), 'labelled_trial labelled_trial advised filed');
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'decision.taken',
      role: 'deciding_authority',
    });
    assert.deepEqual([await mailsTo('lille'), await mailsTo('douai'), await mailsTo('arras')], [3, 3, 3]);
    const home = await (await world.enter('mandate/lille-lead')).get('/mon-espace');
    assert.ok(home.root.querySelector('a[href="/candidatures/lille/decision"]'));
    const act = await authority.raw('/candidatures/lille/decisions/1/acte.pdf');
    assert.equal(act.headers.get('content-type'), 'application/pdf');

    (await select(authority, '/instruction', steps.signature)).shows(listWords.noneApplies);
    await (await world.enter('mandate/arras-lead')).post('/candidatures/arras/decision/reponse', {
      reply: 'Trois arrivent.',
    });
    const replied = await select(authority, '/instruction', steps.signature);
    replied.shows('Trois arrivent.', selectionWords.sign);
    await authority.send(replied.form(selectionWords.confirm));
    assert.equal(await states(world, ['arras']), 'refused');
  },
);

story(
  'nobody signs a selection that they drafted or applied in, and an authority alone still hears the applicant',
  async (world) => {
    const slugs = ['lille', 'douai', 'arras'];
    await addFiled(world, 'advised', slugs);
    const grant = (role: string, from: string): Promise<unknown> =>
      sqlOn(
        world,
        `insert into people.mandate select (jsonb_populate_record(held, jsonb_build_object('id', $1::text, 'person_id', $2::text))).*
       from people.mandate as held where id = $3`,
        [exampleId(`second/${role}`), exampleId('person/programme-office'), exampleId(from)],
      );
    await grant('authority', 'mandate/deciding-authority');
    await grant('lead', 'mandate/arras-lead');
    const both = await world.enter('mandate/programme-office');
    const form = await select(both, '/instruction', steps.decision, ['lille', 'arras']);
    await both.send(form.form(writeDecisionWords.handOn), { outcome: 'labelled', ...strong });
    assert.equal((await storedRow(world, 'label.decision'))['candidature_id'], idOf('lille'));
    (await select(both, '/instruction', steps.signature)).shows(listWords.noneApplies);

    await both.post('/decisions/circuit', { seen: '0', 'role-1': 'deciding_authority' });
    const authority = await world.enter('mandate/deciding-authority');
    const decide = async (rows: string[], answers: Record<string, string>) =>
      authority.send(
        (await select(authority, '/instruction', steps.decision, rows)).form(writeDecisionWords.handOnAlone),
        answers,
      );
    await decide(['douai'], { outcome: 'sent_back', ...weak, recommendations: 'Élargir le comité' });
    await decide(['arras'], { outcome: 'refused', ...weak });
    assert.equal(await states(world, slugs), 'advised co_construction advised');
    await storedRow(world, 'label.reply_notice');
  },
);
