// One application, from its opening to its mission.

import { papersWords } from '#council/papers/messages.ts';
import { noteWords } from '#label/candidature/council-note/messages.ts';
import { decisionWords, writeDecisionWords } from '#label/examination/decisions/messages.ts';
import { engagementWords } from '#label/held/follow-up/messages.ts';
import { missionWords } from '#label/held/follow-up/mission/messages.ts';
import { saveForm } from '../../../harness/actor-steps.ts';
import { convene, draftSitting } from '../../../harness/convocation-steps.ts';
import { gridOf } from '../../../harness/jury-rows.ts';
import { enterExpert, expertId } from '../../../harness/jury-steps.ts';
import { type Applicant, recordOpinions } from '../../../harness/label-round.ts';
import { sqlOn } from '../../../harness/other-file.ts';
import { seatAssembly } from '../../../harness/own-council.ts';
import { ownProgramme } from '../../../harness/own-programme.ts';
import { recordResolution } from '../../../harness/pledge-steps.ts';
import { outbox, storedRow, storedRows } from '../../../harness/stored.ts';
import type { Visitor } from '../../../harness/visitor.ts';
import type { World } from '../../../harness/world.ts';
import type { FormFiller } from '../form-filler.ts';
import { building, council, forms } from './forms.ts';

type Filler = FormFiller<keyof typeof forms>;

export async function writeDossier(world: World, filler: Filler): Promise<Applicant> {
  const lead = await world.enter('mandate/territory-lead');
  const { path } = await filler.fill(lead, 'opening', '/candidatures/nouvelle?appel=label-2027');
  // A fictitious person's application is a rehearsal, which public pages leave out.
  await sqlOn(world, `update label.candidature set standing = 'real'`);
  await filler.fill(lead, 'blankAnswer', `${path}/questions/projet`, { button: 'button[value=blank]' });
  for (const [name, page] of [
    ['cover', 'couverture'],
    ['answer', 'questions/atouts'],
    ['comment', 'questions/atouts'],
    ['questionnaire', 'questionnaire'],
    ['figure', 'chiffres/acteurs'],
    ['figureInWords', 'chiffres/emplois'],
    ['blankFigure', 'chiffres'],
    ['document', 'pieces'],
    ['missingDocument', 'pieces'],
    ['governance', 'gouvernance'],
    ['councilPledge', 'engagements'],
    ['target', 'engagements'],
    ['invitation', 'lettres'],
    ['letter', 'lettres/ajout'],
    ['slide', 'presentation/ajout'],
    ['outsideVote', 'deliberations'],
  ] as const)
    await filler.fill(lead, name, `${path}/${page}`);
  const { id, slug } = await storedRow(world, 'label.candidature');
  return { id: String(id), slug: String(slug), path: `/candidatures/${slug}`, lead };
}

/** The team sends its note, and the clerk convenes the council. Answers the sitting's address. */
export async function conveneCouncil(
  world: World,
  filler: Filler,
  { lead, path }: Applicant,
): Promise<string> {
  const { person } = await ownProgramme(world);
  const clerk = await person('Claire', ['council_secretariat', 'armor']);
  await seatAssembly(
    clerk,
    'Conseil communautaire',
    [1, 2, 3].map((seat) => `membre-${seat}@exemple.invalid`),
  );
  const sitting = await draftSitting(clerk, { day: '2026-12-31' });
  const note = await filler.fill(lead, 'note', `${path}/dossier/notes`);
  const recipient = note.root.querySelector('input[name=council]')?.getAttribute('value') ?? '';
  (await lead.send(note.form(noteWords.send), { council: recipient, slides: true })).withStatus(200);
  (await clerk.send((await clerk.get(`${sitting}/preparation`)).form(papersWords.add))).withStatus(200);
  (await convene(clerk, sitting)).withStatus(200);
  return sitting;
}

/** Answers the address of this expert's review. */
export async function score(world: World, number: number): Promise<string> {
  const expert = await enterExpert(world, number);
  const { id } = await storedRow(world, 'label.assignment', { expert_id: expertId(number) });
  const path = `/expertise/${id}`;
  (await expert.post(path, gridOf(await expert.get(path), ['4']))).withStatus(200);
  return path;
}

/** Answers the text of the mail that the signature sends to the team. */
export async function grantLabel(world: World, office: Visitor, applicant: Applicant): Promise<string> {
  const path = `/decisions/${applicant.slug}`;
  await recordOpinions(office, [[applicant, 'favourable', 'Un projet solide.']]);
  (await office.send((await office.get(`${path}/projet`)).form(writeDecisionWords.handOn))).withStatus(200);
  const authority = await world.enter('mandate/deciding-authority');
  (await authority.send((await authority.get(path)).form(decisionWords.decide))).withStatus(200);
  const mails = await outbox(world, { body: `${applicant.path}/decision` });
  return mails.map(({ subject, body }) => `${subject}\n${body}`).join('\n');
}

export async function setUpMission(world: World, filler: Filler, { lead, path }: Applicant): Promise<void> {
  (
    await saveForm(lead, '/acteurs/nouveau', { name: building, kind: 'place', visibility: 'public' })
  ).withStatus(200);
  const earlier = String((await storedRow(world, 'council.outside_vote'))['id']);
  // What a note asks of a council is published only once the team has linked it to that council's vote.
  await recordResolution(lead, path, { assembly: council, number: 'D-2', date: '2026-11-23' });
  const votes = await storedRows(world, 'council.outside_vote');
  const own = String(votes.find(({ id }) => id !== earlier)?.['id']);
  await filler.fill(lead, 'leader', `${path}/dossier/plan/equipe/nouveau`);
  await filler.fill(lead, 'place', `${path}/dossier/plan/equipe`);
  const page = await lead.get(`${path}/suivi/votes`);
  const form = page.form(missionWords.save);
  const answers = {
    [form.named(String(forms.councilPledge.fields.wording.value))]: earlier,
    [form.named(String(forms.note.fields['pledges-1-wording'].value))]: own,
  };
  await filler.fill(lead, 'votes', page.path, { answers });
  (await lead.send((await lead.get(`${path}/engagements`)).form(engagementWords.publish))).withStatus(200);
}
