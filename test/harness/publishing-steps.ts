// The forms that hide and publish. But for `proposeFigure`, they use no field that release d53429cc lacks.

import assert from 'node:assert/strict';
import { needWords } from '#register/for-companies/needs/messages.ts';
import { ownFigureWords } from '#register/for-companies/own-page/figures.messages.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { answerWords } from '#register/for-companies/survey/messages.ts';
import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { saveForm } from './actor-steps.ts';
import { companyWithManager, type TestCompany } from './company-steps.ts';
import { sqlOn } from './other-file.ts';
import type { Answers } from './seen-form.ts';
import { storedRow } from './stored.ts';
import { answerSurvey, createSurvey, downloadLinks } from './survey-steps.ts';
import type { SeenPage } from './visitor.ts';
import type { World } from './world.ts';

export const ownPage = '/mon-entreprise/page';
export const ownFigures = '/mon-entreprise/chiffres';
export const ownNeeds = '/mon-entreprise/besoins';
/** For `addFact`: a source that only the team has. */
export const privateSource = (title: string): Record<string, string> => ({ title, url: '', licence: '' });

export interface SurveyedCompany extends TestCompany {
  readonly world: World;
  readonly rank: number;
  readonly survey: string;
}

/** Both are invited to the survey of 2025, and edit their pages without review. */
export async function twoCompanies(world: World): Promise<Record<'a' | 'b', SurveyedCompany>> {
  const a = await companyWithManager(world, { name: 'Orvalys', email: 'zoe@orvalys.invalid' });
  const { team } = a;
  const b = await companyWithManager(world, { name: 'Talvenor', email: 'ana@talvenor.invalid', team });
  await saveForm(team, '/territoire/espace-entreprises', { edits: 'direct' });
  const survey = await createSurvey(team, { year: '2025', closesOn: '2027-02-28' });
  await downloadLinks(team, '/territoire/acteurs/selection/enquete?selection=tout');
  const surveyed = async (company: TestCompany): Promise<SurveyedCompany> => {
    const { rank } = await storedRow(world, 'register.actor', { id: company.id });
    return { ...company, world, survey, rank: Number(rank) };
  };
  return { a: await surveyed(a), b: await surveyed(b) };
}

export function waitAMinute(world: World): void {
  world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
}

/** Sends the choice for this group alone. */
export async function chooseOwnFigures(
  { manager }: TestCompany,
  group: string,
  state: string,
): Promise<SeenPage> {
  const { action, fields } = (await manager.get(ownPage)).form(ownPageWords.save);
  return manager.post(action, { ...fields, headcount: '', accounts: '', funding: '', [group]: state });
}

export async function saveOwnNeeds({ manager }: TestCompany, answers: Answers): Promise<SeenPage> {
  return manager.send((await manager.get(ownNeeds)).form(needWords.save), answers);
}

export async function savePitch({ manager }: TestCompany, text: string): Promise<SeenPage> {
  return manager.send((await manager.get(ownPage)).form(ownPageWords.save), { summary_fr: text });
}

export async function proposeFigure(
  { manager }: Pick<TestCompany, 'manager'>,
  type: string,
  answers: Answers,
): Promise<SeenPage> {
  return manager.send((await manager.get(`${ownFigures}?type=${type}`)).form(ownFigureWords.send), answers);
}

export function openSelection(
  { team, rank }: SurveyedCompany,
  action: 'chiffres' | 'besoins',
): Promise<SeenPage> {
  return team.get(`/territoire/acteurs/selection/${action}?ligne=${rank}`);
}

export async function chooseSelectedFigures(
  company: SurveyedCompany,
  group: string,
  visibility: string,
): Promise<SeenPage> {
  const form = (await openSelection(company, 'chiffres')).form(selectedFigureWords.save);
  return company.team.send(form, { figures: [group], visibility });
}

export async function saveSelectedNeeds(company: SurveyedCompany, answers: Answers): Promise<SeenPage> {
  return company.team.send((await openSelection(company, 'besoins')).form(needWords.save), answers);
}

/** Answers through a new link, and returns it. */
export async function sendAnswer(
  { world, team, survey, id }: SurveyedCompany,
  answers: Parameters<typeof answerSurvey>[2],
): Promise<string> {
  const invitation = await storedRow(world, 'register.survey_invitation', { actor_id: id });
  const [link = ''] = (
    await downloadLinks(team, `${survey}/invitations/nouveau-lien/${invitation['id']}`)
  ).values();
  assert.equal((await answerSurvey(world.visitor(), link, answers)).status, 303);
  return link;
}

export async function acceptAnswer({ team, survey, name }: SurveyedCompany): Promise<SeenPage> {
  const review = await team.get(`${survey}/reponses/decision?selection=tout&etat=waiting&q=${name}`);
  return team.send(review.form(answerWords.accept));
}

/** Answers a function with which the team undoes what is now the last change of the table's history. */
export async function lastChange({ world, team }: SurveyedCompany): Promise<() => Promise<SeenPage>> {
  const [last] = await sqlOn<{ id: string }>(
    world,
    'select id from register.change order by rank desc limit 1',
  );
  return () => team.post('/territoire/acteurs/annulation', { change: last?.id ?? '' });
}
