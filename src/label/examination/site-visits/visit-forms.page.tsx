import { Mark } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { pictureAccept } from '#kit/files/photo-upload.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { toTeam } from '../../candidature/candidatures/mailed.component.ts';
import type { FileNow } from '../../candidature/candidatures/progress.queries.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { replyDaysElse } from '../../model/reply-period.rules.ts';
import { actionInput, deskOf } from '../examination/access.page.ts';
import { visitFormRefusals, visitWords } from './messages.ts';
import { addVisitPhoto, withdrawVisitPhoto } from './photos.actions.ts';
import { planFaultFields, planField, savedPlan } from './plan-form.page.ts';
import { cancelSiteVisit, changeSiteVisit } from './planning.actions.ts';
import { findSiteVisit, type WholeVisit } from './queries.ts';
import { closeSiteVisit, sendVisitReport } from './report.actions.ts';
import { reportHash, reportOf } from './report.rules.ts';

/** A visit as the office's forms need it. */
export interface VisitOnDesk {
  readonly file: FileNow;
  readonly site: WholeVisit;
  readonly call: CallContent;
  /** The visit's address in the office. */
  readonly here: string;
}

export async function loadVisit(visit: Visit): Promise<VisitOnDesk> {
  const file = await deskOf(visit);
  const { call } = found(await findCandidature(visit.ctx, file.slug));
  const site = found(await findSiteVisit(visit.ctx, file.id, visit.params['id'] ?? ''));
  return { file, site, call: call.content, here: `/instruction/${file.slug}/visites/${site.id}` };
}

const shared = {
  load: loadVisit,
  refusals: visitFormRefusals,
  back: (_: Visit, { here }: VisitOnDesk): string => here,
};

export const planChange = fieldForm({
  ...shared,
  reloads: true,
  checksVersion: true,
  fields: (_, { call }) => ({ draft: planField(call), version: ask.hidden().map(Number) }),
  form: ({ lang }, { here, site }) => ({
    path: here,
    folded: visitWords.change[lang],
    intro: visitWords.changeUntil[lang],
    hidden: { version: String(site.plan.version) },
    saved: { draft: savedPlan(site) },
    button: visitWords.changeNow[lang],
  }),
  mails: toTeam,
  act: (visit, { site }, { values, once }) =>
    changeSiteVisit(visit.ctx, visit.viewer, { ...actionInput(visit, once), ...values, visitId: site.id }),
  faultFields: planFaultFields,
});

export const cancellation = fieldForm({
  ...shared,
  form: ({ lang }, { here }) => ({
    path: `${here}/annulation`,
    folded: visitWords.cancel[lang],
    intro: visitWords.cancelHint[lang],
    button: { label: visitWords.cancel[lang], kind: 'danger' },
  }),
  mails: toTeam,
  act: (visit, { site }, { once }) =>
    cancelSiteVisit(visit.ctx, { ...actionInput(visit, once), visitId: site.id }),
});

export const sending = fieldForm({
  ...shared,
  fields: { seen: ask.hidden() },
  form: (visit, { here, site, call }) => {
    const w = inLang(visitWords, visit.lang);
    const days = call.parameters.visitReplyDays ?? null;
    return {
      path: `${here}/envoi`,
      hidden: { seen: reportHash(reportOf(site.plan, site.notes, site.photos, call)) },
      intro: (
        <p>
          {w.sendHint(days ?? replyDaysElse)} {days === null && <Mark visit={visit} mark="I" />}
        </p>
      ),
      button: { label: w.sendNow, kind: 'secondary' },
    };
  },
  mails: toTeam,
  act: (visit, { site }, { values, once }) =>
    sendVisitReport(visit.ctx, visit.viewer, { ...actionInput(visit, once), ...values, visitId: site.id }),
});

export const closing = fieldForm({
  ...shared,
  fields: {
    conclusion: ask.long(visitWords.conclusion, { hint: visitWords.conclusionHint, max: 5000 }).or(''),
  },
  form: ({ lang }, { here }) => ({
    path: `${here}/cloture`,
    intro: visitWords.closeHint[lang],
    button: visitWords.closeNow[lang],
  }),
  mails: toTeam,
  act: (visit, { site }, { values, once }) =>
    closeSiteVisit(visit.ctx, visit.viewer, { ...actionInput(visit, once), ...values, visitId: site.id }),
});

export const newPhoto = fieldForm({
  ...shared,
  files: { maxBytes: 10_000_000, allowed: ['png', 'jpeg'] },
  fields: {
    file: ask
      .file(visitWords.photo, { hint: visitWords.photoHint, accept: pictureAccept })
      .codes({ REQUIRED: 'FILE_MISSING' })
      .named('photo'),
    takenOn: ask.day(visitWords.taken).codes({ default: 'TAKEN_REQUIRED' }).named('taken'),
    caption: ask
      .group({
        fr: ask
          .text(visitWords.caption, { hint: visitWords.captionHint, max: 300 })
          .ifBlank(null)
          .named('caption'),
        en: ask.text(visitWords.captionEnglish, { max: 300 }).optional().named('caption_en'),
      })
      .check(({ fr, en }) => fr === null && en === null && { field: 'fr', code: 'CAPTION_REQUIRED' }),
  },
  form: ({ lang }, { here, site }) => ({
    path: `${here}/photos`,
    values: { takenOn: civilDay(site.plan.startsAt) },
    // The browser shows the progress of a long upload.
    data: { turbo: 'false' },
    button: { label: visitWords.addPhoto[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { file: { slug }, site }, { values: { file, ...photo }, once }) =>
    addVisitPhoto(ctx, viewer, { slug, visitId: site.id, file, photo, once }),
  faultFields: { TAKEN_LATER: 'taken' },
  back: (_, { here }) => `${here}#photos`,
});

export const photoRemoval = fieldForm({
  load: async (visit) => ({ ...(await loadVisit(visit)), photoId: await hiddenField(visit, 'photo') }),
  form: ({ lang }, { here, photoId }) => ({
    path: `${here}/photos/retrait`,
    hidden: { photo: photoId },
    button: { label: visitWords.removePhoto[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, { file, site, photoId }) =>
    withdrawVisitPhoto(ctx, viewer, { slug: file.slug, visitId: site.id, photoId }),
  refusals: visitFormRefusals,
  back: (_, { here }) => here,
});
