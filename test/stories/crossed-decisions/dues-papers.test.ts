// Random histories of dues. Whatever Totem prints is a stored payment or a sum of them, and one receipt at most attests each payment.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { paymentWords } from '#register/community/memberships/payments/messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { type ApiClient, apiAs } from '../../harness/api-client.ts';
import { exported } from '../../harness/list-steps.ts';
import { mergeProfiles, separateProfile } from '../../harness/merge-steps.ts';
import { sqlOn } from '../../harness/other-file.ts';
import { waitAMinute } from '../../harness/publishing-steps.ts';
import { runTask } from '../../harness/scheduler.ts';
import { seedsToPlay } from '../../harness/seeds.ts';
import { outbox } from '../../harness/stored.ts';
import type { SeenPage, Visitor } from '../../harness/visitor.ts';
import { onPeople, type World } from '../../harness/world.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 3);
const movesPerLife = 18;
const members = '/territoire/adherents';
const duesCents = 30_000;

interface Life {
  readonly world: World;
  readonly team: Visitor;
  readonly api: ApiClient;
  readonly companies: readonly Company[];
  pick<Choice>(choices: readonly Choice[]): Choice;
  /** Each payment has its own day and reference. */
  count: number;
  isMerged: boolean;
  /** The receipts and mails that were checked already. */
  receiptCount: number;
  mailCount: number;
}

interface Company {
  readonly actorId: string;
  /** Of its membership. */
  id: string;
}

interface Stored {
  readonly id: string;
  readonly membership: string;
  readonly cents: number;
  readonly day: string;
  readonly method: string;
  readonly reference: string;
}

const plain = (text: string): string => text.replace(/\s/g, ' ').replaceAll('−', '-');
const euros = (cents: number): string => plain(formatAmount(BigInt(Math.abs(cents)), 'fr'));
const dayText = (day: string): string => plain(formatPartialDate(day, 'fr'));
const total = (payments: readonly Stored[]): number => payments.reduce((sum, one) => sum + one.cents, 0);

function storedPayments(world: World): Promise<Stored[]> {
  return sqlOn<Stored>(
    world,
    `select p.id, m.id as membership, cents::int, p.paid_on::text as day, method, reference from register.dues_payment as p
     join register.membership as m on m.id = membership_id where not is_removed and deleted_at is null order by 4`,
  );
}

/** The export's rows, each with the stored payments that it should give. A duplicate's count for the only row. */
async function accounts({ world, team, api }: Life) {
  const [rows, stored] = [await exported(team, await team.get(members), 'csv'), await storedPayments(world)];
  const held = await api.all('/memberships');
  const counted =
    rows.length === held.length ? held : [held.find((one) => one.paid || one.partPaidCents) ?? held[0]];
  const paymentsOf = (id: string) => stored.filter((one) => rows.length === 1 || one.membership === id);
  return { rows, held: counted.map(({ id }) => ({ id, payments: paymentsOf(id) })) };
}

function details(life: Life): Record<string, string> {
  life.count += 1;
  return {
    paidOn: new Date(Date.UTC(2026, 0, 1 + life.count * 5)).toISOString().slice(0, 10),
    paymentMethod: life.pick(['chèque', 'virement']),
    paymentReference: `REF${life.count}X`,
  };
}

function press(team: Visitor, page: SeenPage, label: string): Promise<SeenPage> | undefined {
  const isOffered = page.root.querySelectorAll('button').some((one) => one.text.trim() === label);
  return isOffered ? team.submit(page, label) : undefined;
}

type Account = Awaited<ReturnType<typeof accounts>>['held'][number];

/** A move that does not apply does nothing, and one that is refused must change nothing. */
const moves: Record<string, (life: Life, account: Account) => Promise<SeenPage | undefined> | undefined> = {
  pay: (life, { id }) =>
    saveForm(life.team, `${members}/${id}/paiements/nouveau`, {
      cents: life.pick(['70', '110', '185,50']),
      ...details(life),
    }),
  'mark as paid': (life, { id }) =>
    saveForm(life.team, `${members}/selection/paiement?ligne=${id}`, details(life), memberWords.markPaid.fr),
  refund: (life, { id }) =>
    saveForm(life.team, `${members}/${id}/paiements/nouveau?type=remboursement`, {
      cents: life.pick(['25', '70']),
      ...details(life),
    }),
  correct: (life, { id, payments }) =>
    payments[0] &&
    saveForm(
      life.team,
      `${members}/${id}/paiements/${life.pick(payments).id}`,
      life.pick([{ cents: '41' }, { paidOn: details(life)['paidOn'] }]),
    ),
  'delete a payment': async ({ team, pick }, { id, payments }) => {
    if (payments.length === 0) return undefined;
    const payment = pick(payments);
    const label = paymentWords[payment.cents < 0 ? 'removeRefund' : 'remove'].fr;
    return team.submit(await team.get(`${members}/${id}/paiements/${payment.id}`), label);
  },
  'delete the membership and enter it again': async (
    { team, api, companies, isMerged },
    { id, payments },
  ) => {
    const company = companies.find((one) => one.id === id);
    if (isMerged || !company) return undefined;
    await api.done('DELETE', `/memberships/${id}`);
    company.id = (
      await api.done('POST', '/memberships', {
        actorId: company.actorId,
        year: 2026,
        duesCents,
        notify: false,
      })
    ).id;
    for (const { cents, day, method, reference } of payments.filter((one) => one.cents > 0))
      await saveForm(team, `${members}/${company.id}/paiements/nouveau`, {
        ...{ cents: String(cents / 100).replace('.', ','), isConfirmed: 'yes' },
        ...{ paidOn: day, paymentMethod: method, paymentReference: reference },
      });
    return undefined;
  },
  'merge or separate': async (life) => {
    life.isMerged = !life.isMerged;
    await (life.isMerged
      ? mergeProfiles(life.team, ['kerlum', 'orvalys'], 'Kerlum')
      : separateProfile(life.team, 'orvalys'));
    return undefined;
  },
  issue: async ({ team }, { id, payments }) => {
    await press(team, await team.get(`${members}/${id}`), memberWords.issueReceipt.fr);
    if (total(payments) > 0) (await team.get(`${members}/${id}`)).link(memberWords.receipt);
    return undefined;
  },
  'let the job run': ({ world }) => runTask(world, 'memberships').then(() => undefined),
};

/** Each payment's amount follows or precedes its day, and no other amount or day is printed. */
function gives(text: string, payments: readonly Stored[]): boolean {
  const sum = total(payments);
  const allowed = [duesCents, sum, sum - duesCents, ...payments.map((one) => one.cents)].map(euros);
  const amounts = text.match(/\d+(?:,\d\d)? €/g) ?? [];
  const days = text.match(/\d+(?:er)? \p{L}+ 2026/gu) ?? [];
  const isListed = ({ cents, day }: Stored): boolean =>
    new RegExp(`${euros(cents)}[^€\\d]*${dayText(day)}|\\b${dayText(day)}[^€]*${euros(cents)}`).test(text);
  return (
    amounts.every((one) => allowed.includes(one)) &&
    days.length === payments.length &&
    payments.every(isListed)
  );
}

async function check(life: Life): Promise<void> {
  const { world, team } = life;
  const { rows, held } = await accounts(life);
  const receipts = (
    await sqlOn<{ number: number; document: string }>(
      world,
      'select number, document from register.dues_receipt order by 1',
    )
  ).map(({ number, document }) => ({ number, text: plain(JSON.stringify(JSON.parse(document).blocks)) }));
  const mails = (await outbox(world))
    .map(({ body }) => plain(body.split('\n---')[0]))
    .filter((body) => body.includes('adhère à'));
  for (const text of [
    ...receipts.slice(life.receiptCount).map((one) => one.text),
    ...mails.slice(life.mailCount),
  ])
    assert.ok(
      held.some(({ payments }) => gives(text, payments)),
      `not the stored payments: ${text}`,
    );
  Object.assign(life, { receiptCount: receipts.length, mailCount: mails.length });

  const standing = receipts.filter(
    ({ number }) => !receipts.some(({ text }) => new RegExp(`reçu n° ${number}\\b`).test(text)),
  );
  for (const { id, payments } of held) {
    const page = await team.get(`${members}/${id}`);
    const table = page.root.querySelectorAll('table').find((one) => one.text.includes('REF'));
    const cells = table?.querySelectorAll('th, td').filter((one) => !one.querySelector('a')) ?? [];
    assert.ok(
      gives(plain(cells.map((one) => one.text).join(' ; ')), payments),
      `the page of ${id}: ${table?.text}`,
    );
    const lines = payments
      .map((one) => `${one.day} | ${(one.cents / 100).toFixed(2)} | ${one.method}`)
      .join(' ; ');
    const row = rows.find((one) => one['Détail des paiements'] === lines);
    assert.equal(Math.round(Number(row?.['Montant payé'].replace(',', '.')) * 100), total(payments), lines);
    for (const { reference } of payments)
      assert.ok(
        standing.filter(({ text }) => text.includes(reference)).length <= 1,
        `${reference} is attested twice`,
      );
    if (page.root.querySelector('a[href$="/recu"]'))
      assert.ok(
        standing.some(({ text }) => gives(text, payments)),
        `the receipt of ${id} is cancelled or untrue`,
      );
  }
}

async function live(world: World, seed: number): Promise<void> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 200 });
  const pick = <Choice>(choices: readonly Choice[]): Choice => choices[(numbers.pop() ?? 0) % choices.length];
  const [api, team] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const companies: Company[] = [];
  for (const name of ['Kerlum', 'Orvalys']) {
    const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'startup' });
    await api.done('POST', '/contacts', { actorId, email: `compta@${name.toLowerCase()}.invalid` });
    const { id } = await api.done('POST', '/memberships', { actorId, year: 2026, duesCents, notify: false });
    companies.push({ actorId, id });
  }
  const life: Life = {
    world,
    team,
    api,
    companies,
    pick,
    count: 0,
    isMerged: false,
    receiptCount: 0,
    mailCount: 0,
  };
  const history = [`TOTEM_TEST_SEED=${seed} TOTEM_TEST_LIVES=1`];
  const names = [...Object.keys(moves), 'pay', 'issue', 'let the job run', 'merge or separate'];
  try {
    for (let count = 0; count < movesPerLife; count += 1) {
      const [{ held }, before] = [await accounts(life), await storedPayments(world)];
      const [name, account] = count < 2 ? ['pay', held[count]] : [pick(names), pick(held)];
      history.push(`${held.indexOf(account)}: ${name}`);
      waitAMinute(world);
      const page = await moves[name](life, account);
      const undone =
        page?.status === 200 &&
        pick([true, false, false, false]) &&
        (await press(team, page, memberWords.undo.fr));
      if (undone) history.push('undo');
      if (undone || page?.status === 422) assert.deepEqual(await storedPayments(world), before);
      else assert.equal(page?.status ?? 200, 200);
      await check(life);
    }
  } catch (error) {
    assert.fail(`${history.join('\n')}\n${(error as Error).stack}`);
  }
}

for (const firstSeed of seedsToPlay(1))
  for (let seed = firstSeed; seed < firstSeed + lives; seed += 1)
    onPeople(`what is printed of dues is what was paid (seed ${seed})`, (world) => live(world, seed));
