// What writes a membership, with its effect on the separate count, and the tests of the writers that have no move.
import assert from 'node:assert/strict';
import { memberWords } from '#register/community/memberships/messages.ts';
import { panelWords } from '#register/directory/panel/messages.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { previewList } from '../../harness/community-steps.ts';
import { mergeProfiles, separateProfile } from '../../harness/merge-steps.ts';
import { runTask } from '../../harness/scheduler.ts';
import { rowsOf, save, undo } from '../../harness/table-steps.ts';
import type { SeenPage } from '../../harness/visitor.ts';
import { type Account, type Life, members, owed } from './dues-life.ts';

export interface Move {
  /** Routes, their actions as `route action`, and source files. */
  readonly routes: readonly string[];
  isOffered(account: Account): boolean;
  play(life: Life, account: Account): Promise<unknown>;
}

const [form, patch] = [`POST ${members}/:id`, 'PATCH /api/v1/memberships/:id'];
const table = 'POST /territoire/acteurs';
const always = (): boolean => true;

async function typeCell({ team }: Life, { name }: Account, cells: Record<string, string>) {
  const row = (await rowsOf(team)).find((one) => JSON.stringify(one).includes(name));
  return save(team, [row ?? assert.fail(`${name} is not in the table`), cells]);
}

/** Through the form, the API or, where the field has one, its cell. */
async function write(life: Life, account: Account, ways: { form?: object; API: object; cell?: object }) {
  const way = life.pick(...Object.keys(ways));
  if (way === 'form') await saveForm(life.team, `${members}/${account.id}`, ways.form);
  else if (way === 'API') await life.api.done('PATCH', `/memberships/${account.id}`, ways.API);
  else await typeCell(life, account, ways.cell);
}

const writeDues = (life: Life, account: Account) =>
  write(life, account, {
    form: { dues: String(account.dues) },
    API: { duesCents: account.dues * 100 },
    cell: { dues_2026: String(account.dues) },
  });

const writeTotal = (life: Life, account: Account) =>
  write(life, account, {
    API: { partPaidCents: account.received * 100 },
  });

/** As proposed. Null if the preview asks a question that has no answer, or has nothing to import. */
async function importFile({ team }: Life, file: string): Promise<SeenPage | null> {
  const preview = await previewList(team, `${members}/import`, file, { 'part-paid': 'part' });
  const button = memberWords.importCount.fr(1);
  return preview.root.querySelectorAll('button').some((one) => one.text.trim() === button)
    ? team.submit(preview, button)
    : null;
}

async function perhapsUndo(life: Life, account: Account, before: Account, undoIt: () => Promise<unknown>) {
  if (life.pick('kept', 'kept', 'undone') === 'kept') return;
  await life.check();
  await undoIt();
  Object.assign(account, before);
}

function tick(account: Account): Account {
  const before = structuredClone(account);
  Object.assign(account, { ticked: owed(account), received: account.dues });
  return before;
}

const imports = [
  `POST ${members}/import`,
  `POST ${members}/import/apercu`,
  'register/community/memberships/import/actions.ts',
];

export const moves: Record<string, Move> = {
  'record an instalment': {
    routes: [form, patch, 'register/community/memberships/actions.ts'],
    isOffered: (account) => owed(account) > 20,
    play(life, account) {
      account.received += 17;
      return writeTotal(life, account);
    },
  },
  'correct the total received': {
    routes: [form, patch],
    isOffered: (account) => owed(account) > 0 && account.received > 20,
    play(life, account) {
      account.received -= 9;
      return writeTotal(life, account);
    },
  },
  'mark as paid, perhaps by mistake': {
    routes: [form, patch, `${table}/cellules.json`, 'register/community/memberships/cells.actions.ts'],
    isOffered: (account) => owed(account) > 0,
    async play(life, account) {
      const before = tick(account);
      await write(life, account, {
        form: { paid: 'yes' },
        API: { paid: true },
        cell: { dues_paid_2026: 'Oui' },
      });
      if (life.pick('kept', 'unticked', 'unticked') === 'kept') return;
      await life.check();
      await write(life, account, {
        API: { paid: false },
        cell: { dues_paid_2026: 'Non' },
      });
      Object.assign(account, before);
    },
  },
  'mark a selection as paid': {
    routes: [`POST ${members}/selection/paiement`, `POST ${members}/annulation`],
    isOffered: (account) => owed(account) > 0,
    async play(life, account) {
      const before = tick(account);
      const page = await life.team.get(`${members}/selection/paiement?ligne=${account.id}`);
      const done = await life.team.send(page.form(memberWords.markPaid));
      await perhapsUndo(life, account, before, () => life.team.send(done.form(memberWords.undo)));
    },
  },
  'mark as paid from the table or the profile': {
    routes: [`${table}/selection/adhesion`, 'action payment'],
    isOffered: (account) => owed(account) > 0,
    async play({ team, pick }, account) {
      tick(account);
      const selection = `/territoire/acteurs/selection/adhesion?selection=tout&q=${account.name}`;
      if (pick('table', 'profile') === 'table') return saveForm(team, selection, { action: 'markPaid' });
      const profile = await team.get(`/acteurs/${account.slug}`);
      return team.send(profile.form(`${panelWords.markPaid.fr}, Cotisation 2026`));
    },
  },
  'raise the dues': {
    routes: [form, patch],
    isOffered: ({ ticked }) => ticked === 0,
    play(life, account) {
      account.dues += 60;
      return writeDues(life, account);
    },
  },
  'lower the dues to what was received': {
    routes: [`${table}/annulation.json`, 'register/team-table/table/undo.actions.ts'],
    isOffered: (account) => owed(account) > 0,
    async play(life, account) {
      const before = structuredClone(account);
      account.dues = account.received;
      const saved = await typeCell(life, account, { dues_2026: String(account.dues) });
      await perhapsUndo(life, account, before, () => undo(life.team, saved));
    },
  },
  // The only amount of that payment is the dues, so this is how its amount is corrected.
  'correct the amount that was marked as paid': {
    routes: [form, patch],
    isOffered: ({ ticked }) => ticked > 0,
    play(life, account) {
      for (const key of ['dues', 'received', 'ticked']) account[key] += 5;
      return writeDues(life, account);
    },
  },
  'change the category': {
    routes: [form, patch],
    isOffered: always,
    play(life, account) {
      const category = `Collège ${life.nextNumber()}`;
      return write(life, account, {
        form: { category },
        API: { category },
        cell: { member_category_2026: category },
      });
    },
  },
  'import the balance': {
    routes: imports,
    // A balance as large as an earlier payment would be asked about.
    isOffered: (account) => owed(account) > 0 && ![17, 100, 130].includes(owed(account)),
    async play(life, account) {
      const before = structuredClone(account);
      const file = `Société;Montant;Référence;Statut\n${account.name};${owed(account)};R-${life.nextNumber()};Payé`;
      account.received = account.dues;
      account.files.push(file);
      const done = await importFile(life, file);
      if (done) await perhapsUndo(life, account, before, () => life.team.send(done.form(memberWords.undo)));
    },
  },
  'import a total, correct it, and import it again': {
    routes: imports,
    isOffered: (account) => owed(account) > 50,
    async play(life, account) {
      account.received += 41 + life.nextNumber() / 4;
      const file = `Société;Cotisation;Versé\n${account.name};${account.dues};${account.received}`;
      await importFile(life, file);
      await life.check();
      account.received -= 30;
      await writeTotal(life, account);
      await importFile(life, file);
    },
  },
  'import an earlier file again': {
    routes: imports,
    isOffered: ({ files }) => files.length > 0,
    play: (life, { files }) => importFile(life, files[0]),
  },
  'merge and separate': {
    routes: ['POST /acteurs/doublons/:a/:b/fusion', 'POST /acteurs/:slug/separation'],
    isOffered: always,
    async play(life, account) {
      const other = life.accounts.find((one) => one !== account);
      await mergeProfiles(life.team, [life.accounts[0].slug, life.accounts[1].slug], account.name);
      await life.check();
      await separateProfile(life.team, other.slug);
    },
  },
  'delete and undo': {
    routes: [`POST ${members}/selection/suppression`],
    isOffered: always,
    async play(life, account) {
      const { team, pick } = life;
      if (pick('cell', 'selection') === 'cell')
        return undo(team, await typeCell(life, account, { member_2026: '' }));
      const page = await team.get(`${members}/selection/suppression?ligne=${account.id}`);
      return team.send((await team.send(page.form(memberWords.delete))).form(memberWords.undo));
    },
  },
  'renew, and let the job run': {
    routes: [
      `POST ${members}/selection/renouvellement`,
      'register/community/memberships/announcements.actions.ts',
    ],
    isOffered: always,
    async play({ team, world }, { id }) {
      await team.send(
        (await team.get(`${members}/selection/renouvellement?ligne=${id}`)).form(memberWords.renew),
      );
      await runTask(world, 'memberships');
    },
  },
};

const story = (name: string): string => `src/register/${name}.story.test.ts`;

/** The writers that have no move, by the test file that covers them. */
export const coveredElsewhere: Record<string, string[]> = {
  'src/register/community/memberships/payments/repeats.story.test.ts': [
    'register/community/memberships/payments/repeats.actions.ts',
  ],
  [story('community/memberships/payments/receipts')]: [
    'register/community/memberships/outdated-receipts.actions.ts',
  ],
  [story('community/memberships/payments/payments')]: [
    `POST ${members}/:id/paiements/nouveau`,
    `POST ${members}/:id/paiements/:payment`,
    'action undo',
    'action receipt',
    'POST /api/v1/memberships',
    'register/community/memberships/payments/actions.ts',
    'register/community/memberships/payments/writes.actions.ts',
  ],
  [story('community/memberships/memberships')]: [`POST ${members}/nouvelle`, `POST ${members}/affichage`],
  [story('community/memberships/dues')]: [
    `POST ${members}/selection/courriel`,
    'register/community/memberships/linking.actions.ts',
    'register/community/memberships/reminders.actions.ts',
  ],
  [story('imports/dues/sheet')]: ['register/imports/undo.actions.ts'],
  [story('directory/panel/panel')]: [`POST ${members}`, 'action dues'],
  [story('for-companies/joining/joining')]: [
    'POST /mon-entreprise/adhesion',
    'POST /territoire/adherer',
    'register/for-companies/joining/actions.ts',
    'register/for-companies/submissions/memberships.actions.ts',
    'register/for-companies/submissions/decisions.actions.ts',
  ],
  [story('directory/persons/list')]: [
    'register/directory/persons/edit.actions.ts',
    'register/community/companies/people.writes.ts',
  ],
  [story('community/subscribers/new-address')]: ['register/community/subscribers/writes.ts'],
  'src/app/api/v1/records.story.test.ts': ['DELETE /api/v1/memberships/:id'],
  'src/app/example-year/example-year.story.test.ts': ['app/example-year/members.example.ts'],
};
