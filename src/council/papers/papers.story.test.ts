import assert from 'node:assert/strict';
import { addItem, convene, draftSitting, personalLinks } from '../../../test/harness/convocation-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { accepted, laterOn } from '../../../test/harness/own-council.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { lawful, sevenMembers } from '../../../test/harness/seven-members.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { itemPapersWords as w } from '../agenda/papers.messages.ts';
import { convocationWords } from '../convocations/messages.ts';
import { preparingRefusals, preparingWords } from '../publication/register.messages.ts';

async function drafted(world: World): Promise<{ clerk: Visitor; base: string; text: string }> {
  const clerk = await sevenMembers(world);
  const base = await draftSitting(clerk, { day: lawful });
  const item = await addItem(clerk, base, 'Halle', 'Une halle à rénover');
  const text = `${base}/textes/${item.path.match(/[\da-f-]{36}/)?.[0]}`;
  await accepted(clerk, text, { report: 'Prix plancher', visas: 'le devis', articles: 'Verser cent euros' });
  return { clerk, base, text };
}

story('a member reads the draft from the link, the notice, the meeting and the ballot', async (world) => {
  const { clerk, base, text } = await drafted(world);
  await convene(clerk, base);
  const visitor = world.visitor();
  const [link] = await personalLinks(visitor);
  const papers = `${base}/points/1/textes`;
  for (const path of [link, base, papers])
    (await visitor.get(path)).shows('Une halle à rénover', 'le devis', 'Verser cent euros').lacks('plancher');

  await clerk.send((await clerk.get(text)).form(preparingWords.save), { articles: 'Verser mille euros' });
  await accepted(clerk, text, { articles: 'Brouillon privé' });
  (await visitor.get(link)).shows('Verser mille euros').lacks('Brouillon privé');

  await laterOn(world, '2026-11-29T17:30:00Z');
  for (const seat of '1234') await accepted(clerk, `${base}/presences`, { arrived: seat });
  await accepted(clerk, `${base}/ouverture`);
  await accepted(clerk, `${base}/points/1/ouverture`);
  await accepted(clerk, `${base}/points/1/scrutin`, { mode: 'ordinary' });
  const late = await clerk.post(text, { articles: 'Trop tard', share: 'yes' });
  assert.deepEqual(late.refusals(preparingRefusals), { _form: 'TEXT_NOT_SHARED' });
  const member = await world.enter('mandate/council-president');
  (await member.follow(await member.get(`${base}/ma-place`), w.read)).shows(
    'Verser mille euros',
    w.asConvened,
  );

  assert.match(pdfText(await clerk.download(`${base}/convocation.pdf`)), /à rénover.*Verser cent euros/);
  for (const path of [`${papers}.pdf`, `${link}/points/1/textes.pdf`])
    assert.match(pdfText(await visitor.download(path)), /à rénover.*Verser mille euros/);
});

story('a draft that is not ticked stays private until the clerk shares it', async (world) => {
  const { clerk, base, text } = await drafted(world);
  const visitor = world.visitor();
  const papers = `${base}/points/1/textes`;
  assert.equal((await visitor.get(papers)).status, 404);
  await clerk.send((await clerk.get(`${base}/convocation`)).form(convocationWords.send), {
    [`text-${text.split('/').at(-1)}`]: false,
  });
  await clerk.send((await clerk.get(text)).form(preparingWords.save), {});
  for (const path of [base, papers]) (await visitor.get(path)).lacks('cent euros');
  await clerk.send((await clerk.get(text)).form(preparingWords.save), { share: true });
  (await visitor.get(papers)).shows('cent euros');
  assert.doesNotMatch(pdfText(await clerk.download(`${base}/convocation.pdf`)), /cent euros/);
});

story('a draft written before the upgrade is not ticked', async (world) => {
  const { clerk, base } = await drafted(world);
  await sqlOn(world, "update totem.migration set applied_at = '2026-11-23T20:00:00Z' where name > '1936'");
  (await clerk.get(`${base}/convocation`)).shows(w.wasPrivate);
  (await convene(clerk, base)).withStatus(200);
  assert.deepEqual(await storedRows(world, 'council.shared_text'), []);
});

story(
  'a closed committee’s papers are kept from the public, and from a member who has an interest',
  async (world) => {
    const { clerk, base } = await drafted(world);
    await convene(clerk, base);
    await sqlOn(world, "update council.assembly set open_to = 'members'");
    await accepted(clerk, `${base}/interets`, { rank: '1', seat: '1', kind: 'personal_interest' });
    const visitor = world.visitor();
    for (const reader of [visitor, await world.enter('mandate/council-president')])
      for (const name of ['textes', 'textes.pdf'])
        assert.equal((await reader.raw(`${base}/points/1/${name}`)).status, 404);
    const statuses: number[] = [];
    for (const link of await personalLinks(visitor))
      statuses.push((await visitor.raw(`${link}/points/1/textes.pdf`)).status);
    assert.deepEqual(statuses.sort(), [200, 200, 200, 200, 200, 200, 404]);
  },
);
