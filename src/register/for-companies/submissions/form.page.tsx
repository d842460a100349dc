import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import { type Act, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type Mailed, toSelf } from '#kit/forms/mailed.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { keyWithContent } from '#kit/forms/submission-keys.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { contactRefusals, contactWords } from '#register/community/contacts/messages.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { withPitchInItsLanguage } from '../own-page/pitch.rules.ts';
import { formValues, readTyped, type Typed, type TypedFault } from '../survey/answer.rules.ts';
import { surveyRefusals } from '../survey/messages.ts';
import { authorSection, profileQuestions, sirenFaults } from '../survey/questionnaire.page.tsx';
import { correctSubmission, submitCompany } from './actions.ts';
import { submissionRefusals, submissionWords } from './messages.ts';
import { attachableActors, readSubmissions, type Submission, submissionFields } from './queries.ts';

export const publicPath = '/territoire/ajouter-mon-entreprise';
export const queuePath = '/territoire/demandes';
export const refusals = { ...contactRefusals, ...surveyRefusals, ...submissionRefusals };

async function readSubmission(
  visit: Visit,
  fields: readonly Field[],
  form: Form,
): Promise<Result<Typed, TypedFault>> {
  const typed = readTyped(form, fields, {}, visit.lang);
  const faults = typed.ok ? await sirenFaults(visit, typed.value.values) : [];
  return faults.length > 0 ? refuse(...faults) : typed;
}

export function sentText({ lang, site }: Visit): string {
  return submissionWords[site.mail === 'none' ? 'sentWithoutMail' : 'sent'][lang];
}

export function receiptMail({ site }: Visit): Mailed | null {
  return site.mail === 'none' ? null : toSelf;
}

/** /territoire/ajouter-mon-entreprise */
export const submissionForm: ActScreens = actScreens<readonly Field[], keyof typeof refusals, null>({
  load: ({ ctx }) => submissionFields({ db: ctx.db, territory: found(ctx.territory) }),
  page: (visit, fields) => {
    const { lang, url } = visit;
    const w = inLang(submissionWords, lang);
    const isSent = url.searchParams.has('envoi');
    return {
      title: editWords.addMine[lang],
      lead: isSent ? undefined : w.lead,
      crumbs: directoryCrumbs(lang),
      sent: isSent ? sentText(visit) : null,
      questions: [
        {
          kind: 'section',
          name: 'profile',
          label: w.profile,
          questions: profileQuestions(
            fields.filter(({ key }) => lang === 'en' || key !== 'summary_en'),
            lang,
          ),
        },
        authorSection(lang),
        { kind: 'note', name: 'privacy', label: '', content: privacyNote(visit, w.privacy) },
      ],
      button: w.send,
    };
  },
  act: async (visit, fields, sent) => {
    const typed = await readSubmission(visit, fields, sent.form);
    if (!typed.ok) return typed;
    const values = withPitchInItsLanguage(typed.value.values, {});
    const wantsReceipt = visit.site.mail !== 'none';
    const done = await submitCompany(
      visit.ctx,
      { ...typed.value, values, wantsReceipt },
      visit.lang,
      keyWithContent(sent),
    );
    return done.ok || done.refusals.some((one) => one.code === 'TOO_MANY_TODAY') ? done : ok(null);
  },
  mails: receiptMail,
  refusals,
  next: () => `${publicPath}?envoi`,
});

interface Correction {
  readonly submission: Submission;
  /** Those that it may be attached to. */
  readonly profiles: readonly NonNullable<Submission['actor']>[];
  readonly fields: readonly Field[];
}

/** What the inbox asks and does to amend a submission. */
export const correction: Pick<Act<Correction, keyof typeof refusals, null>, 'load' | 'page' | 'act'> = {
  load: async (visit: Visit) => {
    const { ctx, params } = visit;
    actingOf(visit);
    const submission = found(
      (await readSubmissions(ctx)).find((one) => one.id === params['id'] && one.state === 'waiting'),
    );
    return {
      submission,
      profiles: await attachableActors(ctx, submission),
      fields: await submissionFields(ctx),
    };
  },
  page: ({ lang }, { submission, profiles, fields }) => {
    const w = inLang(submissionWords, lang);
    const choices = profiles.map((one) => ({ value: one.id, label: one.name }));
    const attach: Question = {
      kind: 'choice',
      name: 'actor',
      label: w.existing,
      hint: w.existingHint,
      prompt: w.newProfile,
      choices,
      optional: true,
    };
    return {
      title: w.edit,
      crumbs: [],
      questions: [
        ...(choices.length > 0 ? [attach] : []),
        ...profileQuestions(fields, lang),
        { kind: 'text', name: 'author', label: w.author, autocomplete: 'off' },
        { kind: 'email', name: 'email', label: contactWords.email[lang], autocomplete: 'off' },
      ],
      saved: {
        ...formValues(fields, submission.profile, lang),
        actor: submission.actor?.id,
        author: submission.name,
        email: submission.email,
      },
    };
  },
  act: async (
    visit,
    { submission, profiles, fields },
    { form },
  ): Promise<Result<null, TypedFault | 'NOTHING_TO_DECIDE' | Objection<'ALREADY_DONE'>>> => {
    const typed = await readSubmission(visit, fields, form);
    if (!typed.ok) return typed;
    const actor = profiles.find((one) => one.id === form.text('actor'));
    if (!actor && form.text('actor') !== '') return refuse({ field: 'actor', code: 'NOT_OFFERED' });
    return correctSubmission(visit.ctx, submission.id, typed.value, actor?.id ?? null);
  },
};
