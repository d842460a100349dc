import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import type { Reading } from '../applications/access.page.ts';
import { drawApplication, showApplication } from '../applications/application.page.tsx';
import { applyForm, postApplicationWithFiles } from '../applications/apply.page.tsx';
import { placeContactForm } from '../applications/contact.page.ts';
import { postFileRemoval, postFiles } from '../applications/files.page.tsx';
import {
  answerForm,
  closeForm,
  deleteForm,
  leaveForm,
  linkForm,
  messageForm,
  messageReplyForm,
  reopenForm,
} from '../applications/forms.page.ts';
import { ownProfileForm } from '../applications/own-profile.page.ts';
import { callsPath, newCallSlug } from '../calls/call.rules.ts';
import { editCallForm, newCallForm, questionnaireScreens } from '../calls/forms.page.tsx';
import { outreachPermissions } from '../core/access.rules.ts';
import { byParameter } from '../core/forms.page.ts';
import { approval, showCall } from './call.page.tsx';
import { applicationList, showApplications } from './list.page.tsx';
import { type FillProfile, profilesForm } from './profiles.page.ts';
import { type AddActor, callSteps } from './steps.page.tsx';

const managers = those(outreachPermissions, 'call.manage');
const either = those(outreachPermissions, 'call.file');
const base = `${callsPath}/:slug`;

function callRoutes(addActor: AddActor, fill: FillProfile): Route[] {
  const steps = callSteps(addActor);
  const show: Screen = (visit) => showCall(visit, steps);
  const details =
    (method: 'show' | 'post'): Screen =>
    (visit) =>
      (visit.params['slug'] === newCallSlug ? newCallForm : editCallForm)[method](visit);
  const posts = Object.fromEntries(Object.entries(steps).map(([act, step]) => [act, step.postOn(show)]));
  const edition = {
    show: details('show'),
    post: byField('act', { ...posts, '': details('post') }),
    upload: false,
  };
  return [
    at('GET', base, everybody(), show),
    ...form(`${base}/edition`, managers, byParameter('act', { profiles: profilesForm(fill) }, edition)),
    ...form(`${base}/questionnaire`, managers, questionnaireScreens),
    at('POST', `${base}/inscriptions`, managers, approval.postOn(show)),
  ];
}

function applicationRoutes(addActor: AddActor): Route[] {
  const link = linkForm(addActor);
  const draw = (visit: Visit, reading: Reading): Promise<Response> => drawApplication(visit, reading, link);
  const forms = {
    leave: leaveForm,
    reopen: reopenForm,
    answer: answerForm,
    close: closeForm,
    write: messageForm,
    reply: messageReplyForm,
    delete: deleteForm,
    profile: ownProfileForm,
    link,
  };
  const posts = Object.fromEntries(Object.entries(forms).map(([act, one]) => [act, one.postOn(draw)]));
  const show: Screen = (visit) => showApplication(visit, link);
  return [
    ...form(`${base}/candidature`, either, applyForm),
    at('POST', `${base}/candidature/pieces`, either, postApplicationWithFiles, { upload: true }),
    at('GET', `${base}/dossiers`, managers, showApplications),
    ...listRoutes(`${base}/dossiers`, { readers: managers, writers: managers, load: applicationList }),
    at('GET', `${base}/dossiers/:id`, either, show),
    at(
      'POST',
      `${base}/dossiers/:id`,
      either,
      byField('act', { ...posts, contact: placeContactForm.postOn(show), 'remove-file': postFileRemoval }),
    ),
    at('POST', `${base}/dossiers/:id/pieces`, either, postFiles, { upload: true }),
  ];
}

/** `app/` adds the shared parts: the sign-up, the desk and the jury. */
export function placeRoutes(addActor: AddActor, fill: FillProfile): Route[] {
  return [...callRoutes(addActor, fill), ...applicationRoutes(addActor)];
}
