// A round of the call that has three labels and rules for each, played through its forms by the example's people.
import { readFileSync } from 'node:fs';
import { meetingWords } from '#jury/meetings/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { stepPath } from '#label/candidature/candidatures/selection.component.ts';
import { filingWords } from '#label/candidature/filing/messages.ts';
import { outsideAdviceWords } from '#label/core/outside-advice.messages.ts';
import { selectionStepNames } from '#label/core/selection.messages.ts';
import type { AdviceOutcome } from '#label/model/advice.rules.ts';
import { writeAnswer } from './dossier-steps.ts';
import { entrust, expertId, seat, session } from './jury-steps.ts';
import { addTerritory, sqlOn } from './other-file.ts';
import { storedRow } from './stored.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

const { variants, rules } = JSON.parse(
  readFileSync(new URL('../../templates/calls/governance.json', import.meta.url), 'utf8'),
);

/** For `publishLabelCall`. */
export const threeLabels = { variants, rules, indicators: [], pieces: [] };

export interface Applicant {
  readonly id: string;
  readonly slug: string;
  readonly path: string;
  readonly lead: Visitor;
}

export async function fileDraft(lead: Visitor, path: string): Promise<SeenPage> {
  const form = (await lead.get(`${path}/depot`)).form(filingWords.button);
  return (await lead.send(form, { attests: true })).withStatus(200);
}

/** A new territory asks for a label and files. */
export async function applyFor(
  world: World,
  name: string,
  variant: string,
  governance: Record<string, string> = {},
): Promise<Applicant> {
  const key = name.toLowerCase();
  await addTerritory(world, key);
  const lead = await world.enter(`mandate/${key}-lead`);
  const opening = (await lead.get('/candidatures/nouvelle?appel=label-2027')).form('Ouvrir le brouillon');
  (await lead.send(opening, { titleFr: name, variant, territory: '80021' })).withStatus(200);
  // A fictitious person's application is a rehearsal, which public pages leave out.
  await sqlOn(world, `update label.candidature set standing = 'real' where title_fr = $1`, [name]);
  const { id, slug } = await storedRow(world, 'label.candidature', { title_fr: name });
  const path = `/candidatures/${slug}`;
  for (const question of ['atouts', 'projet']) await writeAnswer(lead, path, question, 'Un atelier.');
  (await lead.post(`${path}/dossier/gouvernance`, { version: '0', ...governance })).withStatus(200);
  await fileDraft(lead, path);
  return { id: String(id), slug: String(slug), path, lead };
}

/** Experts 2 and 4 read every dossier. */
export async function sendToExperts(
  world: World,
  office: Visitor,
  applicants: readonly Applicant[],
): Promise<void> {
  (await office.post('/jury', { title: 'Répétition', call: 'label-2027', standing: 'real' })).withStatus(200);
  const contact = exampleId('person/programme-office');
  for (const { slug } of applicants) {
    (await office.post(`/instruction/${slug}/completude/acceptation`, { contact })).withStatus(200);
    (await office.post(`/instruction/${slug}/presentation`, { seen: '1' })).withStatus(200);
    (await office.post(`${session}/dossiers/${slug}`, {})).withStatus(200);
  }
  for (const number of [2, 4]) {
    const profile = (await office.get(`/jury/experts/${expertId(number)}`)).form('Enregistrer le profil');
    (await office.send(profile, { organisation: `Cabinet ${number}`, territories: '29019' })).withStatus(200);
  }
  await seat(world, office, 2, 4);
  await entrust(office, '?lecture=tous');
}

export async function recordOpinions(
  office: Visitor,
  opinions: readonly (readonly [Applicant, AdviceOutcome, string])[],
): Promise<void> {
  const meeting = await office.follow(await office.get(session), outsideAdviceWords.meeting);
  const answers = opinions.flatMap(([{ id }, outcome, reasons]) => [
    [`advice-${id}`, outcome],
    [`reasons-${id}`, reasons],
  ]);
  await office.send(meeting.form(meetingWords.save), {
    present: [expertId(2), expertId(4)],
    ...Object.fromEntries(answers),
  });
  const form = (await office.get(`${stepPath('avis')}?selection=tout`)).form(selectionStepNames.avis);
  (await office.send(form, { minutes: 'Relevé 1', attest: true })).withStatus(200);
}
