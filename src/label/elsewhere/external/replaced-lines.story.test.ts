import assert from 'node:assert/strict';
import { followRefusals } from '#kit/questionnaire/follow-question.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { externalWords as w } from './messages.ts';
import { officeCallWords } from './office-call.messages.ts';

const governance = 'Décrivez votre gouvernance';
const strategy = 'Décrivez votre stratégie internationale';
const text = 'Un conseil de douze membres';

onPeople(
  'a replaced line starts empty unless the team says otherwise, and nothing is lost',
  async (world) => {
    const lead = await territoryLead(world, 'Iroise', 'iroise@example.org');
    const { path } = await lead.send((await lead.get('/candidatures/externes/nouveau')).form(w.create), {
      title: 'Iroise',
      callName: 'Capitales',
      questions: 'Décrivez votre gouvernence\nPièce : Statuts',
    });
    await lead.post(`${path}/questions/decrivez-votre-gouvernence`, { text, version: '0' });
    await lead.post(`${path}/pieces/absences`, {
      slot: 'statuts',
      'reason-statuts': 'Association en cours de création',
    });
    const edit = async (questions: string) =>
      lead.send((await lead.follow(await lead.get(path), w.editCall)).form(w.save), { questions });
    const open = async (question: string) =>
      (await lead.follow(await lead.get(path), '4 Réponses')).shows(question);

    await edit(`${governance}\nPièce : Statuts`);
    (await open(governance)).shows(text);

    const asked = await edit(`${strategy}\nPièce : Budget`);
    assert.deepEqual(Object.values(asked.refusals(followRefusals)), [
      'FOLLOW_UNANSWERED',
      'FOLLOW_UNANSWERED',
    ]);
    const saved = await lead.send(asked.form(w.save));
    saved
      .find('region', officeCallWords.notAsked)
      .shows(governance, text, 'Association en cours de création');
    (await open(strategy)).lacks(text);

    (await edit(`${governance}\nPièce : Statuts`)).lacks(officeCallWords.notAsked);
    (await open(governance)).shows(text);

    const again = await edit(`${strategy}\nPièce : Statuts`);
    const [field = ''] = Object.keys(again.refusals(followRefusals));
    await lead.send(again.form(w.save), { [field]: 'yes' });
    (await open(strategy)).shows(text);
  },
);
