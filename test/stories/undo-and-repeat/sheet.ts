// One sheet of companies, contacts and dues. Arvelle owes 300 €, of which 100 € are received, and Belcaire is only in the sheet.
import { membershipYear } from '#register/community/memberships/queries.ts';
import { confirmImport } from '../../harness/import-steps.ts';
import { previewed, undo } from '../../harness/list-versions.ts';
import type { SeenPage } from '../../harness/visitor.ts';
import { dues, type Life } from './dues.ts';
import type { Pick, Subject } from './subject.ts';

async function importSheet({ team }: Life, pick: Pick): Promise<SeenPage | null> {
  const rows = [
    'Entreprise;Contact;Email;Cotisation 2026;Montant payé;Date de paiement',
    `Arvelle;Ada Fictive;ada@arvelle.example;300;${pick(30, 50)};02/11/2026`,
    'Belcaire;Bob Fictif;bob@belcaire.example;250;250;03/11/2026',
    `Estival;Eva Fictive;eva@estival.example;120;${pick('120;04/11/2026', ';')}`,
    'Falun;Fred Fictif;fred@falun.example;;;',
  ];
  const answers = { 'dues-part-paid': 'part', 'dues-total-or-instalment': 'add', 'dues-differs': 'keep' };
  const preview = await previewed(team, rows.join('\n'), 'suivi.csv', answers);
  return preview.root.querySelector('form[action$="/application"] button')
    ? confirmImport(team, preview)
    : null;
}

export const sheet: Subject<Life> = {
  ...dues,
  actions: {
    'import a sheet': {
      writers: ['/acteurs/imports/:id/annulation', 'import.undone', 'memberships.undone'],
      async play(life, pick) {
        const done = await importSheet(life, pick);
        return async () => done && undo(life.team, done);
      },
    },
  },
  imports: { 'import a sheet': { writers: ['/acteurs/imports', 'import.applied'], play: importSheet } },
  async read({ api, world }) {
    const actors = await api.all('/actors');
    const owned = [...(await api.all('/contacts')), ...(await api.all('/memberships'))];
    const nameOf = (id: string): string => actors.find((one) => one.id === id)?.name;
    const named = owned.map((one) => ({ ...one, actorId: nameOf(one.actorId) }));
    return [...actors, ...named, await membershipYear(world.ctx, 2026)];
  },
};
