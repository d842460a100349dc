import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { everybody, form, those } from '#kit/http/route-line.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { byParameter } from '../core/forms.page.ts';
import { resultsForm } from '../missions/results.page.tsx';
import { orWithdrawn } from '../missions/withdrawn.page.tsx';
import { answerForm } from './answer.page.ts';
import { publishForm, sendForm, showSurvey, withheldNotice } from './team.page.tsx';

const post = byField('act', { send: sendForm.postOn(showSurvey), publish: publishForm.postOn(showSurvey) });

export const missionSurveyRoutes: readonly Route[] = [
  ...form(
    '/international/missions/:slug/resultats',
    those(outreachPermissions, 'mission.write'),
    byParameter(
      'saisie',
      { entreprises: { show: showSurvey, post, upload: false }, reponse: answerForm },
      resultsForm(withheldNotice),
    ),
  ),
  ...form('/international/missions/:slug/bilan/:token', everybody(), {
    ...answerForm,
    show: orWithdrawn(answerForm.show),
  }),
];
