import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, signedIn } from '#kit/http/route-line.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { decisionScreens } from './deciding/decision.page.tsx';
import { downloadMeeting, meetingRecord } from './meetings/file.page.ts';
import { type MeetingFile, meetingFile, meetingForm, showMeeting } from './meetings/meeting.page.tsx';
import type { MeetingKind } from './meetings/rules.ts';
import type { CallKind } from './model/call.rules.ts';
import { type Managed, managedCall, managedJury } from './panels/access.page.ts';
import { rankingList, showRanking } from './ranking/ranking.page.tsx';
import { jurorDesk, linkForm, promiseForm, showDesk, showLinkForm } from './scoring/juror.page.tsx';
import { reviewScreens } from './scoring/review.page.tsx';
import { applicationScreens } from './setup/application.page.tsx';
import { managerForms } from './setup/forms.page.tsx';
import { showJury } from './setup/jury.page.tsx';
import { shortlistScreens } from './shortlist/page.tsx';

const base = '/jurys/:kind/:call';

/** Each kind says who manages a call, so the gate only asks for a sign-in. Anybody else gets "not found". */
function managerRoutes(kinds: readonly CallKind[]): Route[] {
  const forms = managerForms(kinds);
  const draw = (visit: Visit, managed: Managed): Promise<Response> => showJury(visit, managed, forms);
  const posts = Object.fromEntries(Object.entries(forms).map(([act, form]) => [act, form.postOn(draw)]));
  const application = applicationScreens(kinds);
  const shortlist = shortlistScreens(kinds);
  const decision = decisionScreens(kinds);
  return [
    at('GET', base, signedIn(), async (visit) => draw(visit, await managedCall(kinds, visit))),
    at('POST', base, signedIn(), byField('act', { ...posts, '': forms.setUp.postOn(draw) })),
    at('GET', `${base}/classement`, signedIn(), async (visit) =>
      showRanking(visit, await managedJury(kinds, visit)),
    ),
    ...listRoutes(`${base}/classement`, {
      readers: signedIn(),
      load: async (visit) => rankingList(visit, await managedJury(kinds, visit)),
    }),
    at('GET', `${base}/dossiers/:application`, signedIn(), application.show),
    at('POST', `${base}/dossiers/:application`, signedIn(), application.post),
    at('GET', `${base}/second-tour`, signedIn(), shortlist.show),
    at('POST', `${base}/second-tour`, signedIn(), shortlist.post),
    at('GET', `${base}/decision`, signedIn(), decision.show),
    at('POST', `${base}/decision`, signedIn(), decision.post),
  ];
}

function meetingRoutes(kinds: readonly CallKind[], others: readonly MeetingKind[]): Route[] {
  const load = (visit: Visit): Promise<MeetingFile> => meetingFile(kinds, others, visit);
  const form = meetingForm(load);
  const record = meetingRecord(kinds, others);
  const draw = (visit: Visit, file: MeetingFile): Response => showMeeting(visit, file, form);
  return [
    at('GET', `${base}/reunion`, signedIn(), async (visit) => draw(visit, await load(visit))),
    at('POST', `${base}/reunion`, signedIn(), form.postOn(draw)),
    at('GET', `${base}/reunion.pdf`, signedIn(), async (visit) =>
      downloadMeeting(visit, record, await load(visit)),
    ),
  ];
}

/** The secret link is the juror's only right. */
function jurorRoutes(kinds: readonly CallKind[]): Route[] {
  const [asking, promising] = [linkForm(kinds), promiseForm(kinds)];
  const showAsking: Screen = (visit) => showLinkForm(visit, asking);
  const review = reviewScreens(kinds, showAsking);
  return [
    at('GET', '/evaluation', everybody(), showAsking),
    at('POST', '/evaluation', everybody(), asking.postOn(showAsking), { mailsStrangers: true }),
    at('GET', '/evaluation/:token', everybody(), async (visit) => {
      const desk = await jurorDesk(kinds, visit);
      return desk ? showDesk(visit, desk, promising) : showAsking(visit);
    }),
    at(
      'POST',
      '/evaluation/:token',
      everybody(),
      promising.postOn((visit, desk) => showDesk(visit, desk, promising)),
    ),
    at('GET', '/evaluation/:token/:application', everybody(), review.show),
    at('POST', '/evaluation/:token/:application', everybody(), review.post),
    at('GET', '/evaluation/:token/:application/pieces/:piece', everybody(), review.file),
  ];
}

/** Mounted once for every kind of call. `meetings` are juries that only record their meeting here. */
export function juryRoutesOf(kinds: readonly CallKind[], meetings: readonly MeetingKind[]): Route[] {
  return [...managerRoutes(kinds), ...meetingRoutes(kinds, meetings), ...jurorRoutes(kinds)];
}
