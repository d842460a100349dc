import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { enterExpert, expertId } from '../../../../test/harness/jury-steps.ts';
import { publishLabelCall } from '../../../../test/harness/label-call-steps.ts';
import { fileDraft, sendToExperts } from '../../../../test/harness/label-round.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { dossierWords } from '../../core/dossier.messages.ts';

function callWith(hiddenFromJury: boolean): object {
  const label = { fr: 'Devise', en: 'Motto' };
  const items = [{ kind: 'question', key: '1', type: 'text', required: true, label, hiddenFromJury }];
  return { indicators: [], questionnaire: { items, rules: [], lastKey: 1 } };
}

function textOf(docx: Uint8Array): string {
  return new TextDecoder().decode(unzipSync(docx)['word/document.xml']);
}

onPeople(
  'an answer that an erratum hides leaves the experts’ files, and stays in the office’s',
  async (world) => {
    const office = await world.enter('mandate/programme-office');
    await publishLabelCall(office, 1, {}, callWith(false));
    const lead = await world.enter('mandate/territory-lead');
    const opening = (await lead.get('/candidatures/nouvelle?appel=label-2027')).form('Ouvrir le brouillon');
    await lead.send(opening, { titleFr: 'Amiens', territory: '80021' });
    await sqlOn(world, `update label.candidature set standing = 'real'`);
    const { id, slug } = await storedRow(world, 'label.candidature');
    const path = `/candidatures/${slug}`;
    for (const question of ['atouts', 'projet']) await writeAnswer(lead, path, question, 'Un atelier.');
    await lead.send((await lead.get(`${path}/dossier/questionnaire`)).form(dossierWords.save), {
      reply1: 'Hermine',
    });
    await fileDraft(lead, path);
    await sendToExperts(world, office, [{ id: String(id), slug: String(slug), path, lead }]);

    const expert = await enterExpert(world, 2);
    const assignment = await storedRow(world, 'label.assignment', { expert_id: expertId(2) });
    const file = `/expertise/${assignment['id']}/dossier.docx`;
    assert.match(textOf(await expert.download(file)), /Hermine/);
    await publishLabelCall(office, 2, {}, callWith(true));
    assert.doesNotMatch(textOf(await expert.download(file)), /Hermine/);
    assert.match(textOf(await office.download(`${path}/depots/1/dossier.docx`)), /Hermine/);
  },
);
