import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { formWords } from '#kit/forms/messages.ts';
import { assertAbsent, assertNoJuryLeak } from '../../../../test/harness/jury-leaks.ts';
import { addJury, dossierSlug, expertMandate, gridOf, jurySlug } from '../../../../test/harness/jury-rows.ts';
import { inviteLetter, signLetter } from '../../../../test/harness/letter-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { attachFile } from '../../../../test/harness/piece-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { uploadLetter } from '../../../../test/harness/support-steps.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { letterWords } from '../../candidature/letters/messages.ts';
import { reviewRefusals } from './review.messages.ts';

const one = async (world: World) => {
  const jury = await addJury(world, [[1, 1]]);
  return {
    address: `/expertise/${jury.assignment(1, 1)}`,
    expert: await world.enter(expertMandate(1)),
  };
};
const rowsOf = async (...asked: Parameters<typeof sqlOn>) =>
  (await sqlOn(...asked)) as Record<string, unknown>[];

story('an expert reads the deposited version beside the grid, with what is looked at', async (world) => {
  const { expert, address } = await one(world);
  const { text, status, headers } = await expert.get(address);
  assert.equal(status, 200);
  assert.match(text, /Vous lisez la version 1, déposée le 23 novembre 2026/);
  assert.match(text, /0 critère complet sur 5/);
  assert.match(text, /Points à évaluer/);
  assert.match(text, /40 000|Laissé vide/);
  assert.equal(headers.get('cache-control'), 'private, no-store');
});

story(
  'everything missing is told at once, and nothing typed is lost; then the opinion is final',
  async (world) => {
    const { expert, address } = await one(world);
    const page = await expert.get(address);
    const half = { 'score-C1': '3.5', 'score-C2': 'none', 'reason-C3': 'À moitié écrit' };
    const refused = await expert.post(address, { ...page.form('Rendre l’avis').fields, ...half });
    assert.equal(refused.status, 422);
    assert.deepEqual(refused.refusals(reviewRefusals), {
      _form: 'SAVED_ONLY',
      ...Object.fromEntries(['C3', 'C4', 'C5'].map((key) => [`score-${key}`, 'SCORE_MISSING'])),
      ...Object.fromEntries(['C1', 'C2', 'C4', 'C5'].map((key) => [`reason-${key}`, 'REASON_MISSING'])),
    });
    const kept = (await expert.get(address)).form('Enregistrer').fields;
    assert.deepEqual(
      [kept['score-C1'], kept['score-C2'], kept['reason-C3']],
      ['3.5', 'none', 'À moitié écrit'],
    );

    const given = await expert.post(
      address,
      gridOf(await expert.get(address), ['4', 'none', '0', '5', '2.5']),
    );
    assert.equal(given.status, 200);
    assert.match(given.text, /Avis rendu/);
    assert.match(given.text, /4 sur 5/);
    assert.match(given.text, /ne se prononce pas/);
    assert.throws(() => given.form('Enregistrer'), /no form/);
    const rows = await rowsOf(world, 'select criterion, stance, score from label.review order by criterion');
    assert.deepEqual(
      rows.map((row) => [row['criterion'], row['stance'], row['score']]),
      [
        ['C1', 'score', 80],
        ['C2', 'none', null],
        ['C3', 'score', 0],
        ['C4', 'score', 100],
        ['C5', 'score', 50],
      ],
    );
  },
);

story('a score off the scale is refused at its field, and nothing is saved of it', async (world) => {
  const { expert, address } = await one(world);
  const grid = gridOf(await expert.get(address), ['4']);
  const refused = await expert.post(address, { ...grid, 'score-C2': '7', act: 'save' });
  assert.equal(refused.status, 422);
  assert.deepEqual(refused.refusals(reviewRefusals), { 'score-C2': 'OUT_OF_SCALE' });
  assert.equal(refused.form('Enregistrer').fields['reason-C1'], 'Vu au dossier, C1');
  assert.deepEqual(await rowsOf(world, 'select 1 from label.review'), []);
});

story(
  'two windows of one expert: the second is refused with the other text, the rest is saved',
  async (world) => {
    const { expert, address } = await one(world);
    const second = (await expert.get(address)).form('Enregistrer').fields;
    (await expert.post(address, { ...second, 'score-C1': '2', 'reason-C1': 'Première fenêtre' })).withStatus(
      200,
    );
    const mine = { 'score-C1': '4', 'reason-C1': 'Seconde fenêtre', 'reason-C2': 'Autre ligne' };
    const refused = await expert.post(address, { ...second, ...mine });
    assert.equal(refused.status, 422);
    assert.match(refused.text, /la version que vous avez enregistrée dans une autre fenêtre/);
    assert.match(refused.text, /Première fenêtre/);
    const fields = refused.form('Enregistrer').fields;
    assert.deepEqual(
      [fields['reason-C1'], fields['score-C1'], fields['version-C1'], fields['reason-C2']],
      ['Seconde fenêtre', '4', '1', 'Autre ligne'],
    );
    const other = await expert.post(address, { ...fields, take: 'C1' });
    assert.equal(other.form('Enregistrer').fields['reason-C1'], 'Première fenêtre');
    const replaced = await expert.post(address, fields);
    assert.equal(replaced.form('Enregistrer').fields['reason-C1'], 'Seconde fenêtre');
    const revisions = await rowsOf(
      world,
      "select reason from label.review_revision where criterion = 'C1' order by version",
    );
    assert.deepEqual(
      revisions.map((row) => row['reason']),
      ['Première fenêtre', 'Seconde fenêtre'],
    );
  },
);

story('after it is given a second window saves nothing, and shows what it had to say', async (world) => {
  const { expert, address } = await one(world);
  const open = await expert.get(address);
  await expert.post(address, gridOf(open, ['4']));
  const late = await expert.post(address, { ...gridOf(open, ['1'], 'Remords'), act: 'save' });
  assert.equal(late.status, 422);
  assert.match(late.text, /Cet avis est déjà rendu/);
  late.shows(formWords.formGone);
  assert.match(late.text, /Remords, C1/);
  assert.ok(!(await expert.get(address)).text.includes('Remords'));
});

story(
  'no expert, team or authority reads what is not theirs, and a withdrawn expert reads nothing',
  async (world) => {
    const jury = await addJury(world, [
      [1, 1],
      [1, 2],
      [2, 2],
      [3, 1],
      [4, 1],
      [5, 1],
    ]);
    const addressOf = (dossier: number, expert: number): string =>
      `/expertise/${jury.assignment(dossier, expert)}`;
    const nowhere = `/expertise/${exampleId('nowhere')}`;
    const [colleague, reviewer] = [await world.enter(expertMandate(1)), await world.enter(expertMandate(2))];
    const late = gridOf(await colleague.get(addressOf(3, 1)), ['4']);
    await reviewer.post(addressOf(1, 2), gridOf(await reviewer.get(addressOf(1, 2)), ['1'], 'Avis caché'));
    await rowsOf(world, "update label.assignment set ended_at = now(), ended_why = 'removed' where id = $1", [
      jury.assignment(3, 1),
    ]);
    await rowsOf(
      world,
      `insert into label.conflict (id, expert_id, candidature_id, origin, ground, reason, at)
     select id, expert_id, candidature_id, 'imposed', 'other', 'Motif caché', now() from label.assignment where id = $1`,
      [jury.assignment(4, 1)],
    );
    await rowsOf(
      world,
      "update label.session_candidature set ended_at = now(), ended_why = 'removed' where candidature_id = $1",
      [exampleId('candidature/dossier-5')],
    );
    const withdrawn = [3, 4, 5].map((dossier) => addressOf(dossier, 1));
    for (const address of withdrawn) assert.equal((await colleague.post(address, late)).status, 404);
    assert.deepEqual(await rowsOf(world, 'select distinct assignment_id from label.review'), [
      { assignment_id: jury.assignment(1, 2) },
    ]);

    const team = await world.enter('mandate/territory-lead');
    const others = [
      team,
      await world.enter('mandate/territory-editor'),
      await world.enter('mandate/deciding-authority'),
    ];
    for (const other of [...others, await world.enter('mandate/programme-office')])
      await assertAbsent(other, addressOf(1, 2), nowhere);
    const emailOf = async (who: string): Promise<string> =>
      String((await storedRow(world, 'people.person', { id: exampleId(`person/${who}`) }))['email']);
    await assertNoJuryLeak(world, {
      // The journal has an entry for anybody's profile or sign-in, under their id.
      reviewer: new RegExp(
        `Expert 2 \\(fictif|expert-2@|Avis caché|Motif caché|(?<!(expert|person)(/|%2F))${exampleId('person/expert-2')}`,
      ),
      colleague: {
        ...{ visitor: colleague, email: await emailOf('expert'), pages: ['/expertise', addressOf(1, 1)] },
        barred: [addressOf(1, 2), addressOf(2, 2), ...withdrawn].map((path) => [path, nowhere]),
        hidden: /Dossier [2-5]/,
      },
      paths: [`/jury/${jurySlug}`, '/jury/nulle-part'],
      managerPages: ['/resultats', '/hypotheses', '/resultats.csv', '/resultats.xlsx', '/resultats.json'],
      outsiders: [...others, colleague],
      applicant: {
        ...{ visitor: team, email: await emailOf('territory-lead') },
        pages: [`/candidatures/${dossierSlug(1)}`, `/candidatures/${dossierSlug(1)}/dossier`],
      },
    });
    const fromRanking = (session: string): string =>
      `/instruction/selection/etapes/seance-${session}/signature?selection=tout`;
    for (const other of [...others, colleague])
      await assertAbsent(other, fromRanking(jurySlug), fromRanking('nulle-part'));
  },
);

story('files and letters of the deposited version open for the expert, and no others do', async (world) => {
  const { team, link } = await inviteLetter(world);
  await signLetter(world.visitor(), link);
  const pieces = '/candidatures/digital-grenoble-repetition/dossier/pieces';
  await attachFile(team, pieces, 'deliberation', new File([sampleFiles.pdf], 'deposee.pdf'));
  const { expert, address } = await one(world);
  await attachFile(team, pieces, 'deliberation', new File([sampleFiles.pdf], 'apres.pdf'));
  const page = await expert.get(`/en${address}`);
  const links = page.root.querySelectorAll(`a[href^="/en${address}/"]`);
  assert.deepEqual(
    links.map((one) => one.text),
    [
      'Application (PDF)',
      'deposee.pdf',
      'Structure 1 (fictive)',
      'PDF',
      'Complete PDF, with the signed papers',
      'DOCX',
      'ZIP with attachments',
    ],
  );
  const [piece = '', letter = ''] = links.slice(1, 3).map((one) => one.getAttribute('href') ?? '');
  assert.equal((await expert.raw(piece)).headers.get('content-type'), 'application/pdf');
  assert.match((await expert.get(letter)).text, /Nous soutenons cette candidature/);
  const [after] = await rowsOf(world, "select id from evidence.piece where filename = 'apres.pdf'");
  assert.equal((await expert.get(`${address}/pieces/${after?.['id']}`)).status, 404);
  assert.equal((await expert.get(`${address}/lettres/${after?.['id']}`)).status, 404);
  assert.equal((await team.get(piece)).status, 404);
});

story('the expert gets the PDF of a filed letter, and not of a withdrawn one', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const dossier = '/candidatures/digital-grenoble-repetition';
  await team.send((await uploadLetter(team, dossier, 'Retirée')).form(letterWords.revokeNow));
  await uploadLetter(team, dossier, 'Déposée');
  const { expert, address } = await one(world);
  const letters = await rowsOf(
    world,
    'select id from label.letter where file_sha256 is not null order by structure_name',
  );
  const statuses: number[] = [];
  for (const { id } of letters)
    statuses.push((await expert.get(`${address}/lettres/${id}/lettre.pdf`)).status);
  assert.deepEqual(statuses, [200, 404]);
});
