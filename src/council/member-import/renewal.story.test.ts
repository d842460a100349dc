import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { declaredSeals, verifyTable } from '#journal/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import { previewWords } from '#kit/imports/messages.ts';
import { addItem, arrive, convene, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { accepted, convenedSitting, laterOn, seatAssembly } from '../../../test/harness/own-council.ts';
import { newCouncil } from '../../../test/harness/real-assembly.ts';
import { SeenPage, type Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { correctionWords } from '../members/correction.messages.ts';
import { verifyVotes } from '../recount/verify.command.ts';
import { rowFaultWords } from './import.messages.ts';
import { renewalWords as w } from './renewal.messages.ts';

const path = '/conseil/membres/renouvellement';
const address = (name: string) => `${name}@exemple.invalid`;
const row = (name: string, group = 'Littoral', role = '') =>
  `${name} (fictif);${address(name)};${group};${role}`;

async function upload(clerk: Visitor, fields: Record<string, string>, rows: string[]) {
  const body = new FormData();
  for (const [name, value] of Object.entries(fields)) body.append(name, value);
  body.append('file', new File([['Nom;E-mail;Groupe;Fonction', ...rows].join('\n')], 'elus.csv'));
  const answer = await clerk.raw(path, { method: 'POST', body });
  return new SeenPage(answer.status, path, await answer.text(), answer.headers);
}

/** A row with the address of an account is that person. */
async function preview(clerk: Visitor, fields: Record<string, string>, rows: string[]) {
  const page = await upload(clerk, fields, rows);
  const answers = page.root
    .querySelectorAll('input[name^=address-]')
    .map((one) => [one.attributes['name'], 'same']);
  return answers.length === 0 ? page : upload(clerk, { ...fields, ...Object.fromEntries(answers) }, rows);
}

/** What a program reads in the preview and sends, with its answers. */
function programForm(fields: Readonly<Record<string, string>>): Record<string, string> {
  const names = ['text', 'day', 'seats', 'corrects', 'renewals', 'once'];
  const answered = Object.keys(fields).filter((name) => name.startsWith('address-'));
  return Object.fromEntries([...names, ...answered].map((name) => [name, fields[name] ?? '']));
}

async function renew(clerk: Visitor, fields: Record<string, string>, rows: string[]) {
  const page = await preview(clerk, fields, rows);
  assert.equal(page.status, 200, page.text);
  const { action, fields: shown } = page.form(w.confirm.fr);
  await accepted(clerk, action, programForm(shown));
  return page;
}

async function council(world: World) {
  await laterOn(world, '2026-12-01T09:00:00Z');
  const clerk = await newCouncil(world, 'Tregor');
  await seatAssembly(clerk, 'Conseil du Trégor', [address('ana'), address('bob'), address('cyr'), '']);
  return clerk;
}

/** Who holds this role on that day, by the start of their address. */
async function holders(world: World, role: string, day: string) {
  const { rows } = await sql<{ name: string }>`
    select distinct coalesce(split_part(email, '@', 1), person.name) collate "C" as name
    from people.mandate join people.person on person.id = person_id
    join people.organisation on organisation.id = organisation_id and organisation.name = 'Tregor'
    where role = ${role} and daterange(starts_on, ends_on) @> ${day}::date order by 1`.execute(
    world.parts.database,
  );
  return rows.map((one) => one.name).join();
}

async function hold(world: World, clerk: Visitor, day: string, present: number[]) {
  const base = await draftSitting(clerk, { day });
  await addItem(clerk, base, 'Soutien');
  assert.equal((await convene(clerk, base)).status, 200);
  await laterOn(world, `${day}T17:30:00Z`);
  await conduct(clerk, base, present);
  return base;
}

async function conduct(clerk: Visitor, base: string, present: number[]) {
  await arrive(clerk, base, present);
  let desk = await clerk.get(`${base}/secretariat`);
  for (const button of [
    'Ouvrir la séance',
    'Ouvrir le point 1',
    'Mettre aux voix le point 1',
    'Enregistrer le décompte',
    'Clore le scrutin du point 1',
    'Proclamer le résultat du point 1',
    'Lever la séance',
  ]) {
    const { action, fields } = desk.form(button);
    desk = await accepted(clerk, action, { ...fields, mode: 'ordinary' });
  }
}

onPeople(
  'a larger council, a smaller one and a corrected name leave a past sitting as it was',
  async (world) => {
    const clerk = await council(world);
    const base = await hold(world, clerk, '2026-12-10', [1, 2, 3]);
    await accepted(clerk, `${base}/secretaires`, { seats: '2', version: '0' });
    const minutes = `${base}/proces-verbal`;
    await accepted(clerk, `${minutes}/points/1`, { report: 'Rapport.', summary: 'Débat.', version: '0' });
    const settling = (await clerk.get(minutes)).form('Arrêter le projet');
    await accepted(clerk, settling.action, settling.fields);
    const next = await hold(world, clerk, '2026-12-20', [1, 2, 3]);
    const adoption = await clerk.get(`${minutes}/approbation`);
    await clerk.submit(adoption, 'Enregistrer l’adoption', {
      'Séance d’adoption': next.split('/').at(-1) ?? '',
    });
    for (const who of ['president-1', 'secretary-2'])
      await accepted(clerk, `${minutes}/signatures`, { who, [`signedOn-${who}`]: '2026-12-20' });
    const act = `/conseil/deliberations/${base.split('/').at(-1)}-point-1`;
    const files = [
      `${minutes}.pdf`,
      `${minutes}.rtf`,
      `${next}/proces-verbal.rtf`,
      `${act}/extrait.pdf`,
      `${base}.votes.json`,
    ];
    const page = await clerk.get(base);
    const links = [page, await clerk.get(act)].flatMap((one) => one.root.querySelectorAll('main a[href]'));
    const exports = links
      .map((link) => link.getAttribute('href') ?? '')
      .filter((href) => /^\/.*\.(json|xml|csv)$/.test(href));
    assert.ok(exports.length > 2, exports.join());
    const hashes = async (paths: string[]) => {
      const found: Record<string, string> = {};
      for (const file of paths) {
        const answer = await clerk.raw(file);
        assert.equal(answer.status, 200, file);
        const bytes = Buffer.from(await answer.arrayBuffer()).toString('latin1');
        // Popolo also says when each member's term ended, once it has.
        const termEnds = /("role": ?"member",\s*"start_date": ?"[\d-]+",\s*"end_date": ?)[^\s}]+/g;
        found[file] = sha256(bytes.replace(termEnds, '$1'));
      }
      return found;
    };
    const before = await hashes([...files, ...exports]);

    const larger = [
      row('bob', 'Bocage', 'Président'),
      row('dan', 'Bocage', '1er vice-président'),
      'Membre 4;;Bocage;',
      row('eva'),
      row('fay'),
      row('gil'),
    ];
    const early = await preview(clerk, { day: '2026-12-20', seats: '7' }, larger);
    assert.match(early.text, /Choisissez le 21 décembre 2026 ou plus tard/);
    const shown = await renew(clerk, { day: '21/12/2026', seats: '7' }, larger);
    assert.match(
      shown.text,
      /7 \(au lieu de 4\).*Nouveaux membres\s:\s4.*Membres reconduits\s:\s2.*Membres sortants\s:\s2/,
    );
    assert.deepEqual(await hashes([...files, ...exports]), before);
    assert.equal(await holders(world, 'council_president', '2026-12-20'), 'ana');
    assert.equal(await holders(world, 'council_member', '2026-12-21'), 'Membre 4,bob,dan,eva,fay,gil');
    assert.match((await clerk.get('/conseil/membres')).text, /4 sur 4/);

    const third = await hold(world, clerk, '2026-12-30', [1, 2, 3, 4]);
    assert.match((await clerk.get(`${third}/proces-verbal.rtf`)).body, /Membre 2/);
    assert.match((await clerk.get('/conseil/membres')).text, /6 sur 7/);
    const used = await preview(clerk, { day: '2026-12-31', seats: '7', corrects: 'yes' }, larger);
    assert.ok(used.text.includes(w.NOT_CORRECTABLE.fr.slice(0, 40)));
    const kept = [
      ...files.filter((file) => !file.startsWith(next)),
      ...exports.filter((file) => file.includes(base.split('/').at(-1) ?? '')),
      `${third}.votes.json`,
    ];
    const between = await hashes(kept);
    for (const file of kept.slice(0, -1)) assert.equal(between[file], before[file], file);
    await renew(clerk, { day: '2026-12-31', seats: '2' }, [row('bob', 'Monts'), row('ana', 'Monts')]);
    await laterOn(world, '2026-12-31T09:00:00Z');
    assert.deepEqual(await hashes(kept), between);
    assert.match((await clerk.get('/conseil/membres')).text, /2 sur 2/);
    assert.equal((await clerk.get('/conseil/membres/6')).status, 200);
    assert.equal(await holders(world, 'council_president', '2026-12-31'), '');
    for (const sitting of [base, third]) {
      const verdict = verifyVotes((await clerk.get(`${sitting}.votes.json`)).body);
      assert.ok(verdict.kind === 'checked' && verdict.verdict !== 'differs');
    }

    const correction = (await clerk.get('/conseil/membres/1/correction')).form(correctionWords.save.fr);
    await accepted(clerk, correction.action, { ...correction.fields, name: 'Nom corrigé' });
    assert.match((await clerk.get('/conseil/membres')).text, /Nom corrigé/);
    assert.equal((await hashes([`${minutes}.pdf`]))[`${minutes}.pdf`], before[`${minutes}.pdf`]);
    for (const seal of await declaredSeals())
      if (/^(council\.|people\.mandate)/.test(seal.table))
        assert.deepEqual((await verifyTable(world.ctx, seal)).faults, [], seal.name);
  },
);

onPeople('a wrong file, date or number of seats is put right by another file', async (world) => {
  const clerk = await council(world);
  const today = { day: '2026-12-01', seats: '3' };
  const right = [
    row('ana', 'Littoral', 'Présidente'),
    row('dan', 'Littoral', 'Vice-président'),
    'Membre 4;;Littoral;',
  ];
  const twice = await preview(clerk, today, [row('ana', 'A', 'Président'), row('bob', 'A', 'Président')]);
  assert.equal(twice.root.querySelectorAll('input[name^=office]').length, 3, 'who presides is asked');
  assert.ok(!twice.has('button', w.confirm));
  assert.ok(
    (await preview(clerk, { ...today, seats: '2' }, right)).text.includes(rowFaultWords.NO_SEAT_FREE.fr),
  );
  const stale = (await preview(clerk, today, right)).form(w.confirm.fr);

  await renew(clerk, { day: '2062-12-01', seats: '9' }, [row('zoe', 'Erreur', 'Président')]);
  assert.ok((await clerk.post(stale.action, programForm(stale.fields))).text.includes(w.PREVIEW_OUTDATED.fr));
  (await clerk.send(stale)).notice('warning').is(previewWords.changed);
  assert.equal(await holders(world, 'council_member', '2063-01-01'), 'zoe');
  await renew(clerk, today, right);
  await renew(clerk, today, [row('zoe', 'Erreur', 'Président')]);
  assert.equal(await holders(world, 'council_member', today.day), 'zoe');
  await renew(clerk, today, right);
  for (const day of [today.day, '2063-01-01']) {
    assert.equal(await holders(world, 'council_member', day), 'Membre 4,ana,dan');
    assert.equal(await holders(world, 'council_president', day), 'ana');
  }
  const list = (await clerk.get('/conseil/membres')).text;
  assert.match(list, /3 sur 3/);
  assert.doesNotMatch(list, /zoe/);
  const db = world.parts.database;
  const ranked = await sql`
    select email from council.member_precedence join people.person on id = person_id where vice_president_rank = 1`.execute(
    db,
  );
  assert.deepEqual(ranked.rows, [{ email: address('dan') }]);
  assert.equal((await sql`select from people.person where name = 'Membre 4'`.execute(db)).rows.length, 1);

  await renew(clerk, { day: '2026-12-15', seats: '3', corrects: 'yes' }, right);
  assert.match((await clerk.get('/conseil/membres')).text, /4 sur 4/);
  assert.equal(await holders(world, 'council_member', '2026-12-14'), 'Membre 4,ana,bob,cyr');
  assert.equal(await holders(world, 'council_member', '2026-12-15'), 'Membre 4,ana,dan');
});

onPeople('the first sitting is convened to the new council before it takes office', async (world) => {
  const clerk = await council(world);
  const asked = { day: '2026-12-31', seats: '3' };
  const elected = [row('bob', 'Monts', 'Président'), row('dan'), row('ana')];
  await renew(clerk, asked, elected);
  const base = await convenedSitting(clerk, 'Installation');
  assert.ok((await preview(clerk, asked, elected)).text.includes(w.SITTING_CONVENED.fr));
  const db = world.parts.database;
  const { rows } = await sql<{ recipient: string; body: string }>`
    select recipient, body from people.outbox_message where body like '%/convocations/%' order by 1`.execute(
    db,
  );
  assert.deepEqual(
    rows.map((one) => one.recipient),
    ['ana', 'bob', 'dan'].map(address),
  );
  const link = /\/convocations\/\S+/.exec(rows[0]?.body ?? '')?.[0];
  await accepted(world.visitor(), `${link}/reponse`, { answer: 'represented', holder: '2' });
  const holder = await sql`
    select email from council.attendance_reply join council.seat on seat.id = holder_seat_id
    join people.person on person.id = seat.person_id`.execute(db);
  assert.deepEqual(holder.rows, [{ email: address('dan') }]);
  await laterOn(world, '2026-12-31T17:30:00Z');
  await conduct(clerk, base, [1, 2]);
  assert.match(
    (await clerk.get('/conseil/deliberations/seance-1-point-1/extrait')).text,
    /Présidence Membre 2/,
  );
});
