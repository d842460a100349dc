import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { rankingWords } from '#jury/ranking/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { readOnly } from '#kit/db/database.ts';
import { correct, linkWith } from '../../../../test/harness/corrections.ts';
import { decided, moveTo } from '../../../../test/harness/decision-steps.ts';
import {
  addJury,
  dossierSlug,
  expertMandate,
  give,
  gridOf,
  jurySlug,
} from '../../../../test/harness/jury-rows.ts';
import { exported } from '../../../../test/harness/list-steps.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { juryResultsWords } from './results.messages.ts';
import { reasonsFor } from './results.queries.ts';

const results = `/jury/${jurySlug}/resultats`;
/** Two dossiers read by the same two experts, a third by the first only. */
const pairs = [
  [1, 1],
  [1, 2],
  [2, 1],
  [2, 2],
  [3, 1],
] as const;
const office = (world: World) => world.enter('mandate/programme-office');

story(
  'the office sees who has given what, then raw scores beside calibrated ones with intervals',
  async (world) => {
    const jury = await addJury(world, pairs);
    const mission = await office(world);
    const empty = await mission.get(results);
    assert.match(empty.text, /0 avis rendu sur 5 attendus/);
    assert.equal(empty.root.querySelector('#figures'), null, 'nothing is worked out from nothing');

    await give(world, jury, [1, 1], ['5']);
    await give(world, jury, [1, 2], ['3', '3', '3', '3', 'none']);
    await give(world, jury, [2, 1], ['3']);
    const page = await mission.get(results);
    assert.match(page.text, /3 avis rendus sur 5 attendus/);
    const heads = [rankingWords.rank, rankingWords.mean, rankingWords.spread, rankingWords.reviews];
    const rows = await exported(mission, page);
    assert.deepEqual(
      rows.map((row) => [row[juryResultsWords.dossier.fr], ...heads.map((head) => row[head.fr])]),
      [
        ['Digital Grenoble (essai)', '1', '4', '2', '2'],
        ['Dossier 2', '2', '3', '0', '1'],
        ['Dossier 3', '', '', '', '0'],
      ],
    );
    for (const row of rows.slice(0, 2)) {
      assert.match(row[juryResultsWords.calibrated.fr] ?? '', /^\d(\.\d\d?)?$/);
      assert.match(row[juryResultsWords.interval.fr] ?? '', /^-?[\d,]+ à [\d,]+$/);
    }
    assert.deepEqual(
      Object.entries(rows[0] ?? {}).flatMap(([head, mean]) => (/^C\d /.test(head) ? [mean] : [])),
      ['4', '4', '4', '4', '5'],
      'who does not pronounce is left out, and is no zero',
    );

    const csv = await (await mission.raw(`${results}.csv`)).text();
    const [first] = parse(csv.replace('\ufeff', ''), { columns: true }) as Record<string, string>[];
    assert.deepEqual([first?.['dossier'], first?.['note_brute'], first?.['C5']], [dossierSlug(1), '4', '5']);
    const file = JSON.parse(await (await mission.raw(`${results}.json`)).text()) as { reviews: unknown[] };
    assert.equal(file.reviews.length, 3);
    const journal = await world.ctx.db
      .withTables<{ 'journal.entry': { event: string; data: unknown } }>()
      .selectFrom('journal.entry')
      .select('data')
      .where('event', 'like', 'review.%')
      .execute();
    assert.ok(journal.length > 0);
    const shown = await world.visitor().get('/journal?sujet=label/review');
    assert.ok(shown.rows().some((row) => /Auteur non publié.*review\.given/.test(row.content)));
    assert.doesNotMatch(shown.body, /<code>[0-9a-f]{8}<\/code>/, 'neither author nor mandate');
    assert.deepEqual(
      [...new Set(journal.flatMap((row) => Object.keys(row.data ?? {})))].sort(),
      ['seals', 'veil'],
      'no score in the journal',
    );
  },
);

story(
  'groups of dossiers without a common expert cannot be compared, and the page says so',
  async (world) => {
    const jury = await addJury(world, [
      [1, 1],
      [2, 2],
    ]);
    await give(world, jury, [1, 1], ['5']);
    await give(world, jury, [2, 2], ['2']);
    const page = await (await office(world)).get(results);
    assert.match(page.text, /Ces groupes ne sont pas comparables/);
    page.shows('Groupe 1, évalué par Expert 1 (fictif)', 'Groupe 2, évalué par Expert 2 (fictif)');
    const ranks = (await exported(await office(world), page)).map((row) => row[rankingWords.rank.fr]);
    assert.deepEqual(ranks, ['1', '1']);
    const whatIf = await (await office(world)).get(`/jury/${jurySlug}/hypotheses`);
    assert.match(whatIf.text, /leurs notes ne sont pas comparables/);
  },
);

story(
  'an expert removed with half of the reviews done: theirs are kept, shown apart, not counted',
  async (world) => {
    const jury = await addJury(world, pairs);
    await give(world, jury, [1, 1], ['5']);
    await give(world, jury, [1, 2], ['1']);
    const connection = await world.source.acquire();
    await connection.query(
      "update label.assignment set ended_at = now(), ended_why = 'removed' where expert_id = $1",
      [exampleId('person/expert-2')],
    );
    world.source.release(connection);
    const { text, root } = await (await office(world)).get(results);
    assert.match(text, /1 avis rendu sur 3 attendus/);
    assert.equal(root.querySelector('[aria-labelledby=figures] tbody strong')?.text, '5');
    const apart = root.querySelector('[aria-labelledby=withdrawn]')?.text ?? '';
    assert.match(apart, /Expert 2 \(fictif\)/);
    assert.match(apart, /1 sur 5/);
  },
);

story('a reminder leaves by mail once a day, with the address of what is awaited', async (world) => {
  const jury = await addJury(world, [[1, 2]]);
  const mission = await office(world);
  const page = await mission.get(results);
  const { action, fields } = page.form('Envoyer un rappel, Expert 2 (fictif)');
  const sent = await mission.post(action, fields);
  assert.match(sent.text, /Rappel envoyé le 23 novembre 2026/);
  const twice = await mission.post(action, fields);
  assert.equal(twice.status, 422);
  assert.match(twice.text, /Vous pourrez en envoyer un autre demain/);
  const mails = await world.ctx.db
    .withTables<{ 'people.outbox_message': { recipient: string; body: string } }>()
    .selectFrom('people.outbox_message')
    .select(['recipient', 'body'])
    .execute();
  assert.deepEqual(
    mails.map((mail) => mail.recipient),
    ['expert-2@exemple.invalid'],
  );
  assert.ok(mails[0]?.body.includes(`/expertise/${jury.assignment(1, 2)}`));

  await give(world, jury, [1, 2], ['4']);
  const nothing = await mission.post(action, fields);
  assert.match(nothing.text, /Aucun avis n’est attendu de cette personne/);
  assert.equal((await mission.post(action, { expert: exampleId('person/expert') })).status, 404);
});

story('the office opens an opinion again with a reason; it counts again once given again', async (world) => {
  const jury = await addJury(world, [[1, 1]]);
  await give(world, jury, [1, 1], ['4']);
  const mission = await office(world);
  const address = `/expertise/${jury.assignment(1, 1)}`;
  world.at('2026-11-23T10:00:00Z');
  const form = (await mission.get(results)).form('Rouvrir cet avis');
  const silent = await mission.post(form.action, form.fields);
  assert.equal(silent.status, 422);
  assert.match(silent.text, /Saisissez le motif de la réouverture/);
  const why = { [form.named('Motif de la réouverture')]: 'La pièce 3 est arrivée depuis.' };
  const open = await mission.post(form.action, { ...form.fields, ...why });
  assert.match(open.text, /0 avis rendu sur 1 attendu /);
  const again = await mission.post(form.action, { ...form.fields, ...why });
  assert.match(again.text, /Cet avis n’a pas encore été rendu/);
  const expert = await world.enter(expertMandate(1));
  const page = await expert.get(address);
  assert.match(page.text, /La pièce 3 est arrivée depuis/);
  world.at('2026-11-23T11:00:00Z');
  const given = await expert.post(address, gridOf(page, ['5']));
  assert.match(given.text, /Avis rendu/);
  assert.match((await mission.get(results)).text, /1 avis rendu sur 1/);
});

story('reasons per criterion come from the opinions that count, without any expert’s name', async (world) => {
  const jury = await addJury(world, pairs);
  const candidature = exampleId('candidature/digital-grenoble-repetition');
  const address = `/expertise/${jury.assignment(1, 1)}`;
  const expert = await world.enter(expertMandate(1));
  const signed = gridOf(await expert.get(address), ['4'], 'Solide. Expert 1 (fictif)');
  await expert.post(address, { ...signed, act: 'save' });
  const before = await reasonsFor(readOnly(world.parts.database), candidature);
  assert.deepEqual([...new Set(before.map((one) => one.verdict))], ['unknown'], 'not given, not counted');
  await expert.post(address, {
    ...signed,
    ...gridOf(await expert.get(address), ['4'], 'Solide. Expert 1 (fictif)'),
  });
  const reasons = await reasonsFor(readOnly(world.parts.database), candidature);
  assert.equal(reasons.length, 5);
  assert.deepEqual([reasons[0]?.verdict, reasons[0]?.remarks], ['strong', ['Solide. […], C1']]);
  assert.match(reasons[0]?.said.en ?? '', /a strength, 4 out of 5 on average \(1 review\)/);
  assert.deepEqual(await reasonsFor(readOnly(world.parts.database), exampleId('nowhere')), []);
  const advice = await (await office(world)).get(`/jury/${jurySlug}/avis/${dossierSlug(1)}`);
  const begun = advice.form('Enregistrer le projet').fields[`reason-${reasons[0]?.criterion}`] ?? '';
  assert.ok(begun.startsWith(reasons[0]?.said.fr ?? '?'), 'the committee starts its own reasons from them');
});

story(
  'a hypothesis is shown beside the real ranking, kept with its author, and changes no score',
  async (world) => {
    const jury = await addJury(world, pairs);
    await give(world, jury, [1, 1], ['5', '1', '1', '1', '1']);
    await give(world, jury, [2, 1], ['2', '3', '3', '3', '3']);
    const mission = await office(world);
    const address = `/jury/${jurySlug}/hypotheses`;
    const rows = (page: Awaited<ReturnType<typeof mission.get>>) =>
      page.root
        .querySelectorAll('[aria-labelledby=ranking] tbody tr')
        .map((row) => row.querySelectorAll('th,td').map((cell) => cell.text.trim()));
    assert.deepEqual(rows(await mission.get(address))[0]?.slice(0, 2), ['Dossier 2', '1']);
    const asked = await mission.get(`${address}?poids-C1=10&seuil=3,5&places=1`);
    assert.deepEqual(rows(asked), [
      ['Digital Grenoble (essai)', '1', '3,86', '2', '1,8', 'serait retenu'],
      ['Dossier 2', '2', '2,29', '1', '2,8', 'sous le seuil'],
      ['Dossier 3', '–', '–', '–', '–', 'sans avis'],
    ]);
    const unnamed = await mission.submit(asked, 'Enregistrer cette simulation');
    assert.equal(unnamed.status, 422);
    assert.match(unnamed.text, /Saisissez un nom pour cette simulation/);
    const kept = await mission.submit(unnamed, 'Enregistrer cette simulation', {
      'Nom de la simulation': 'L’écosystème d’abord',
    });
    assert.match(kept.path, /\?hypothese=/);
    assert.match(
      kept.text,
      /L’écosystème d’abord, enregistrée par Chargé de mission 1 \(fictif\), le 23 novembre/,
    );
    assert.deepEqual(rows(kept), rows(asked));
    await correct(mission, linkWith(kept, '/hypotheses/'), 'withdraw');
    assert.doesNotMatch((await mission.get(address)).text, /L’écosystème d’abord/);
    const wrong = await mission.get(`${address}?poids-C1=x&budget=10`);
    assert.equal(wrong.status, 422);
    assert.match(wrong.text, /Saisissez un poids de 0 à 100/);
    assert.match(wrong.text, /à la fois le budget et le coût/);
    assert.equal((await mission.get(`${address}?hypothese=${exampleId('nowhere')}`)).status, 404);
    assert.match((await mission.get(results)).text, /2,8/);
  },
);

story(
  'the authority reads the scores from the decision’s page, and nothing names an expert',
  async (world) => {
    const jury = await addJury(world, [
      [1, 1],
      [2, 2],
    ]);
    await give(world, jury, [1, 1], ['4']);
    await give(world, jury, [2, 2], ['2']);
    await moveTo(world, 'advised');
    const authority = await world.enter('mandate/deciding-authority');
    const decision = await authority.get(decided);
    decision.shows(juryResultsWords.meanOf.fr('4', '5'));
    const page = await authority.follow(decision, juryResultsWords.toReviews.fr(1));
    const rows = await exported(authority, page);
    assert.deepEqual(
      rows.map((row) => row[rankingWords.mean.fr]),
      ['4'],
      'the other is still before the committee',
    );
    const csv = await authority.raw(`${results}.csv`);
    assert.equal(csv.status, 200);
    const named = /Expert \d \(fictif|\/expertise\//;
    assert.match((await (await office(world)).get(results)).root.toString(), named);
    for (const text of [page.root.toString(), JSON.stringify(rows), await csv.text()])
      assert.doesNotMatch(text, named);
    for (const link of page.root.querySelectorAll('main a[href^="/"]'))
      assert.equal((await authority.raw(link.getAttribute('href'))).status, 200, link.getAttribute('href'));
    assert.equal((await authority.raw(`${results}.json`)).status, 404);
    assert.equal((await authority.post(`${results}/rappels`, {})).status, 404);
  },
);
