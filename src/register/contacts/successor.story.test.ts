import assert from 'node:assert/strict';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { undo as undoImport } from '../../../test/harness/list-versions.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { rowsOf, save, undo } from '../../../test/harness/table-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';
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
    const imported = await confirmImport(lead, await judgeList(lead, `${head};Yann Kerbrat;;`));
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
    await saveForm(lead, `${mailStatusPath}?ligne=${id}`, { status: 'objected' });
    await type({ contact_email: 'direction@algolab.example' });
    const answer = (await lead.get(addressQuestionsPath)).root.querySelector('[value="other"]');
    await saveForm(lead, addressQuestionsPath, { [answer?.getAttribute('name') ?? assert.fail()]: 'other' });
    await holds(nothing);

    await type({ contact_phone: maud.phone });
    await saveForm(lead, `/acteurs/algolab/contacts/${id}`, { name: 'Lise Orvanne' });
    await holds(nothing);
  },
);
