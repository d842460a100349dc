import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { exampleId } from '#kit/base/ids.ts';
import {
  addConflict,
  adviceOf,
  constitute,
  openCommittee,
  openSession,
  plan,
  sittingPath,
} from '../../../../test/harness/committee-steps.ts';
import { handOn } from '../../../../test/harness/decision-steps.ts';
import { reading } from '../../../../test/harness/leak-reading.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { story, type World } from '../../../../test/harness/world.ts';

const reasons = Object.fromEntries(
  ['C1', 'C2', 'C3', 'C4', 'C5'].map((key) => [`Motifs, ${key}`, `Vu, ${key}.`]),
);
const whole = {
  Avis: 'favourable',
  'Synthèse des débats': 'Un projet porté par ses entrepreneurs.',
  ...reasons,
};

async function onSitting(world: World, president = 4): Promise<Visitor> {
  const office = await world.enter('mandate/programme-office');
  assert.equal((await constitute(office, president)).status, 200);
  const put = await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan);
  assert.equal(put.status, 200, put.text.slice(0, 2000));
  return office;
}

/** What the public journal tells of the committee's sittings: that something was done, never what. Answers the events. */
async function journalled(world: World): Promise<string[]> {
  const { rows } = await sql<{ event: string; data: object }>`
    select event, data - 'seals' as data from journal.entry where subject like 'council/sitting/%' and at > '2026-12-01'`.execute(
    world.parts.database,
  );
  for (const row of rows) assert.deepEqual(Object.keys(row.data), ['veil'], row.event);
  // Who votes on an item, and who does not, would tell who is kept out of it.
  const shown = await world.visitor().get('/journal?sujet=council/sitting');
  const lines = shown.root.querySelectorAll('tbody tr').slice(0, rows.length);
  assert.equal(lines.length, rows.length);
  for (const line of lines) assert.match(line.text, /Auteur non publié/);
  return rows.map((row) => row.event);
}

const titles = (page: SeenPage) =>
  page.root.querySelectorAll('.agenda-title').map((one) => /Candidature de (\w+)/.exec(one.text)?.[1]);

story('five dossiers with two members in conflict, from the order to a final advice', async (world) => {
  await openSession(world);
  const office = await onSitting(world);
  const ordered = await office.get(sittingPath);
  assert.match(ordered.text, /2 sorties ou retours de membres, contre 5 avec l’ordre alphabétique/);
  assert.match(
    ordered.text,
    /Déports : Expert 2 \(fictif\), Expert 3 \(fictif\)\. Sortie avant ce dossier : Expert 3/,
  );
  assert.match(ordered.text, /Membres pouvant siéger : 5 \(quorum : 4\)/);
  assert.deepEqual(titles(ordered), ['Brest', 'Dijon', 'Evry', 'Angers', 'Caen']);

  const hall = await openCommittee(world, 4);
  await hall.press('Ouvrir le point 1');
  await hall.press('Mettre aux voix le point 1');
  for (const [expert, choice] of [
    [1, 'for'],
    [2, 'for'],
    [3, 'against'],
  ] as const) {
    const member = await hall.member(expert);
    const form = (await member.get(`${hall.base}/ma-place`)).form('Voter');
    assert.equal((await member.post(form.action, { ...form.fields, choice })).status, 200);
  }
  await hall.press('Clore le scrutin du point 1');
  await hall.press('Proclamer le résultat du point 1');
  const acts = await journalled(world);
  assert.ok(acts.includes('ballot.cast') && acts.includes('vote.proclaimed'));
  // Nobody asks for a vote on Angers: Expert 2 is out of the room, the quorum is counted without them.
  const angers = await hall.press('Ouvrir le point 4');
  assert.match(angers.text, /quorum de 4 atteint \(6 présents\)/);
  await hall.press('Prendre acte du point 4');

  const keeper = await world.enter('mandate/programme-office');
  const draft = await keeper.submit(await keeper.get(adviceOf('brest')), 'Enregistrer le projet', {
    'Synthèse des débats': 'À compléter.',
  });
  assert.match(draft.text, /voté adopté à la majorité, par deux voix pour et une voix contre/);
  const member = await (await hall.member(2)).get(adviceOf('brest'));
  assert.match(member.text, /À compléter\./, 'a member who takes part follows what is written');
  assert.ok(!member.body.includes('<textarea'), 'and does not write it');
  const authority = await world.enter('mandate/deciding-authority');
  assert.doesNotMatch((await authority.get(adviceOf('brest'))).text, /À compléter/);

  const given = await keeper.submit(draft, 'Rendre l’avis définitif', whole);
  assert.equal(given.status, 200, given.text.slice(0, 3000));
  assert.match(
    given.text,
    /Définitif.*Favorable.*Un projet porté par ses entrepreneurs\..*Vu, C1\..*pour : 2, contre : 1/,
  );
  assert.match((await authority.get(adviceOf('brest'))).text, /Un projet porté par ses entrepreneurs/);
  const consensus = await keeper.submit(await keeper.get(adviceOf('angers')), 'Rendre l’avis définitif', {
    ...whole,
    Avis: 'back_to_co_construction',
  });
  assert.match(
    consensus.text,
    /Dossier à retravailler.*Par consensus, sans vote.*6 présents hors déports \(minimum requis : 4\)/,
  );
  const team = await world.enter('mandate/territory-lead');
  assert.equal((await team.get(adviceOf('brest'))).status, 404, 'not before the decision');
  await handOn(world, 'labelled', { recommendations: 'Ouvrir le totem' }, '/decisions/brest');
  await authority.submit(await authority.get('/decisions/brest'), 'Signer la décision');
  const told = await team.get('/candidatures/brest/decision');
  assert.match(told.text, /L’avis du comité d’experts/);
  assert.match((await team.get(adviceOf('brest'))).text, /Favorable.*Un projet porté par ses entrepreneurs/);
  assert.equal((await team.get(adviceOf('angers'))).status, 404, 'nor another one');
  const list = (await keeper.get(sittingPath)).text;
  assert.match(list, /Candidature de Brest \(fictive\) labellisée voté Lire l’avis/);

  const file = await keeper.raw(`${adviceOf('brest')}/avis.pdf`);
  assert.equal(file.headers.get('content-type'), 'application/pdf');
  assert.match(Buffer.from(await file.arrayBuffer()).toString('latin1'), /^%PDF-/);
  for (const rank of [2, 3, 5]) await hall.press(`Reporter le point ${rank}`);
  await hall.press('Lever la séance');
  const closed = await keeper.get(sittingPath);
  const minutes = await keeper.get(
    closed.root.querySelector('a[href$="/proces-verbal"]')?.getAttribute('href') ?? '',
  );
  assert.equal(minutes.path, '/conseil/seances/seance-1/proces-verbal');
  assert.match(minutes.text, /Siège 2|Expert 2/);
  const { rows } = await sql<{ content: unknown }>`select content from label.advice`.execute(
    world.parts.database,
  );
  assert.equal(rows.length, 2);
  assert.doesNotMatch(JSON.stringify(rows), /Expert \d/, 'it is handed to the applicant: no expert is named');
});

story(
  'behind closed doors: who is kept out, the applicant and the public learn a day and nothing else',
  async (world) => {
    await openSession(world);
    await onSitting(world);
    const hall = await openCommittee(world, 4);
    await hall.press('Ouvrir le point 4');
    await hall.press('Prendre acte du point 4');
    const keeper = await world.enter('mandate/programme-office');
    await keeper.submit(await keeper.get(adviceOf('angers')), 'Enregistrer le projet', whole);

    const kept = await hall.member(2);
    const seen = await kept.get(hall.base);
    assert.match(
      seen.text,
      /4 Candidature de Angers \(fictive\) À l’ordre du jour/,
      'as if nothing had happened',
    );
    assert.doesNotMatch(seen.text, /prend acte/);
    assert.match((await (await hall.member(1)).get(hall.base)).text, /prend acte de « Candidature de Angers/);
    const applicant = await world.enter('mandate/territory-lead');
    const nothing = await kept.get('/jury/printemps-2027/avis/nulle-part');
    for (const reader of [kept, applicant, await world.enter('mandate/expert-2')])
      for (const path of [adviceOf('angers'), `${adviceOf('angers')}/avis.pdf`]) {
        const answer = await reader.get(path);
        assert.equal(answer.status, 404, path);
        assert.doesNotMatch(answer.text, /Angers/);
      }
    assert.equal(
      (await kept.get(adviceOf('angers'))).withStatus(404).text,
      nothing.withStatus(404).text,
      'the same page as what does not exist',
    );
    assert.equal((await kept.get('/conseil/deliberations/seance-1-point-4')).status, 404);
    assert.equal((await (await hall.member(1)).get('/conseil/deliberations/seance-1-point-4')).status, 200);
    // What somebody else established is not theirs to take back.
    const own = await kept.post(`${hall.base}/ma-place/interet`, {
      rank: '5',
      kind: 'withdrawn',
      once: 'take-it-back',
    });
    assert.match(own.text, /pas déclaré cet intérêt vous-même/);

    const candidature = (await applicant.get('/candidatures/angers')).text;
    assert.match(candidature, /Passage devant le comité d’experts le 10 décembre 2026/);
    assert.doesNotMatch(candidature, /prend acte/);
    for (const reader of [world.visitor(), applicant]) {
      for (const desk of [
        '',
        '/ecran',
        '.ics',
        '/rejeu',
        '.votes.json',
        '.popolo.json',
        '/ordre-du-jour.json',
      ])
        assert.equal((await reader.get(`${hall.base}${desk}`)).status, 404, desk);
      for (const path of [
        '/conseil',
        '/conseil/seances',
        '/conseil/seances.ics',
        '/conseil/seances.atom',
        '/conseil/convocations',
        '/conseil/deliberations',
        '/conseil/deliberations.json',
        '/conseil/formats.json',
        '/conseil/membres?assemblee=comite-experts',
        '/conseil/regles',
      ])
        assert.doesNotMatch(
          (await reader.get(path)).withStatus(200, 404).body,
          /seance-1|Angers|printemps|Comité d’exp/,
          path,
        );
    }
    const told = await journalled(world);
    assert.ok(told.includes('item.noted'));
  },
);

/** Where a member could look for what became of a dossier that an interest keeps them out of. */
const looked = [
  ...['', '/ecran', '/ordre-du-jour.json'].map((end) => `/conseil/seances/seance-1${end}`),
  ...['/conseil', '/conseil/seances', '/conseil/deliberations', '/conseil/deliberations/seance-1-point-4'],
  ...[`/sujets/label/candidature/${exampleId('candidature/angers')}`, '/candidatures/angers', '/expertise'],
  ...[adviceOf('angers'), `${adviceOf('angers')}/avis.pdf`],
];

story(
  'a member kept out of a dossier reads it on the agenda, and the same afterwards, at the same cost as nothing',
  async (world) => {
    await openSession(world);
    await onSitting(world);
    const hall = await openCommittee(world, 4);
    const read = await reading(world, ['expert-2']);
    // A page that updates itself bears the number of acts of the sitting (decision 0029).
    const look = async (path: string) =>
      (await read.ask('expert-2', path)).said.replace(/data-live-version="\d+"/, '');
    const before = new Map<string, string>();
    for (const path of looked) before.set(path, await look(path));
    assert.match(before.get(hall.base) ?? '', /Candidature de Angers/, 'who must leave the room knows when');
    await hall.press('Ouvrir le point 4');
    await hall.press('Prendre acte du point 4');
    const keeper = await world.enter('mandate/programme-office');
    await keeper.submit(await keeper.get(adviceOf('angers')), 'Enregistrer le projet', whole);
    for (const path of looked) assert.ok((await look(path)) === before.get(path), path);
    for (const [hidden, none] of [
      [adviceOf('angers'), '/jury/printemps-2027/avis/nulle-part'],
      [adviceOf('angers'), '/jury/jamais-tenue/avis/angers'],
      [`${adviceOf('angers')}/avis.pdf`, '/jury/printemps-2027/avis/nulle-part/avis.pdf'],
      ['/conseil/deliberations/seance-1-point-4', '/conseil/deliberations/nulle-part'],
    ] as const) {
      const [kept, nothing] = [await read.ask('expert-2', hidden), await read.ask('expert-2', none)];
      assert.match(kept.said, /^404/);
      assert.equal(kept.statements, nothing.statements, `${hidden} beside ${none}`);
    }
    assert.match(
      (await read.ask('expert-2', adviceOf('brest'))).said,
      /^200/,
      'the others are theirs to follow',
    );
  },
);

story('an advice is refused with every reason, and never changes once given', async (world) => {
  await openSession(world);
  const office = await onSitting(world);
  const early = await office.submit(await office.get(adviceOf('brest')), 'Rendre l’avis définitif');
  assert.equal(early.status, 422);
  assert.match(
    early.text,
    /Choisissez l’avis du comité.*Saisissez la synthèse.*Saisissez les motifs pour ce critère/,
  );
  assert.match(early.text, /Le comité n’a pas encore délibéré sur ce dossier/);
  const hall = await openCommittee(world, 4);
  await hall.press('Ouvrir le point 1');
  await hall.press('Prendre acte du point 1');
  const keeper = await world.enter('mandate/programme-office');
  const page = await keeper.get(adviceOf('brest'));
  const unsettled = await keeper.submit(page, 'Rendre l’avis définitif', {
    ...whole,
    'Motifs, C2': '',
    'Note retenue': '130',
  });
  assert.match(unsettled.text, /Saisissez un nombre entier de 0 à 100/);
  const noReason = await keeper.submit(unsettled, 'Rendre l’avis définitif', { 'Note retenue': '' });
  assert.match(noReason.text, /Saisissez les motifs pour ce critère/);
  assert.match(
    noReason.body,
    />Un projet porté par ses entrepreneurs\.<\/textarea>/,
    'nothing typed is lost',
  );
  const theirs = await keeper.get(adviceOf('brest'));
  const colleague = await keeper.submit(theirs, 'Enregistrer le projet', {
    'Synthèse des débats': 'La leur.',
    'Note retenue': '61',
  });
  assert.equal(colleague.status, 200);
  const form = noReason.form('Rendre l’avis définitif');
  const clash = await keeper.post(form.action, { ...form.fields, 'reason-C2': 'Vu.', version: '0' });
  assert.equal(clash.status, 409);
  assert.match(clash.text, /L’autre personne a enregistré « La leur\. »/);
  assert.equal(clash.form('Rendre l’avis définitif').fields['score-C1'], '61');

  const given = await keeper.submit(clash, 'Rendre l’avis définitif');
  assert.match(given.text, /Définitif/);
  const again = await keeper.post(form.action, {
    ...form.fields,
    'reason-C2': 'Autre.',
    version: '2',
    once: 'again-',
  });
  assert.equal(again.status, 422);
  assert.match(again.text, /Cet avis est définitif et ne peut plus être modifié.*Vu\./);
  const decision = await keeper.get('/decisions/brest');
  assert.match(decision.text, /Favorable Un projet porté par ses entrepreneurs\..*C2, .* Vu\./);
  const draft = (await keeper.get('/decisions/brest/projet')).form('Enregistrer').fields;
  assert.deepEqual(
    [draft['side-C2'], draft['reason-C2']],
    ['for', 'Vu.'],
    'a first draft starts from the advice',
  );
  const other = await world.enter('mandate/territory-lead');
  assert.notEqual((await other.post(adviceOf('dijon'), { act: 'save', synthesis: 'x' })).status, 200);
  for (const statement of [
    "update label.advice set sha256 = repeat('0', 64)",
    'delete from label.advice',
    `insert into label.advice_version select session_candidature_id, 9, outcome, 'x', points, at, person_id, mandate_id
     from label.advice_version limit 1`,
  ]) {
    await sql.raw('savepoint attempt').execute(world.parts.database);
    await assert.rejects(
      sql.raw(statement).execute(world.parts.database),
      /ROWS_ARE_ONLY_ADDED|ADVICE_FINAL/,
    );
    await sql.raw('rollback to savepoint attempt').execute(world.parts.database);
  }
});

story(
  'without its quorum after recusals, a dossier is postponed with that reason and heard later',
  async (world) => {
    await openSession(world);
    await onSitting(world);
    // Five are there, two of whom are kept out of Caen.
    const hall = await openCommittee(world, 4, [6, 7]);
    const desk = await hall.chair.get(`${hall.base}/bureau`);
    const short = await hall.chair.submit(desk, 'Constater le défaut de quorum au point 5');
    assert.match(short.text, /Quorum de 4 non atteint \(3 présents\)/);
    await hall.press('Reporter le point 5');
    const keeper = await world.enter('mandate/programme-office');
    const refused = await keeper.submit(await keeper.get(adviceOf('caen')), 'Rendre l’avis définitif', whole);
    assert.match(refused.text, /reporté, quorum non atteint \(3 membres, minimum requis : 4\)/);
    assert.match(
      refused.text,
      /Le quorum n’était pas atteint\. Ce dossier est reporté et aucun avis ne peut être rendu/,
    );
    const next = await keeper.submit(await keeper.get(sittingPath), 'Inscrire à la séance', {
      ...plan,
      'Jour de la séance': '2027-01-14',
    });
    assert.equal(next.status, 200, next.text.slice(0, 2000));
    assert.deepEqual(titles(next), ['Caen'], 'only what the first sitting put off');
    assert.match(
      (await world.visitor().get('/candidatures/caen')).text,
      /Passage devant le comité d’experts le 14 janvier 2027/,
    );
  },
);

story(
  'the order is refused with its reasons; positions are imposed; a late conflict reaches the sitting',
  async (world) => {
    await openSession(world, { 2: ['angers'], 3: ['angers'], 4: ['angers'], 5: ['angers'] });
    const office = await world.enter('mandate/programme-office');
    const lost = await office.submit(await office.get(sittingPath), 'Constituer le comité');
    assert.match(
      lost.text,
      /Choisissez l’expert qui préside.*Saisissez le titre du règlement.*Citez les articles/,
    );
    await constitute(office, 2);
    const refused = await office.submit(await office.get(sittingPath), 'Inscrire à la séance', {
      ...plan,
      'Jour de la séance': '2026-11-02',
    });
    assert.equal(refused.status, 422);
    assert.match(
      refused.text,
      /le quorum ne peut pas être atteint.*un autre expert doit présider.*Cette date est passée/,
    );
    await sql`insert into label.conflict_end (conflict_id, reason, at)
    select id, 'Levé.', now() from label.conflict`.execute(world.parts.database);
    await sql`insert into people.organisation (id, slug, name, kind)
      values (gen_random_uuid(), 'autre-comite', 'Autre comité', 'jury')`.execute(world.parts.database);
    assert.match((await office.get(sittingPath)).text, /Choisir un autre comité : Comité d’experts/);
    const pinned = await office.get(`${sittingPath}?comite=comite-experts&pin-evry=1&pin-brest=9`);
    assert.equal(titles(pinned)[0], 'Evry');
    const wrong = await office.submit(pinned, 'Inscrire à la séance', plan);
    assert.match(wrong.text, /Cette position n’existe pas ou est déjà attribuée à un autre dossier/);
    const form = wrong.form('Inscrire à la séance');
    const put = await office.post(form.action, { ...form.fields, 'pin-brest': '' });
    assert.equal(put.status, 200, put.text.slice(0, 1500));

    await addConflict(world, 6, 'evry');
    await addConflict(world, 2, 'dijon');
    const late = await office.get(sittingPath);
    assert.match(
      late.text,
      /2 conflits d’intérêts connus ne sont pas encore enregistrés.*Expert 6 \(fictif\), pour « Candidature de Evry/,
    );
    assert.match(late.text, /La personne qui préside doit se déporter sur « Candidature de Dijon/);
    const noted = await office.submit(late, 'Enregistrer ces déports');
    assert.doesNotMatch(noted.text, /pas encore enregistrés/);
    const chaired = await office.submit(noted, 'Mettre à jour le comité', {
      Présidence: exampleId('person/expert-5'),
    });
    assert.doesNotMatch(chaired.text, /La personne qui préside doit se déporter/);
    const hall = await openCommittee(world, 5);
    assert.match(
      (await hall.press('Ouvrir le point 1')).text,
      /Candidature de Evry.*quorum de 4 atteint \(6 présents\)/,
    );
    const expert = await world.enter('mandate/expert');
    assert.equal((await expert.get(sittingPath)).status, 403, 'the page of the office is the office’s');
  },
);

story('a session that invited nobody says so, and never that experts accepted', async (world) => {
  const office = await world.enter('mandate/programme-office');
  const { text } = await office.get('/jury/repetition/seance');
  assert.match(text, /aucun expert n’a été invité à cette session/);
  assert.doesNotMatch(text, /accepté/);
});

story('the office cannot proclaim the committee’s vote without its chair', async (world) => {
  await openSession(world);
  await onSitting(world);
  const hall = await openCommittee(world, 4);
  const office = hall.secretary;
  const post = async (step: string, fields = {}) =>
    (await office.post(`${hall.base}/points/1/${step}`, fields)).status;
  assert.equal(await post('vote', { mode: 'ordinary', proclaim: 'yes' }), 422);
  assert.equal(await post('ouverture'), 200);
  assert.equal(await post('vote', { mode: 'public' }), 422);
  assert.equal(await post('scrutin', { mode: 'ordinary' }), 200);
  assert.equal(await post('compte', { against: '0', abstain: '0', notTakingPart: '0', close: 'yes' }), 200);
  assert.equal(await post('proclamation'), 422);
  assert.match((await office.get(`${hall.base}/secretariat`)).text, /seul le président de séance peut/);
  assert.match((await hall.press('Proclamer le résultat du point 1')).text, /Adopté/);
});

story('the committee’s secretariat records a consensus, as released programs do', async (world) => {
  await openSession(world);
  await onSitting(world);
  const { secretary, base } = await openCommittee(world, 4);
  assert.equal((await secretary.post(`${base}/points/1/ouverture`, {})).status, 200);
  assert.equal((await secretary.post(`${base}/points/1/prise-acte`, {})).status, 200);
});
