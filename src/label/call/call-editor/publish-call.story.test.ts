import assert from 'node:assert/strict';
import { present } from '#kit/base/result.ts';
import { exported } from '../../../../test/harness/list-steps.ts';
import { fileEverything, openDraft, territoryLead } from '../../../../test/harness/territories.ts';
import { story } from '../../../../test/harness/world.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { readDraft } from '../../candidature/dossier/draft.queries.ts';
import { missingFrom } from '../../candidature/dossier/tasks.rules.ts';
import { entrustedDeposit } from '../../examination/scoring/reviews.queries.ts';
import { questionnaireIn } from './draft-file.rules.ts';
import { findEditionDraft } from './queries.ts';

const path = '/appels/nouveau';
const effect = { fr: 'Le board peut compter treize membres.', en: 'The board may have thirteen members.' };

interface CallFile {
  version: number;
  effect: unknown;
  rules: { key: string; values: { value: number; active: boolean }[] }[];
  cases: { key: string; broken: string[] }[];
}

/** The file that the page proposes as the next version, as it stands in its textarea. */
function fileIn(body: string): CallFile {
  const text = /<textarea[^>]*name="file"[^>]*>([\s\S]*?)<\/textarea>/.exec(body)?.[1] ?? '';
  const plain = text
    .replaceAll('&quot;', '"')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&#39;', "'")
    .replaceAll('&amp;', '&');
  return JSON.parse(plain) as CallFile;
}

story(
  'the office starts from an edition, is told every fault, mends, checks and publishes version 2',
  async ({ enter, visitor }) => {
    const office = await enter('mandate/programme-office');
    const started = await office.get(`${path}?depuis=french-tech-2019`);
    const file = fileIn(started.body);
    assert.equal(file.version, 2);
    const board = file.rules.find((rule) => rule.key === 'board-entrepreneurs');
    assert.ok(board);
    for (const value of board.values) value.active = value.value === 25;
    const wrong = await office.post(path, { act: 'publish', once: 'publish-1', file: JSON.stringify(file) });
    assert.equal(wrong.status, 422);
    assert.match(wrong.text, /Ces règles se contredisent : board-12 × board-entrepreneurs/);
    assert.match(wrong.text, /Indiquez ce que cette version change et qui est concerné/);
    assert.match(wrong.text, /L’exemple « communaute-de-douze » ne donne pas le résultat attendu/);
    assert.deepEqual(fileIn(wrong.body), file, 'what was typed is kept');
    for (const value of board.values) value.active = value.value === 4;
    const most = file.rules.find((rule) => rule.key === 'board-12')?.values[0];
    const tooMany = file.cases.find((one) => one.key === 'board-trop-grand');
    assert.ok(most && tooMany);
    most.value = 13;
    tooMany.broken = [];
    const right = JSON.stringify({ ...file, effect });
    const checked = await office.post(path, { act: 'check', once: 'publish-1', file: right });
    assert.match(checked.text, /Aucune erreur.*règles : 14 ; exemples vérifiés : 4/s);
    assert.match(
      (await visitor().get('/appels/french-tech-2019')).text,
      /au plus 12/,
      'checking published nothing',
    );
    const published = await office.post(path, { act: 'publish', once: 'publish-1', file: right });
    assert.equal(published.status, 200);
    assert.match(published.text, /Ce que cette version change.*treize membres.*au plus 13/s);
    assert.match((await visitor().get('/appels/french-tech-2019?version=1')).text, /au plus 12/);
    const twice = await office.post(path, { act: 'publish', once: 'publish-1', file: right });
    assert.match(twice.text, /Version de l’appel.*2/s, 'sent twice, published once');
    const again = await office.post(path, { act: 'publish', once: 'publish-2', file: right });
    assert.equal(again.status, 422);
    assert.match(again.text, /La version à publier doit porter le numéro 3/);
    assert.match((await visitor().get('/journal')).text, /call\.published|édition/i);
  },
);

story('what is no file at all is told so; who may not publish finds no door', async ({ enter, visitor }) => {
  const office = await enter('mandate/programme-office');
  const broken = await office.post(path, { act: 'check', once: 'publish-3', file: '{"slug": ' });
  assert.equal(broken.status, 422);
  assert.match(broken.text, /Ce texte n’est pas au format JSON/);
  const empty = await office.post(path, { act: 'publish', once: 'publish-4', file: '{}' });
  assert.match(empty.text, /« criteria » est absent/);
  assert.equal((await office.get(`${path}?depuis=nulle-part`)).status, 404);
  assert.match((await office.get('/appels')).text, /Publier un appel/);
  const lead = await enter('mandate/territory-lead');
  assert.ok(!/Publier un appel/.test((await lead.get('/appels')).text));
  assert.ok([403, 404].includes((await lead.get(path)).status));
  assert.ok(
    [403, 404].includes((await lead.post(path, { act: 'publish', once: 'publish-5', file: '{}' })).status),
  );
  assert.notEqual((await visitor().raw(path)).status, 200);
});

story('a draft follows the questionnaire of an erratum, and a deposit keeps its own', async (world) => {
  const office = await world.enter('mandate/programme-office');
  const lead = await territoryLead(world, 'Iroise', 'iroise@example.org');
  const dossier = await openDraft(lead, 'Iroise', '29019');
  const { id, call } = present(await findCandidature(world.ctx, dossier.split('/').at(-1) ?? ''), 'opened');
  const said = (text: string) => ({ fr: text, en: text });
  const publish = async (label: string): Promise<void> => {
    const file = fileIn((await office.get(`${path}?depuis=${call.slug}`)).body);
    const when = { match: 'all', tests: [{ key: '1', op: '>', value: '100' }] };
    const question = { kind: 'question', type: 'integer', required: true };
    const items = [
      { ...question, key: '1', label: said(label) },
      { ...question, key: '2', label: said('Sites'), when },
      { ...question, key: '4', type: 'email', required: false, label: said('Référent') },
    ];
    const rules = [
      {
        key: '3',
        when: { ...when, tests: [{ key: '1', op: '<', value: '10' }] },
        message: said('Trop peu de membres'),
      },
    ];
    const text = JSON.stringify({ ...file, effect, questionnaire: { items, rules, lastKey: 4 } });
    assert.equal(
      (await office.post(path, { act: 'publish', once: `publish-${file.version}`, file: text })).status,
      200,
    );
  };
  const answer = async (fields: Record<string, string>): Promise<string[]> => {
    const form = (await lead.get(`${dossier}/dossier/questionnaire`)).form('Enregistrer');
    assert.equal((await lead.post(form.action, { ...form.fields, ...fields })).status, 200);
    const missing = missingFrom(call.content, await readDraft(world.ctx, id));
    return missing.filter(({ kind }) => kind === 'reply' || kind === 'eligibility').map((one) => one.key);
  };
  await publish('Adhérents');
  assert.deepEqual(await answer({ reply1: '200' }), ['questionnaire.2']);
  assert.deepEqual(await answer({ reply1: '5', reply2: '7' }), ['eligibility.3']);
  assert.deepEqual(await answer({ reply1: '42', reply4: 'lea@iroise.invalid' }), []);
  const deposit = await fileEverything(lead, dossier);
  await publish('Bénévoles');
  assert.match((await office.get(deposit)).text, /Adhérents\s*42.*lea@iroise/s);
  // What an expert's page, PDF, DOCX and zip are made from.
  assert.deepEqual((await entrustedDeposit(world.ctx, id))?.content.questionnaire?.answers, { 1: '42' });
  assert.doesNotMatch((await lead.get(`${dossier}/dossier/questionnaire`)).text, /Bénévoles/);
  const listed = async (query: string) =>
    (await exported(office, await office.get(`/instruction?${query}`))).map((row) => [
      row['Adhérents'],
      row['Sites'],
    ]);
  const column = `reponse-${call.slug}-1`;
  assert.deepEqual(await listed(`${column}-min=42&tri=-${column}`), [['42', '']]);
  assert.deepEqual(await listed(`${column}-min=43`), []);

  await office.post('/appels/brouillons', { act: 'erratum', kind: 'erratum', of: call.slug });
  const editor = `/appels/brouillons/${call.slug}/questionnaire`;
  const copy = { act: 'duplicate', key: '1', once: 'duplicate-1' };
  await office.post(editor, copy);
  await office.post(editor, copy);
  assert.equal(
    questionnaireIn(present(await findEditionDraft(world.ctx, call.slug), 'a draft').file).items.length,
    4,
  );
});
