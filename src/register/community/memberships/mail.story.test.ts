import assert from 'node:assert/strict';
import type { Lang } from '#kit/base/i18n.ts';
import { mailedText } from '#kit/forms/mailed.ts';
import { uploadWords } from '#kit/imports/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { rowsIn } from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { outbox, storedRow } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { readCompanySettings } from '../companies/settings.queries.ts';
import { companySettingsPath } from '../companies/settings.rules.ts';
import { announceMemberships } from './announcements.actions.ts';
import { membershipColumns } from './cells.rules.ts';
import { memberWords } from './messages.ts';

const email = 'ana@alpha.invalid';

onPeople(
  'imports, their undo and a silent API call mail nobody; a form says whom it mails',
  async (world) => {
    const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
    await saveForm(team, '/acteurs/nouveau', { name: 'Alpha', kind: 'startup' });
    await saveForm(team, '/acteurs/alpha/contacts/nouveau', { name: 'Ana', email });
    const expect = async (paid: boolean, mails: number): Promise<void> => {
      await announceMemberships(world.ctx, 'http://localhost:3000');
      const stored = await storedRow(world, 'register.membership');
      assert.deepEqual([stored['paid'], (await outbox(world, { to: email })).length], [paid, mails]);
    };
    const importDues = async (status: string) => {
      const files = new File([`Organisation;Montant;Statut\nAlpha;150;${status}\n`], 'adherents.csv');
      const preview = await team.send(
        (await team.get('/territoire/adherents/import')).form(uploadWords.next),
        { files },
      );
      return team.send(preview.form(filled(memberWords.importCount, 1)));
    };
    await importDues('Non payée');
    await expect(false, 0);
    const imported = await importDues('Payée');
    await expect(true, 0);
    await team.send(imported.form(memberWords.undo));
    await expect(false, 0);

    const importCell = async (text: string) => {
      const [head = [], row = []] = await rowsIn(await team.download('/territoire/acteurs.csv'));
      const column = head.indexOf(membershipColumns(2026)[3]?.label.fr ?? '');
      return confirmImport(
        team,
        await judgeList(team, `${head.join(';')}\n${row.with(column, text).join(';')}\n`),
      );
    };
    await importCell('Oui');
    await expect(true, 0);
    const unpaid = await importCell('Non');
    await expect(false, 0);
    await team.post(`${unpaid.path.replace(/\?.*/, '')}/annulation`, {});
    await expect(true, 0);

    const { id } = await storedRow(world, 'register.membership');
    for (const paid of [false, true, false]) {
      await api.done('PATCH', `/memberships/${id}`, { paid, notify: false });
      await expect(paid, 0);
    }

    const note = (lang: Lang): string => mailedText({ to: 1 }, lang);
    const [row] = await rowsOf(team);
    (await team.get(`/territoire/acteurs?fiche=${row?.key}`)).shows(note);
    assert.ok((await save(team, [row, { dues_paid_2026: 'Oui' }])).message.includes(note('fr')));
    await expect(true, 1);
  },
);

onPeople(
  'membership mail starts off only on an instance that comes from format 4 or earlier',
  async (world) => {
    const isOnAfter = async (...upgrades: string[]): Promise<boolean> => {
      await sqlOn(world, `update totem.migration set applied_at = '2026-01-01'`);
      for (const first of upgrades)
        await sqlOn(
          world,
          `update totem.migration set applied_at = applied_at + interval '1 day' where name > $1`,
          [first],
        );
      return (await readCompanySettings(world.ctx)).mailsMembers;
    };
    assert.deepEqual(
      [await isOnAfter(), await isOnAfter('1326'), await isOnAfter('0981', '1326'), await isOnAfter('0981')],
      [true, true, true, false],
    );
    await saveForm(await world.enter('mandate/territory-lead'), companySettingsPath, { mailsMembers: 'yes' });
    assert.equal(await isOnAfter('0981'), true);
  },
);
