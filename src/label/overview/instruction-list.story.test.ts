import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { completenessNames, completenessWords } from '#intake/completeness/messages.ts';
import { deskWords } from '#intake/desk/messages.ts';
import { noteWords } from '#intake/notes/messages.ts';
import { threadWords } from '#intake/requests/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { smallPdf } from '../../../test/browser/walk.ts';
import { fileRehearsal, rehearsalFile } from '../../../test/harness/filed-candidature.ts';
import {
  exported,
  mailedTo,
  openMail,
  rowNames,
  sendMail,
  sheetsIn,
  sortLink,
} from '../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { attachFile } from '../../../test/harness/piece-steps.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { requestRefusals } from '../examination/examination/messages.ts';
import { readFileFilters } from './file-filters.rules.ts';
import { listFiles } from './files.queries.ts';
import { sheetWords } from './files-sheets.messages.ts';

/** Sixty filed candidatures, one a day from 1 January 2027, at an hour when Paris is already the next day; a draft among them. */
async function fill({ source }: World): Promise<void> {
  const connection = await source.acquire();
  await connection.query(
    `insert into label.candidature (id, slug, edition_id, organisation_id, carrier, title_fr, title_en, about_fr, about_en,
        standing, state, added_at, since, clock_from)
      select gen_random_uuid(), 'essai-' || n, (select edition_id from label.candidature where id = $1), gen_random_uuid(),
        'Métropole de l’Isère ' || n, 'Essai ' || n, 'Trial ' || n, '', '', 'real',
        case n when 60 then 'draft' else 'filed' end, at, at, at
      from generate_series(1, 60) as each(n), lateral (select '2026-12-31T23:30:00Z'::timestamptz + n * interval '1 day' as at) as day`,
    [exampleId('candidature/digital-grenoble-repetition')],
  );
  source.release(connection);
}

const asked = (query: string) => readFileFilters(new URLSearchParams(query));
const nobody = exampleId('person/nobody');

story('fifty a page, the latest first, and a draft on none', async (world) => {
  await fill(world);
  world.at('2027-03-01T09:00:00Z');
  const office = await world.enter('mandate/programme-office');
  const first = await office.get('/instruction');
  assert.match(first.text, /59 dossiers/);
  assert.match(first.text, /1 à 50 sur 59/);
  assert.equal(first.root.querySelectorAll('tbody tr').length, 50);
  assert.equal(first.root.querySelector('tbody th a')?.text, 'Essai 1');
  const next = await office.get(first.root.querySelector('a[rel=next]')?.getAttribute('href') ?? '');
  assert.equal(next.root.querySelectorAll('tbody tr').length, 9);
  assert.match((await office.get('/en/instruction?tri=nom')).text, /59 applications/);
});

story(
  '« en retard » keeps exactly those that their own line says late, at the end of a month too',
  async (world) => {
    await fill(world);
    for (const now of [
      '2027-02-28T09:00:00Z',
      '2027-02-28T23:30:00Z',
      '2027-03-01T09:00:00Z',
      '2027-03-31T21:59:00Z',
    ]) {
      world.at(now);
      const ctx = { ...world.ctx, now: () => new Date(now) };
      const all = await listFiles(ctx, asked(''), nobody, null);
      const late = all.files.filter((file) => file.expected.some((one) => (one.days ?? 0) < 0));
      const kept = await listFiles(ctx, asked('retard=oui'), nobody, null);
      assert.ok(late.length > 0, now);
      assert.equal(kept.total, late.length, now);
    }
  },
);

story('a name is found whatever its accents, case and apostrophe, by any of its words', async (world) => {
  await fill(world);
  const count = async (q: string) =>
    (await listFiles(world.ctx, asked(new URLSearchParams({ q }).toString()), nobody, null)).total;
  assert.equal(await count('METROPOLE'), 59);
  assert.equal(await count("l'isere 12"), 1);
  assert.equal(await count('l’Isère trial 12'), 1);
  assert.equal(await count('%'), 0);
  assert.equal(await count('brest'), 0);
});

story(
  'the export holds what the filters keep, in the page’s order and the reader’s language',
  async (world) => {
    await fill(world);
    await sqlOn(
      world,
      "update label.candidature set title_fr = '=1+1', carrier = '' where slug = 'essai-59'",
    );
    world.at('2027-03-01T09:00:00Z');
    const office = await world.enter('mandate/programme-office');
    const first = await office.get('/instruction?etat=filed&tri=depuis');
    const latest = await office.get(sortLink(first, 'Depuis le'));
    assert.equal(latest.root.querySelector('[aria-sort=descending]')?.text, 'Depuis le');
    const rows = await exported(office, latest);
    assert.equal(rows.length, 59);
    assert.deepEqual(
      rows.slice(0, 50).map((row) => row['Dossier']),
      rowNames(latest),
    );
    assert.deepEqual(
      ['Dossier', 'Porteur', 'État', 'Depuis le', 'Échéance', 'Interlocuteur', 'Demandes ouvertes'].map(
        (head) => rows[0]?.[head],
      ),
      ['=1+1', '', 'Déposée', '2027-03-01', '2027-04-01', '', '0'],
    );
    assert.match((await office.get('/instruction.csv?tri=-depuis')).body, /\r\n'=1\+1,,Déposée,2027-03-01,/);
    const found = await exported(office, await office.get('/en/instruction?q=isere+12&tri=etat'));
    assert.deepEqual(
      found.map((row) => row['Application']),
      ['Trial 12'],
    );
    assert.equal(rowNames(await office.get('/instruction?page=99999999999')).length, 9);
    const lead = await world.enter('mandate/territory-lead');
    for (const format of ['xlsx', 'csv'])
      assert.equal((await lead.get(`/instruction.${format}`)).status, 404);
  },
);

story(
  'the office writes to the leads of the selected teams without reading their addresses',
  async (world) => {
    await fill(world);
    await sqlOn(
      world,
      "update label.candidature set state = 'filed', since = '2026-11-01', clock_from = '2026-11-01' where slug = 'digital-grenoble-repetition'",
    );
    const office = await world.enter('mandate/programme-office');
    const form = await openMail(office, await office.get('/instruction?tri=depuis'), [0, 1]);
    assert.match(form.text, /1 destinataire .*\(1 adresse\) Ne recevront pas ce courriel .* Essai 1 \(/);
    // The preview is signed with the writer's own address.
    assert.doesNotMatch(form.text.replace(/écrivez à \S+/, ''), /@/);
    await sendMail(office, form);
    const leads = await sqlOn(
      world,
      `select email from people.person join people.mandate on person_id = person.id where mandate.id = '${exampleId('mandate/territory-lead')}'`,
    );
    assert.deepEqual(
      (await mailedTo(world)).map((email) => ({ email })),
      leads,
    );
    const authority = await world.enter('mandate/deciding-authority');
    assert.doesNotMatch((await authority.get('/instruction')).text, /Écrire à la sélection/);
    assert.equal((await authority.get(form.path)).status, 404);
  },
);

story(
  'the office reads, checks and questions a selection from the list, and exports its deposits',
  async (world) => {
    const file = new File([new Uint8Array(smallPdf())], 'statuts.pdf');
    await attachFile(
      await world.enter('mandate/territory-lead'),
      `${rehearsalFile}/dossier/pieces`,
      'dossier-type',
      file,
    );
    const lead = await fileRehearsal(world);
    const office = await world.enter('mandate/programme-office');
    const slug = 'digital-grenoble-repetition';
    const panel = `/instruction?fiche=${slug}`;
    const noted = await office.send((await office.get(panel)).form(noteWords.add), { note: 'À revoir' });
    assert.equal(noted.path, panel);
    noted.shows('À revoir');
    const authority = await world.enter('mandate/deciding-authority');
    (await authority.get(panel))
      .shows(completenessNames.unchecked)
      .lacks('À revoir', completenessWords.check);

    const sheets = await sheetsIn(await office.raw('/instruction.xlsx'));
    const answers = sheets.get(sheetWords.answers.fr) ?? [];
    assert.ok(
      answers.some((one) => one[sheetWords.answer.fr] !== '' && /\s/.test(one[sheetWords.question.fr] ?? '')),
    );
    assert.ok(sheets.get(sheetWords.figures.fr)?.every((one) => one[deskWords.key.fr] === slug));
    const { pieces } = await storedRow(world, 'label.deposit', {
      candidature_id: exampleId(`candidature/${slug}`),
    });
    const zip = await office.raw(`/instruction.zip?selection=lignes&ligne=${slug}`);
    assert.equal(zip.status, 200);
    const entries = Object.entries(unzipSync(new Uint8Array(await zip.arrayBuffer())));
    assert.deepEqual(
      entries.map(([path]) => path.split('/')[1]),
      [...(pieces as { filename: string }[]).map((one) => one.filename), `${slug}-v1.pdf`],
    );
    const dossier = await office.raw(`${rehearsalFile}/depots/1/dossier.pdf`);
    assert.deepEqual(entries.at(-1)?.[1], new Uint8Array(await dossier.arrayBuffer()));
    // Like a council's extract, the filed documents now belong to another record.
    await sqlOn(world, 'alter table evidence.piece disable trigger user');
    await sqlOn(
      world,
      `update evidence.piece set subject = 'council/deliberation/' || id where subject like 'label/%'`,
    );
    assert.deepEqual(
      { ...unzipSync(await office.download(`/instruction.zip?selection=lignes&ligne=${slug}`)) },
      Object.fromEntries(entries),
    );
    for (const reader of [lead, await world.enter('mandate/expert')])
      for (const path of ['/instruction.zip', panel, '/instruction/selection/examen?selection=tout'])
        assert.equal((await reader.get(path)).status, 404, path);

    const refused = await office.send(
      (await office.follow(noted, completenessWords.check)).form(completenessWords.save),
    );
    assert.deepEqual(refused.refusals(requestRefusals), { contact: 'CONTACT_REQUIRED' });
    await office.send(refused.form(completenessWords.save), {
      contact: exampleId('person/programme-office'),
    });
    assert.equal(rowNames(await office.get('/instruction?completude=complete')).length, 1);
    assert.equal(rowNames(await office.get('/instruction?completude=unchecked')).length, 0);
    const asking = await office.get('/instruction/selection/examen?act=demande&selection=tout');
    await office.send(asking.form(threadWords.send), { said: 'Quel calendrier ?' });
    (await lead.get(`${rehearsalFile}/dossier/echanges`)).shows('Quel calendrier ?');
  },
);
