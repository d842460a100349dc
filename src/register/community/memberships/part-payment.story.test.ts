import assert from 'node:assert/strict';
import { formatAmount } from '#kit/base/money.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs, faultyFields } from '../../../../test/harness/api-client.ts';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import { exported } from '../../../../test/harness/list-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { storedMail, storedRow } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { companySettingsPath } from '../companies/settings.rules.ts';
import { mergedDuesWords } from './merges.messages.ts';
import { memberWords } from './messages.ts';
import { membershipYear, readMemberships } from './queries.ts';
import { duplicatesIfMerged, membersPath } from './rules.ts';

onPeople(
  'dues that are paid in part show the rest in the list, the receipt and the reminder',
  async (world) => {
    const { id: actorId, email, team } = await companyWithManager(world);
    const api = await apiAs(world, 'territory-lead');
    const { id } = await api.done('POST', '/memberships', {
      actorId,
      year: 2026,
      duesCents: 60_000,
      notify: false,
    });
    const [path, form] = [`/memberships/${id}`, `${membersPath}/${id}`];
    assert.deepEqual(faultyFields(await api.send('PATCH', path, { partPaidCents: 70_000 })), [
      'partPaidCents',
    ]);
    await saveForm(team, `${form}/paiements/nouveau`, { cents: '250' });
    assert.match(
      (await team.get(membersPath)).root.querySelector('.list tbody tr')?.text ?? '',
      /600.*250.*350/s,
    );
    const listed = await team.get(`${membersPath}?fiche=${id}`);
    listed.shows(memberWords.paidInPart.fr(1), memberWords.paidNothing.fr(0), memberWords.owed.fr('350'));
    assert.ok(listed.root.querySelector('.list tbody tr')?.text.includes(memberWords.partPaid.fr));
    assert.deepEqual(JSON.parse(listed.root.querySelector('#grid-data')?.text ?? '').rows[0].shownAs, {
      dues_paid_2026: { [memberWords.unpaid.fr]: memberWords.partPaid.fr },
    });
    assert.equal((await team.get(form)).form(memberWords.save).fields['dues'], '600');
    await api.done('PATCH', path, { name: 'Karim Belval' });
    assert.match((await team.get(`/territoire/personnes/${id}`)).text, /250.*350/s);
    const [row] = await exported(team, await team.get(`${membersPath}?paiement=non`));
    assert.equal(row?.['Paiement'], memberWords.partPaid.fr);
    assert.deepEqual(
      Object.values(row ?? {})
        .slice(-4, -2)
        .map(Number),
      [250, 350],
    );
    assert.partialDeepStrictEqual(await membershipYear(world.ctx, 2026), {
      duesPaidCents: 25_000n,
      unpaid: 1,
    });

    await team.send((await team.get(form)).form(memberWords.issueReceipt));
    const receipt = await storedRow(world, 'register.dues_receipt', { cents: 25_000 });
    assert.match(String(receipt['document']), /600.*250.*350/);
    assert.equal((await team.raw(`${form}/recu`)).status, 200);
    await saveForm(team, companySettingsPath, { reminderDays: '20', paymentDetails: 'Par chèque' });
    world.at('2026-12-20T10:00:00Z');
    await runTask(world, 'memberships.reminders');
    assert.match((await storedMail(world, { to: email, body: 'Par chèque' })).body, /250.*600.*350/);

    const lead = await world.enter('mandate/territory-lead');
    const read = async () => (await apiAs(world, 'territory-lead')).done('GET', path);
    for (const [cell, partPaidCents] of [
      ['Oui', null],
      ['Non', 25_000],
    ] as const) {
      await save(lead, [(await rowsOf(lead))[0], { dues_paid_2026: cell }]);
      assert.partialDeepStrictEqual(await read(), { partPaidCents });
    }
    const renewal = await lead.get(`${membersPath}/selection/renouvellement?ligne=${id}`);
    await lead.send(renewal.form(memberWords.renew));
    await storedRow(world, 'register.membership', { year: 2027, part_paid_cents: null });

    await saveForm(lead, `${form}/paiements/nouveau`, { cents: '350' });
    assert.partialDeepStrictEqual(await read(), { paid: true, partPaidCents: null });
    await runTask(world, 'memberships');
    await storedRow(world, 'register.dues_receipt', { number: 2, cents: 60_000 });
  },
);

onPeople('a merge keeps the membership that is paid in part', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  for (const [name, partPaidCents] of [
    ['Arvelle', null],
    ['Corvane', 25_000],
  ] as const) {
    const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'startup' });
    await api.done('POST', '/memberships', { actorId, year: 2026, duesCents: 60_000, partPaidCents });
  }
  assert.partialDeepStrictEqual(duplicatesIfMerged(await readMemberships(world.ctx)), [
    { organisation: 'Arvelle' },
  ]);
});

onPeople(
  'a merge says that both paid, and the panel of an unlisted member shows its balance',
  async (world) => {
    const api = await apiAs(world, 'territory-lead');
    const team = await world.enter('mandate/territory-lead');
    const terms = { year: 2026, duesCents: 60_000, notify: false };
    for (const name of ['Arvelle', 'Corvane']) {
      const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'startup' });
      await api.done('POST', '/memberships', { ...terms, actorId, paid: true });
    }
    const amount = formatAmount(60_000n, 'fr');
    (await team.get('/acteurs/doublons/arvelle/corvane')).shows(
      mergedDuesWords.bothPaid.fr(2026, `Arvelle (${amount}), Corvane (${amount})`),
    );
    const { id } = await api.done('POST', '/memberships', {
      ...terms,
      organisation: 'Hexalp',
      partPaidCents: 25_000,
    });
    assert.match(
      (await team.get(`${membersPath}?fiche=${id}`)).text,
      /Cotisation 2026 · 600.* · déjà reçu.*250.*350/,
    );
  },
);
