import assert from 'node:assert/strict';
import { countSubscribers } from '#register/public.ts';
import { finishRestore } from '#site/restore/finish.actions.ts';
import { readObligations } from '#site/restore/queries.ts';
import { neverRestored } from '#site/restore/rules.ts';
import { eraseAddress } from '../../../../test/harness/community-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { outbox, storedRow } from '../../../../test/harness/stored.ts';
import { previewAnnouncement, startExternal } from '../../../../test/harness/support-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { countedBlock } from '../dossier/embeds/resolve.queries.ts';
import { personalWords as w } from '../letters/offers/personal.messages.ts';
import { countPersonalSupporters } from '../letters/offers/queries.ts';
import { campaignWords } from './messages.ts';

onPeople('people support in their own name, and are counted once and never named', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const dossier = await startExternal(lead);
  await lead.send((await previewAnnouncement(lead, dossier)).form(campaignWords.publish));
  const id = String((await storedRow(world, 'label.announcement'))['candidature_id']);
  const count = (): Promise<number> => countPersonalSupporters(world.ctx, id);
  const ask = async (email: string, news = false): Promise<SeenPage> => {
    const form = await visitor.follow(await visitor.get(`${dossier}/soutenir`), w.title);
    await visitor.send(form.form(w.send), { name: 'Zqmark Fictif', email, news });
    const body = (await outbox(world, { to: email })).at(-1)?.body ?? '';
    return visitor.get(/\/candidatures\/\S+/.exec(body)?.[0] ?? assert.fail(email));
  };
  const confirm = async (page: SeenPage): Promise<SeenPage> => visitor.send(page.form(w.confirm));

  const first = await ask('ana@exemple.invalid', true);
  assert.deepEqual([await count(), await countSubscribers(world.ctx)], [0, null]);
  assert.equal((await visitor.raw(`/lettres/propositions/${first.path.split('/').at(-1)}`)).status, 404);
  for (const _ of [1, 2]) await confirm(first);
  await storedRow(world, 'register.subscriber', { email: 'ana@exemple.invalid', consent_source: 'support' });
  await confirm(await ask('ana+bis@exemple.invalid'));
  const leo = await confirm(await ask('leo@exemple.invalid'));
  await confirm(await ask('zoe@exemple.invalid'));
  assert.equal(await count(), 3);
  await visitor.send(leo.form(w.withdraw));
  for (const page of [await visitor.get(dossier), await lead.get(`${dossier}/dossier/lettres`)]) {
    page.shows(w.count.fr(2));
    page.lacks('Zqmark');
  }

  await eraseAddress(world, 'zoe@exemple.invalid');
  assert.equal(await count(), 1);
  await confirm(await ask('zoe@exemple.invalid'));
  assert.equal(await count(), 2);

  await sqlOn(world, 'delete from label.letter_offer');
  const block = await countedBlock(world.ctx, { id }, 'community');
  assert.deepEqual(
    block?.fr.items.map(({ text }) => text),
    ['1', '2'],
  );

  await lead.send(
    (await previewAnnouncement(lead, dossier, { takesPersonal: false })).form(campaignWords.publish),
  );
  (await visitor.get(`${dossier}/soutien-personnel`)).shows(w.closed);
  assert.equal(await count(), 2);

  // The backup was taken before Léo withdrew.
  const found = [{ ...(await readObligations(world.ctx, neverRestored)), at: 0, seq: 1 }];
  await sqlOn(world, 'update label.announcement set personal_supporters = 3');
  await finishRestore(world.ctx, { backupAt: world.ctx.now(), seq: 0, found, mode: 'live' });
  assert.equal(await count(), 2);
});
