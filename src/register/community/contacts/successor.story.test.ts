import assert from 'node:assert/strict';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { invitationStates } from '#register/for-companies/survey/messages.ts';
import { remarkWords } from '#register/imports/rows.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { undo as undoImport } from '../../../../test/harness/list-versions.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { createSurvey, downloadLinks } from '../../../../test/harness/survey-steps.ts';
import { rowsOf, save, undo } from '../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { addressQuestionWords } from './address-questions.messages.ts';
import { addressQuestionsPath, mailStatusPath } from './paths.rules.ts';

onPeople(
  'a successor gets neither the phone number nor the job title, and an undo restores them',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const head = 'Nom;Type;E-mail du contact;Contact;Fonction;Téléphone\nAlgolab;PME;maud@algolab.example';
    const maud = { phone: '01 99 00 12 34', job_title: 'DG' };
    const nothing = { phone: null, job_title: null };
    const holds = async (details: object): Promise<void> =>
      assert.partialDeepStrictEqual(await storedRow(world, 'register.contact'), details);
    const type = async (cells: Record<string, string>): ReturnType<typeof save> =>
      save(lead, [(await rowsOf(lead))[0], cells]);
    await confirmImport(lead, await judgeList(lead, `${head};Maud Perrin;DG;${maud.phone}`));
    const preview = await judgeList(lead, `${head};Yann Kerbrat;;`);
    const imported = await confirmImport(lead, preview.shows(remarkWords.CONTACT_REPLACED));
    await holds(nothing);
    await undoImport(lead, imported);
    await holds(maud);

    const named = await type({ contact: 'Yann Kerbrat' });
    assert.ok(named.message.includes(addressQuestionWords.cleared.fr));
    await holds(nothing);
    await undo(lead, named);
    await holds(maud);

    const phoneFirst = [
      await type({ contact_phone: '01 99 00 56 78' }),
      await type({ contact: 'Yann Kerbrat' }),
    ];
    await holds({ phone: '01 99 00 56 78', job_title: null });
    for (const change of phoneFirst.reverse()) await undo(lead, change);
    await type({ contact: 'Maud Perin' });
    await holds(maud);

    const { id } = await storedRow(world, 'register.contact');
    const survey = await createSurvey(lead, { year: '2026', closesOn: '2027-02-28' });
    await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=tout');
    await saveForm(lead, `${mailStatusPath}?ligne=${id}`, { status: 'objected' });
    const asked = await type({ contact_email: 'direction@algolab.example' });
    assert.equal(asked.link?.href, addressQuestionsPath);
    const answer = (await lead.get(addressQuestionsPath)).root.querySelector('[value="other"]');
    await saveForm(lead, addressQuestionsPath, { [answer?.getAttribute('name') ?? assert.fail()]: 'other' });
    const invitations = await lead.get(`${survey}/invitations`);
    assert.ok(invitations.root.querySelector('main tbody')?.text.includes(invitationStates.unsent.fr));
    await holds(nothing);

    await type({ contact_phone: maud.phone });
    await saveForm(lead, `/acteurs/algolab/contacts/${id}`, { name: 'Lise Orvanne' });
    await holds(nothing);
  },
);

onPeople('when a founder is replaced, no form passes on her phone number or consent', async (world) => {
  const { slug, email, manager, team } = await companyWithManager(world);
  const id = String((await storedRow(world, 'register.contact', { email }))['id']);
  const { rank } = await storedRow(world, 'register.actor', { slug });
  const phone = '01 99 00 12 34';
  const successor = { name: 'Yann Kerbrat', email, phone };
  const showAs = async (founder: string): Promise<unknown> =>
    manager.send((await manager.get('/mon-entreprise/page')).form(ownPageWords.save), {
      shown: true,
      founder,
    });
  const edit = (await manager.get('/mon-entreprise/equipe')).root.querySelector(
    'a[href*="personne="]:not([href*=nouvelle])',
  );
  const replacements = [
    () => saveForm(manager, edit?.getAttribute('href') ?? assert.fail(), { name: successor.name }),
    async () =>
      (
        await team.post(`/territoire/acteurs?fiche=${rank}`, {
          ...successor,
          act: 'contact',
          actor: slug,
          id,
        })
      ).shows(addressQuestionWords.phoneCleared),
    () => showAs(successor.name),
  ];
  for (const replace of replacements) {
    await showAs('Maud Perrin');
    await saveForm(team, `/acteurs/${slug}/contacts/${id}`, { phone });
    await storedRow(world, 'register.contact', { phone, founder_name: 'Maud Perrin' });
    await replace();
    const stored = await storedRow(world, 'register.contact', { name: successor.name, phone: null });
    assert.notEqual(stored['founder_name'], 'Maud Perrin');
  }
});
