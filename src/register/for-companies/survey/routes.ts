import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { decisionForm, loadAnswerList, showAnswer, showAnswers, undoForm } from './answers.page.tsx';
import { campaignForm, deletionForm, showCampaigns } from './campaign.page.tsx';
import { surveysPath } from './campaign.rules.ts';
import { correctionForm } from './correction.page.ts';
import { editorScreens } from './editor.page.tsx';
import { invitationList, showInvitations } from './invitations.page.tsx';
import { questionnaireForm } from './questionnaire.page.tsx';
import { invitationForm, reissueForm, reminderForm, revocationForm } from './sending.page.tsx';

const edit = those(registerPermissions, 'actor.edit');
const invitations = `${surveysPath}/:id/invitations`;
const answers = `${surveysPath}/:id/reponses`;

export const surveyRoutes: readonly Route[] = [
  at('GET', surveysPath, edit, showCampaigns),
  ...form(`${surveysPath}/nouvelle`, edit, campaignForm),
  ...form(`${surveysPath}/:id/modifier`, edit, campaignForm),
  ...form(`${surveysPath}/:id/questionnaire`, edit, editorScreens),
  ...form(`${surveysPath}/:id/suppression`, edit, deletionForm),
  ...form('/territoire/acteurs/selection/enquete', edit, invitationForm),
  ...form('/territoire/contacts/selection/enquete', edit, invitationForm),
  at('GET', invitations, edit, showInvitations),
  ...listRoutes(invitations, { readers: edit, load: invitationList }),
  ...form(`${invitations}/relance`, edit, reminderForm),
  ...form(`${invitations}/nouveau-lien/:invitation`, edit, reissueForm),
  ...form(`${invitations}/desactivation`, edit, revocationForm),
  ...listRoutes(answers, { readers: edit, load: loadAnswerList }),
  at('GET', `${answers}/detail/:answer`, edit, showAnswer),
  ...form(`${answers}/correction/:answer`, edit, correctionForm),
  ...form(`${answers}/decision`, edit, decisionForm),
  at(
    'POST',
    `${answers}/annulation`,
    edit,
    undoForm.postOn((visit) => showAnswers(visit)),
  ),
  ...form('/territoire/questionnaire/:token', everybody(), questionnaireForm),
];
