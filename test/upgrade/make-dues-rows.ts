// Writes earlier-rows/c2007be21-dues.json.br: dues in each state that release 0.9 could store, and what it answered. Runs in its checkout.
import { pathToFileURL } from 'node:url';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { membershipYear } from '#register/public.ts';
import { apiAs } from '../harness/api-client.ts';
import { previewList } from '../harness/community-steps.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import { worldOn } from '../harness/world.ts';
import { dump, writeSnapshot } from './snapshot.ts';

const source = await openPglite({ folder: null, template: null });
await migrate(source, new Date('2026-11-23T08:00:00Z'));
const world = worldOn(source, { example: true, sandbox: false });
await loadPeopleExample({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];

const part = { duesCents: 30_000, partPaidCents: 10_000 };
const paid = { duesCents: 30_000, paid: true, paidOn: '2026-03-14', paymentReference: 'R-1' };
const members: Record<string, [terms: object, cells?: Record<string, string>]> = {
  Unpaid: [{ duesCents: 30_000 }],
  Free: [{ duesCents: 0 }],
  Offered: [{ duesCents: 0, paid: true }],
  Paid: [paid],
  Unpriced: [{ paid: true }],
  Open: [{ partPaidCents: 5000 }],
  Part: [part],
  Ticked: [part, { dues_paid_2026: 'Oui' }],
  Unticked: [paid, { dues_paid_2026: 'Non' }],
  Lowered: [part, { dues_2026: '100' }],
  Below: [part, { dues_2026: '80' }],
  Replaced: [part],
};
for (const [name, [terms, cells]] of Object.entries(members)) {
  const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'startup' });
  const { id } = await api.done('POST', '/memberships', { actorId, year: 2026, ...terms });
  if (cells) await save(team, [(await rowsOf(team)).find((row) => row.id === actorId), cells]);
  if (['Paid', 'Part', 'Ticked', 'Lowered'].includes(name))
    await team.send((await team.get(`${membersPath}/${id}`)).form(memberWords.issueReceipt));
}
const file = 'Société;Montant;Statut\nReplaced;200;Payé\nImported;70;Payé';
await team.submit(await previewList(team, `${membersPath}/import`, file), memberWords.importCount.fr(2));

const answers = [
  { path: '/api/v1/memberships', data: await api.all('/memberships') },
  { path: membersPath, data: String((await membershipYear(world.ctx, 2026))?.duesPaidCents) },
];
writeSnapshot(pathToFileURL('test/upgrade/earlier-rows/c2007be21-dues.json.br'), {
  content: 'example',
  takenAt: world.ctx.now().toISOString(),
  files: {},
  answers,
  ...(await dump(source)),
});
process.exit(0);
