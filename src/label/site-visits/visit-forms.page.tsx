import { Mark } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { readForm } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { FileNow } from '../candidatures/progress.queries.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { actionInput, deskOf } from '../examination/access.page.ts';
import type { CallContent } from '../model/call-content.rules.ts';
import { replyDaysElse } from '../model/reply-period.rules.ts';
import { visitFormRefusals, visitWords } from './messages.ts';
import { addVisitPhoto, withdrawVisitPhoto } from './photos.actions.ts';
import { planFaultFields, planQuestions, planValues, readPlan } from './plan-form.page.ts';
import { cancelSiteVisit, changeSiteVisit } from './planning.actions.ts';
import { photoForm } from './planning.rules.ts';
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

export const planChange = declareForm({
  ...shared,
  reloads: true,
  checksVersion: true,
  form: ({ lang }, { here, site, call }) => ({
    path: here,
    folded: visitWords.change[lang],
    intro: visitWords.changeUntil[lang],
    hidden: { version: String(site.plan.version) },
    questions: planQuestions(lang, call),
    saved: planValues(site),
    button: visitWords.changeNow[lang],
  }),
  act: async (visit, { site }, { form, once }) => {
    const read = readPlan(form);
    if (!read.ok) return read;
    const version = Number(form.text('version'));
    const input = { ...actionInput(visit, once), visitId: site.id, version, draft: read.value };
    return changeSiteVisit(visit.ctx, visit.viewer, input);
  },
  faultFields: planFaultFields,
});

export const cancellation = declareForm({
  ...shared,
  form: ({ lang }, { here }) => ({
    path: `${here}/annulation`,
    folded: visitWords.cancel[lang],
    intro: visitWords.cancelHint[lang],
    button: { label: visitWords.cancel[lang], kind: 'danger' },
  }),
  act: (visit, { site }, { once }) =>
    cancelSiteVisit(visit.ctx, { ...actionInput(visit, once), visitId: site.id }),
});

export const sending = declareForm({
  ...shared,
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
  act: (visit, { site }, { form, once }) => {
    const input = { ...actionInput(visit, once), visitId: site.id, seen: form.text('seen') };
    return sendVisitReport(visit.ctx, visit.viewer, input);
  },
});

export const closing = declareForm({
  ...shared,
  form: ({ lang }, { here }) => {
    const w = inLang(visitWords, lang);
    return {
      path: `${here}/cloture`,
      intro: w.closeHint,
      questions: [
        {
          kind: 'long',
          name: 'conclusion',
          label: w.conclusion,
          hint: w.conclusionHint,
          optional: true,
          maxlength: 5000,
        },
      ],
      button: w.closeNow,
    };
  },
  act: async (visit, { site }, { form, once }) => {
    const conclusion = form.text('conclusion');
    if (conclusion.length > 5000) return refuse({ code: 'TOO_LONG', field: 'conclusion' });
    const input = { ...actionInput(visit, once), visitId: site.id, conclusion };
    return closeSiteVisit(visit.ctx, visit.viewer, input);
  },
});

export const newPhoto = declareForm({
  ...shared,
  files: { maxBytes: 10_000_000, allowed: ['png', 'jpeg'] },
  fileField: 'photo',
  form: ({ lang }, { here, site }) => {
    const w = inLang(visitWords, lang);
    return {
      path: `${here}/photos`,
      questions: [
        { kind: 'files', name: 'photo', label: w.photo, hint: w.photoHint, accept: '.png,.jpg,.jpeg' },
        { kind: 'day', name: 'taken', label: w.taken },
        { kind: 'text', name: 'caption', label: w.caption, hint: w.captionHint, maxlength: 300 },
        { kind: 'text', name: 'caption_en', label: w.captionEnglish, optional: true, maxlength: 300 },
      ],
      values: { taken: civilDay(site.plan.startsAt) },
      // The browser shows the progress of a long upload.
      data: { turbo: 'false' },
      button: { label: w.addPhoto, kind: 'secondary' },
    };
  },
  act: async ({ ctx, viewer }, { file: { slug }, site }, { form, files: [file], once }) => {
    const read = readForm(form, photoForm);
    if (!file) return refuse({ field: 'photo', code: 'FILE_MISSING' }, ...(read.ok ? [] : read.refusals));
    if (!read.ok) return read;
    return addVisitPhoto(ctx, viewer, { slug, visitId: site.id, file, photo: read.value, once });
  },
  faultFields: { TAKEN_LATER: 'taken' },
  back: (_, { here }) => `${here}#photos`,
});

export const photoRemoval = declareForm({
  load: async (visit) => ({ ...(await loadVisit(visit)), photoId: (await visit.form()).text('photo') }),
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
