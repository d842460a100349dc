// Arvelle owes 300 €, of which 100 € are received. Every action is about its membership.
import assert from 'node:assert/strict';
import { memberWords } from '#register/community/memberships/messages.ts';
import { membershipYear } from '#register/community/memberships/queries.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { mergeProfiles, separateProfile } from '../../harness/merge-steps.ts';
import { applyPreview, uploadPeople } from '../../harness/subscriber-steps.ts';
import { rowsOf, save, undo } from '../../harness/table-steps.ts';
import type { SeenPage } from '../../harness/visitor.ts';
import type { Action, Pick, Standing, Subject } from './subject.ts';
import { type Team, teamOn } from './team.ts';

export interface Life extends Team {
  /** The memberships' ids, by member. */
  readonly ids: Readonly<Record<string, string>>;
}

const heading = 'Référence commande;Date de la commande;Statut de la commande;Raison sociale;Montant tarif';

/** Asked what a payment is, the team answers that it is one more. */
async function importFile({ team }: Life, lines: readonly string[]): Promise<SeenPage | null> {
  const page = await uploadPeople(team, `${membersPath}/import`, lines.join('\n'), { 'part-paid': 'part' });
  const asked = page.root.querySelectorAll('main input[value=add], main option[value=add]');
  if (asked.length === 0) return applyPreview(team, page);
  const answers = asked.map((one) => [(one.closest('select') ?? one).attributes['name'], 'add']);
  const check = page.root.querySelector('main button[value=preview]')?.text.trim() ?? '';
  return applyPreview(team, await team.send(page.form(check), Object.fromEntries(answers)));
}

const importPayments = (life: Life, rows: readonly string[]) => importFile(life, [heading, ...rows]);

function firstPayments(life: Life, pick: Pick): Promise<SeenPage | null> {
  return importPayments(life, [
    `9001;02/11/2026;Validé;Arvelle;${pick(30, 50)},00`,
    '9002;03/11/2026;Validé;Belcaire;250,00',
  ]);
}

function onSelection(noun: string, button: typeof memberWords.delete, leaves: Standing): Action<Life> {
  return {
    writers: ['/territoire/adherents/annulation', 'memberships.undone'],
    leaves,
    async play({ team, ids }) {
      const page = await team.get(`${membersPath}/selection/${noun}?ligne=${ids['Arvelle']}`);
      const done = await team.send(page.form(button));
      return () => team.send(done.form(memberWords.undo));
    },
  };
}

const memberOf = (pick: Pick, isBarred: boolean): string =>
  isBarred ? 'Corvane' : pick('Arvelle', 'Arvelle', 'Corvane');

export const dues: Subject<Life> = {
  async start(world) {
    const { api } = await teamOn(world);
    const ids: Record<string, string> = {};
    for (const [name, terms] of Object.entries({
      Arvelle: { duesCents: 30_000, partPaidCents: 10_000 },
      Corvane: { duesCents: 60_000 },
      Dorlisse: { duesCents: 20_000, paid: true, paidOn: '2026-02-03' },
      Belcaire: null,
    })) {
      const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'startup' });
      if (terms)
        ids[name] = (
          await api.done('POST', '/memberships', { actorId, year: 2026, notify: false, ...terms })
        ).id;
    }
    return async (copy) => ({ ...(await teamOn(copy)), ids });
  },
  actions: {
    'import payments': {
      writers: ['/territoire/adherents/annulation', 'memberships.undone'],
      async play(life, pick) {
        const done = (await firstPayments(life, pick)) ?? assert.fail('nothing to import');
        return () => life.team.send(done.form(memberWords.undo));
      },
    },
    'mark a selection as paid': onSelection('paiement', memberWords.markPaid, 'settled'),
    'delete a selection': onSelection('suppression', memberWords.delete, 'removed'),
    'mark as paid in a cell': {
      writers: ['/territoire/acteurs/annulation.json', 'change.undone'],
      leaves: 'settled',
      async play({ team }) {
        const [row] = await rowsOf(team, 'q=Arvelle&colonne=dues_paid_2026');
        const saved = await save(team, [row, { dues_paid_2026: 'Oui' }]);
        return () => undo(team, saved);
      },
    },
    'mark as paid through the API': {
      writers: [],
      leaves: 'settled',
      async play({ api, ids }) {
        const mark = (paid: boolean) =>
          api.done('PATCH', `/memberships/${ids['Arvelle']}`, { paid, notify: false });
        await mark(true);
        return () => mark(false);
      },
    },
    'merge two members': {
      writers: ['/acteurs/:slug/separation', 'actors.unmerged'],
      leaves: 'settled',
      async play({ team }) {
        await mergeProfiles(team, ['arvelle', 'dorlisse'], 'Arvelle');
        return () => separateProfile(team, 'dorlisse');
      },
    },
  },
  imports: {
    'import payments': { writers: ['/territoire/adherents/import'], play: firstPayments },
    'import what was received': {
      writers: ['/territoire/adherents/import'],
      play: (life, pick) =>
        importFile(life, [
          'Organisation;Cotisation;Montant versé',
          `Corvane;600;${pick(250, 300)}`,
          'Belcaire;250;250',
        ]),
    },
  },
  others: {
    'name the payer': ({ api, ids }, pick, left) =>
      api.done('PATCH', `/memberships/${ids[memberOf(pick, left === 'removed')]}`, {
        name: pick('Ada Fictive', 'Bob Fictif'),
      }),
    'import another payment': (life, pick, left) => {
      const order = pick(11, 12, 13, 14);
      return importPayments(life, [
        `91${order};${order}/11/2026;Validé;${memberOf(pick, left !== undefined)};${order},00`,
      ]);
    },
  },
  corrections: {
    'correct what was received': ({ api, ids }) =>
      api.done('PATCH', `/memberships/${ids['Corvane']}`, { partPaidCents: 2500 }),
    'correct an imported amount': async ({ api }) => {
      const [{ id }] = await api.all('/memberships?member=Belcaire');
      await api.done('PATCH', `/memberships/${id}`, { duesCents: 2500, notify: false });
    },
  },
  read: async ({ api, world }) => [...(await api.all('/memberships')), await membershipYear(world.ctx, 2026)],
};
