import assert from 'node:assert/strict';
import { routes } from '#app/routes.ts';
import { samplePaths } from '../../../../test/browser/sample-paths.ts';
import {
  enterExpert,
  entrust,
  expertId,
  place,
  propose,
  seat,
  session,
} from '../../../../test/harness/jury-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';

/** An expert as the gates of the site map know them. */
const expert = {
  ...{ personId: 'p', name: 'P', mandates: [] },
  acting: {
    id: 'm',
    role: 'expert' as const,
    organisationId: 'o',
    organisationSlug: 'o',
    organisationName: 'O',
  },
};

/**
 * Every page and file that an expert may open, but the journal: it is public, grows with every act of anybody, and what it says is
 * looked at by itself below. Nor the box of a demonstration, where everybody reads everybody's mail, nor the auditor's report,
 * which prints the head of that journal.
 */
const open = routes.flatMap(({ method, path, gate }) => {
  const known = samplePaths[path];
  const sample = known === undefined && !path.includes(':') ? path : known;
  const isTheirs = gate.kind !== 'permission' || gate.admits(expert);
  const isRead =
    method === 'GET' && isTheirs && !/^\/(journal|en-direct|boite-locale|financements\/rapport)/.test(path);
  return isRead && sample ? [sample] : [];
});

/** Each page byte for byte, but for the keys of submissions, drawn anew at each visit. */
async function readAll(visitor: Visitor, paths: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const seen = new Map<string, string>();
  for (const path of paths) {
    const response = await visitor.raw(path);
    const body = await response.text();
    seen.set(path, `${response.status} ${body.replace(/(name="once" value=")[^"]*/g, '$1')}`);
  }
  return seen;
}

const own = ['/expertise', '/en/expertise', '/expertise/profil'];

story(
  'two worlds: an expert in conflict reads the same, byte for byte, whether the dossier is before their session or not',
  async (world) => {
    assert.ok(open.includes('/expertise') && open.length > 40, `${open.length} pages`);
    const office = await world.enter('mandate/programme-office');
    await propose(world, 'lille');
    await place(office, 'lille');
    await seat(world, office, 2, 4, 7);
    await entrust(office, '?avis=3');
    const reader = await enterExpert(world, 7);
    const without = await readAll(reader, own);
    assert.match(without.get('/expertise') ?? '', /Candidature lille/);

    // The candidature exists, and everybody may read that it does.
    await propose(world, 'bordeaux');
    const apart = await readAll(reader, [...open, ...own, '/candidatures/bordeaux']);
    const [before] = (await sqlOn(world, `select max(seq)::int as seq from journal.entry`)) as {
      seq: number;
    }[];
    const mails = () =>
      sqlOn(world, `select id from people.outbox_message where recipient = 'expert-7@exemple.invalid'`);
    const told = await mails();

    // It goes before their session, in their own town: others examine it, and one of them writes.
    await place(office, 'bordeaux', { 'Territoire, en codes INSEE': '33063' });
    await entrust(office, '?avis=2');
    await sqlOn(
      world,
      `insert into label.review select a.id, 'C1', 1, 80, 'Très bien.', now() from label.assignment a
       join label.candidature c on c.id = a.candidature_id where c.slug = 'bordeaux'`,
    );
    assert.equal(
      (await sqlOn(world, `select 1 from label.review`)).length,
      2,
      'the hidden dossier is examined',
    );
    const there = await readAll(reader, [...apart.keys()]);
    for (const [path, body] of apart) assert.equal(there.get(path), body, path);
    for (const [path, body] of without) assert.equal(there.get(path), body, path);
    assert.deepEqual(await mails(), told);

    // An address they guess answers as one that leads nowhere.
    const guesses = await readAll(reader, [`${session}/dossiers/bordeaux`, `${session}/dossiers/jamais-vu`]);
    const [real, none] = [...guesses.values()].map((body) => body.replaceAll(/bordeaux|jamais-vu/g, 'x'));
    assert.equal(real, none);

    // The journal is public: what these acts left there names neither the dossier nor an expert.
    const rows = await sqlOn(world, `select event, subject, data from journal.entry where seq > $1`, [
      before?.seq,
    ]);
    assert.ok(rows.length >= 2);
    const [candidature] = (await sqlOn(
      world,
      `select id from label.candidature where slug = 'bordeaux'`,
    )) as {
      id: string;
    }[];
    for (const secret of ['bordeaux', candidature?.id ?? '', ...[2, 4, 7].map(expertId)])
      assert.ok(!JSON.stringify(rows).includes(secret), secret);
  },
);

story('what an expert is told they declared never says what it met', async (world) => {
  const office = await world.enter('mandate/programme-office');
  const reader = await enterExpert(world, 7);
  const declare = async (): Promise<string> => {
    const fields = { named: 'Candidature lille', siren: '', reason: 'Un ancien client.' };
    const page = await reader.post('/expertise/conflits', fields);
    return `${page.status} ${page.body.replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, 'id')}`;
  };
  const nobody = await declare();
  await sqlOn(world, `delete from label.conflict_declaration`);
  await propose(world, 'lille');
  await place(office, 'lille');
  assert.equal(await declare(), nobody);
  assert.equal((await sqlOn(world, `select 1 from label.conflict`)).length, 1);
});
