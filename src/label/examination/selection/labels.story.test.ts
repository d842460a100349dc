import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { unzipSync } from 'fflate';
import { present } from '#kit/base/result.ts';
import { formWords } from '#kit/forms/messages.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { holderPath } from '#proof/credentials/addresses.rules.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { gridOf } from '../../../../test/harness/jury-rows.ts';
import { enterExpert, expertId, session } from '../../../../test/harness/jury-steps.ts';
import { publishLabelCall } from '../../../../test/harness/label-call-steps.ts';
import {
  type Applicant,
  applyFor,
  fileDraft,
  recordOpinions,
  sendToExperts,
  threeLabels,
} from '../../../../test/harness/label-round.ts';
import { exported, rowNames } from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { canReadPdf, pdfText } from '../../../../test/harness/pdf-text.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { callWords } from '../../call/calls/messages.ts';
import { stepPath } from '../../candidature/candidatures/selection.component.ts';
import { filedDossier } from '../../candidature/downloads/source.component.ts';
import { labelRequestWords as w } from '../../core/label-request.messages.ts';
import { actNames } from '../../held/audits/renewal.messages.ts';
import { labelsOn } from '../../held/network/labels.queries.ts';
import { callWinners, labelHolder, publicApplications } from '../../public.ts';
import { conflictWords } from '../conflicts/messages.ts';
import { overallKey } from '../decisions/decision.rules.ts';
import { grantedLabels } from '../decisions/grants.queries.ts';
import {
  decisionRefusals,
  decisionWords,
  writeDecisionRefusals,
  writeDecisionWords,
} from '../decisions/messages.ts';
import { presentText, readDecisions } from '../decisions/queries.ts';
import { juryWords } from '../jury/messages.ts';
import { selectionRefusals, selectionWords } from './messages.ts';

const community = 'Communauté, en France';
const staffRule = 'deux équivalents temps plein';
const president = 'Soizic Le Bihan';
const board = { 'college-0': 'Bureau', 'holder-0': 'startup', 'name-0': president, 'presides-0': 'yes' };

interface Round extends Record<'lille' | 'douai' | 'arras', Applicant> {
  readonly office: Visitor;
  readonly authority: Visitor;
}

async function round(world: World, call: object = {}): Promise<Round> {
  const office = await world.enter('mandate/programme-office');
  await publishLabelCall(office, 1, {}, { ...threeLabels, ...call });
  const lille = await applyFor(world, 'Lille', 'capitale', { ...board, fullTimeStaff: '1' });
  const douai = await applyFor(world, 'Douai', 'capitale', { fullTimeStaff: '3' });
  const arras = await applyFor(world, 'Arras', 'communaute');
  await sendToExperts(world, office, [lille, douai, arras]);
  return { office, authority: await world.enter('mandate/deciding-authority'), lille, douai, arras };
}

function advise({ office, lille, douai, arras }: Round): Promise<void> {
  return recordOpinions(office, [
    [lille, 'favourable_with_reservations', 'Une équipe trop petite.'],
    [douai, 'favourable', 'Un projet solide.'],
    [arras, 'unfavourable', 'Trop tôt.'],
  ]);
}

function showsStaff(page: SeenPage, declared: string, verdict: 'kept' | 'broken'): void {
  const row = page.shows(filled(w.askedIs, 'Capitale')).row(filled(w.rulesFor, 'Capitale'), staffRule);
  row.cell(w.result).is(callWords[verdict]);
  row.cell(callWords.declared).is(`${declared} ETP`);
}

onPeople(
  'the label asked for and the result of each rule reach the office, the experts and the ranking',
  async (world) => {
    const { office, lille, douai, arras } = await round(world);
    for (const path of [`/instruction/${lille.slug}`, `${session}/synthese`])
      (await office.get(path)).shows('Amiens (80021)');
    const expert = await enterExpert(world, 2);
    const reviewOf = async ({ id }: Applicant): Promise<string> =>
      `/expertise/${(await storedRow(world, 'label.assignment', { candidature_id: id, expert_id: expertId(2) }))['id']}`;
    for (const path of [
      `${lille.path}/depots/1`,
      `/instruction/${lille.slug}`,
      `/instruction/${lille.slug}/completude`,
    ])
      showsStaff(await office.get(path), '1', 'broken');
    showsStaff((await expert.get(await reviewOf(lille))).lacks(president), '1', 'broken');
    // Douai declared a figure, and no seat.
    showsStaff(await expert.get(await reviewOf(douai)), '3', 'kept');
    (await expert.get('/expertise')).shows(filled(w.askedIs, community), staffRule).lacks(president);

    assert.deepEqual(rowNames(await office.get('/instruction?label=capitale&tri=nom')), ['Douai', 'Lille']);
    const [broken, ...others] = await exported(office, await office.get('/instruction?regles=broken'));
    assert.partialDeepStrictEqual(broken, { Dossier: 'Lille', 'Label demandé': 'Capitale' });
    assert.deepEqual(others, []);
    assert.ok(broken?.['Règles non respectées']?.includes(staffRule));
    assert.deepEqual(Object.keys(broken ?? {}).slice(-8, -6), ['Identifiant du dossier', 'Label demandé']);

    for (const [one, score] of [
      [arras, '4'],
      [douai, '3'],
      [lille, '2'],
    ] as const) {
      const path = await reviewOf(one);
      (await expert.post(path, gridOf(await expert.get(path), [score]))).withStatus(200);
    }
    const ranking = await office.get(`${session}/resultats`);
    assert.deepEqual(rowNames(ranking), ['Douai', 'Lille', 'Arras'], 'grouped by label');
    assert.equal(ranking.root.querySelectorAll('summary [data-tone=error]').length, 1);
    assert.deepEqual(
      (await exported(office, ranking)).map((row) => [
        row['Dossier'],
        row['Rang'],
        row['Rang pour ce label'],
      ]),
      [
        ['Arras', '1', '1'],
        ['Douai', '2', '1'],
        ['Lille', '3', '2'],
      ],
    );
    assert.match(String(await office.download(`${session}/resultats.csv`)), /lille.*[,;]2[,;]capitale\r?$/m);

    if (!canReadPdf()) return;
    const text = pdfText(await expert.download(`${await reviewOf(lille)}/dossier.pdf`));
    assert.match(text, /Label demandé : Capitale.*temps plein.*non respectée 1 ETP au moins 2/i);
    assert.ok(!text.includes(president));
  },
);

onPeople('each draft of a selection starts from its opinion, and may grant another label', async (world) => {
  const played = await round(world);
  const { office, authority, lille, douai, arras } = played;
  await advise(played);
  assert.deepEqual(rowNames(await authority.get('/instruction?avis-comite=unfavourable')), ['Arras']);
  const form = (await office.get(`${stepPath('decision')}?selection=tout`)).form(writeDecisionWords.handOn);
  const [label, reason] = [`label-${lille.slug}`, `overall-${arras.slug}`];
  (await office.post(form.action, { ...form.fields, [label]: 'metropole' })).withStatus(422);
  const refused = await office.send(form, { [label]: 'communaute', [reason]: '' });
  refused.shows(selectionRefusals.OWN_REASON_REQUIRED);
  assert.deepEqual(await storedRows(world, 'label.decision'), []);
  await office.send(refused.form(writeDecisionWords.handOn), { [reason]: form.fields[reason] ?? '' });
  for (const [{ id }, outcome, key, weighs, text] of [
    [lille, 'labelled', 'communaute', 'for', 'Une équipe trop petite.'],
    [douai, 'labelled', 'capitale', 'for', 'Un projet solide.'],
    [arras, 'refused', 'communaute', 'against', 'Trop tôt.'],
  ] as const) {
    const [draft] = await readDecisions(world.ctx, [id]);
    assert.partialDeepStrictEqual(presentText(present(draft, id)), {
      outcome,
      label: { key },
      reasons: [{ weighs, text }],
    });
  }
  showsStaff(
    (await authority.get(`/decisions/${lille.slug}`)).shows(
      filled(w.rulesFor, community),
      filled(w.otherLabel, 'Capitale'),
    ),
    '1',
    'broken',
  );
  (await world.visitor().get(lille.path)).lacks(filled(w.grantedIs, community));

  const signing = await authority.get(`${stepPath('signature')}?selection=tout`);
  signing.shows(filled(w.otherLabel, 'Capitale'));
  (await authority.get(`/decisions/${douai.slug}`)).lacks(filled(w.otherLabel, 'Capitale'));
  (await authority.send(signing.form(selectionWords.confirm))).withStatus(200);
  for (const path of [lille.path, '/candidatures'])
    (await world.visitor().get(path)).shows(filled(w.grantedIs, community));
  (await world.visitor().get('/labels')).shows(`Lille (${community})`, 'Douai (Capitale)');
  (await world.visitor().get('/programme')).shows(`1 label « ${community} »`);
  (await world.visitor().get('/en/programme'))
    .shows(`1 “${threeLabels.variants[1].name.en}” label`)
    .lacks(community);
  await issueCredentials(world.ctx, 'http://localhost');
  (await world.visitor().get(holderPath(labelHolder(lille.slug)))).shows(filled(w.grantedIs, community));
  assert.deepEqual(rowNames(await office.get('/instruction?label-attribue=capitale')), ['Douai']);
  const mails = await outbox(world, { to: 'lille-lead@exemple.invalid' });
  assert.ok(mails.some(({ body }) => body.includes(community) && body.includes(w.askedIs.fr('Capitale'))));
  const api = await apiAs(world, 'programme-office');
  assert.partialDeepStrictEqual((await api.send('GET', `/applications/${lille.id}`)).body, {
    labelAsked: { key: 'capitale' },
    labelGranted: { key: 'communaute' },
  });
  if (!canReadPdf()) return;
  const act = await lille.lead.download(`${lille.path}/decisions/1/acte.pdf`);
  assert.match(pdfText(act), /« Communauté, en France » est accordé.*« Capitale », n’est pas accordé/);
});

onPeople(
  'a selection keeps the label that a colleague saved meanwhile, and names its application',
  async (world) => {
    const played = await round(world);
    const { office, lille, douai } = played;
    await advise(played);
    (await office.get(session)).shows(juryWords.advised, 'Lille').lacks(juryWords.noDossier);
    const form = (await office.get(`${stepPath('decision')}?selection=tout`)).form(writeDecisionWords.handOn);
    const colleague = await world.enter('mandate/programme-office');
    const own = (await colleague.get(`/decisions/${lille.slug}/projet`)).form(writeDecisionWords.save);
    (await colleague.send(own, { label: 'communaute' })).withStatus(200);

    const warned = await office.send(form, { [`overall-${douai.slug}`]: 'Un motif revu.' });
    warned.withStatus(409).shows('Lille, Label', formWords.theirsTaken);
    (await office.send(warned.form(writeDecisionWords.handOn))).withStatus(200);
    for (const [{ id }, expected] of [
      [lille, { label: { key: 'communaute' } }],
      [douai, { reasons: [{ text: 'Un motif revu.' }] }],
    ] as const) {
      const [draft] = await readDecisions(world.ctx, [id]);
      assert.partialDeepStrictEqual(presentText(present(draft, id)), expected);
    }
  },
);

onPeople('the receipt is from the office, and the conflict search says what it lacks', async (world) => {
  const office = await world.enter('mandate/programme-office');
  await publishLabelCall(office, 1, {}, threeLabels);
  const lille = await applyFor(world, 'Lille', 'capitale');
  assert.partialDeepStrictEqual(
    await storedRow(world, 'people.outbox_message', { recipient: 'lille-lead@exemple.invalid' }),
    { mandate_id: null, office_role: 'programme_office' },
  );
  await sendToExperts(world, office, [lille]);
  const profile = (await office.get(`/jury/experts/${expertId(2)}`)).form('Enregistrer le profil');
  (await office.send(profile, { territories: '' })).withStatus(200);
  const { name } = await storedRow(world, 'people.person', { id: expertId(2) });
  (await office.get(`${session}/conflits`))
    .shows(
      filled(conflictWords.unknownSiren, 'Lille'),
      filled(conflictWords.unknownExpertPlace, String(name)),
    )
    .lacks(filled(conflictWords.unknownPlace, 'Lille'));
});

/** The office sends the draft as its form proposes it, but for these fields, and the authority signs. */
async function decide(
  { office, authority }: Round,
  { slug }: Applicant,
  answers: Record<string, string>,
): Promise<SeenPage> {
  const form = (await office.get(`/decisions/${slug}/projet`)).form(writeDecisionWords.handOn);
  (await office.send(form, answers)).withStatus(200);
  return authority.post(`/decisions/${slug}/reponse`, { answer: 'approved', version: '1' });
}

onPeople(
  'a single draft starts from its opinion, and the maximum counts the label granted',
  async (world) => {
    const network = {
      ...threeLabels.variants[0],
      key: 'reseau',
      name: { fr: 'Réseau', en: 'Network' },
      isLabel: false,
    };
    const played = await round(world, { numerusClausus: 1, variants: [...threeLabels.variants, network] });
    const { office, authority, lille, douai, arras } = played;
    await advise(played);
    assert.partialDeepStrictEqual(
      (await office.get(`/decisions/${arras.slug}/projet`)).form(writeDecisionWords.handOn).fields,
      {
        outcome: 'refused',
        [`side-${overallKey}`]: 'against',
        [`reason-${overallKey}`]: 'Trop tôt.',
      },
    );
    // As a program written for release 0.8 sends it.
    await office.post(`/decisions/${douai.slug}/projet`, {
      seen: '0',
      act: 'hand-on',
      outcome: 'labelled',
      'side-C1': 'for',
      'reason-C1': 'Dense.',
    });
    await authority.send((await authority.get(`/decisions/${douai.slug}`)).form(decisionWords.decide));
    (await world.visitor().get(douai.path)).shows(filled(w.grantedIs, 'Capitale')).lacks('Un projet solide.');
    (await decide(played, lille, { label: 'reseau' })).withStatus(200);
    (await decide(played, arras, { outcome: 'labelled' })).shows(writeDecisionRefusals.LABEL_LIMIT);
    assert.deepEqual(
      (await grantedLabels(world.ctx)).map((one) => one.slug),
      [douai.slug],
    );
    assert.deepEqual(
      (await callWinners(world.ctx))[0]?.winners.map((one) => one.slug),
      [douai.slug],
    );
  },
);

onPeople('a renewal asks for the label held, and may grant another from its own day', async (world) => {
  const played = await round(world);
  const { id, slug, path } = played.lille;
  await advise(played);
  await decide(played, played.lille, { label: 'communaute' });
  await sqlOn(world, `update label.candidature set state = 'back_in_play' where id = $1`, [id]);
  world.at('2029-10-01T09:00:00Z');
  const lead = await world.enter('mandate/lille-lead');
  const request = await lead.post(`${path}/renouvellement`, { edition: 'label-2027' });
  await fileDraft(lead, `/candidatures/${request.path.split('/')[2]}`);
  const authority = await world.enter('mandate/deciding-authority');
  const form = (await authority.get(`/instruction/${slug}/label`)).form(actNames.renewed);
  assert.equal(form.fields['label'], 'communaute');
  (await authority.send(form, { label: 'capitale' })).shows(filled(w.grantedIs, 'Capitale'));
  const kindOn = async (day: string): Promise<string | undefined> =>
    (await labelsOn(world.ctx, day)).find((one) => one.slug === slug)?.kind;
  assert.deepEqual([await kindOn('2028-01-01'), await kindOn('2029-10-01')], [community, 'Capitale']);
});

onPeople(
  'the authority has a draft changed: to another label, or to a reason that is notified again',
  async (world) => {
    const played = await round(world);
    const { office, authority, lille, arras } = played;
    await advise(played);
    const pageOf = ({ slug }: Applicant): Promise<SeenPage> => authority.get(`/decisions/${slug}`);
    const write = async ({ slug }: Applicant, answers: Record<string, string> = {}): Promise<void> => {
      const form = (await office.get(`/decisions/${slug}/projet`)).form(writeDecisionWords.handOn);
      (await office.send(form, answers)).withStatus(200);
    };
    const sendBack = async (one: Applicant, comment: string): Promise<void> => {
      await authority.send((await pageOf(one)).form(decisionWords.sendBack), { comment });
      (await office.get(`/decisions/${one.slug}`)).shows(comment);
    };
    const announced = async (): Promise<string[]> =>
      (await publicApplications(world.ctx, '2027-06-01')).flatMap(
        (one) => one.application.labelGranted?.key ?? [],
      );
    await write(lille);
    (await pageOf(lille)).shows(w.howToChange);
    await sendBack(lille, 'Plutôt une communauté.');
    await write(lille, { label: 'communaute' });
    assert.deepEqual([await announced(), await callWinners(world.ctx)], [[], []]);
    (await lille.lead.get(lille.path)).lacks(community, 'Une équipe trop petite.');
    await authority.send((await pageOf(lille)).form(decisionWords.decide));
    assert.deepEqual(await announced(), ['communaute']);

    await write(arras);
    await authority.send((await pageOf(arras)).form(decisionWords.tell));
    await sendBack(arras, 'Le motif est ailleurs.');
    await write(arras, { [`reason-${overallKey}`]: 'Les comptes sont inexacts.' });
    await authority.send(
      (await pageOf(arras)).shows(decisionRefusals.GROUND_NOT_TOLD).form(decisionWords.tell),
    );
    (await pageOf(arras)).lacks(decisionRefusals.GROUND_NOT_TOLD);
  },
);

onPeople('the office’s zip marks a dossier that cannot be rendered, and holds the others', async (world) => {
  const office = await world.enter('mandate/programme-office');
  await publishLabelCall(office, 1, {}, threeLabels);
  const arras = await applyFor(world, 'Arras', 'capitale');
  const douai = await applyFor(world, 'Douai', 'capitale');
  const describe = mock.method(filedDossier, 'describe').mock;
  describe.mockImplementationOnce(() => Promise.reject(new Error('cannot be rendered')));
  const zip = await office.download('/instruction.zip?tri=nom').finally(() => describe.restore());
  assert.deepEqual(
    Object.keys(unzipSync(zip)).map((path) => path.split('/')[1]),
    [`${arras.slug}-v1.pdf.MISSING`, `${douai.slug}-v1.pdf`],
  );
});
