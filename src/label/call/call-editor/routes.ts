import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, form, signedIn, those } from '#kit/http/route-line.ts';
import { callPermissions } from '../../core/permissions.ts';
import { datesForm } from './dates.page.ts';
import { draftAct, showDraft } from './detail.page.tsx';
import { postDraftPage, showDraftPage } from './edit.page.tsx';
import { draftFileForm } from './edit-file.page.ts';
import { postDraft, showDrafts } from './list.page.tsx';
import { postCallForm, showCallForm } from './publish.page.tsx';
import { questionnaireScreens } from './questionnaire.page.ts';

const callPublish = those(callPermissions, 'call.publish');

export const callEditorRoutes: readonly Route[] = [
  at('GET', '/appels/nouveau', callPublish, showCallForm),
  at('POST', '/appels/nouveau', callPublish, postCallForm),
  at('GET', '/appels/brouillons', signedIn(), showDrafts),
  at('POST', '/appels/brouillons', signedIn(), postDraft),
  at('GET', '/appels/brouillons/:slug', signedIn(), showDraft),
  at(
    'POST',
    '/appels/brouillons/:slug',
    signedIn(),
    byField('act', { dates: datesForm.postOn(showDraft), '': draftAct.postOn(showDraft) }),
  ),
  ...form('/appels/brouillons/:slug/fichier', signedIn(), draftFileForm),
  ...form('/appels/brouillons/:slug/questionnaire', signedIn(), questionnaireScreens),
  at('GET', '/appels/brouillons/:slug/:page', signedIn(), showDraftPage),
  at('POST', '/appels/brouillons/:slug/:page', signedIn(), postDraftPage),
];
