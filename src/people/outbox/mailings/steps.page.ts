// The forms of a mailing's page.
import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { mailingsPath } from '#kit/lists/list.ts';
import { causeChoice } from '../causes.component.ts';
import { resendMailing } from '../failures.actions.ts';
import { type Cause, listCauses } from '../failures.queries.ts';
import { mailWords, resendRefusals } from '../messages.ts';
import { takeMailingStep } from './actions.ts';
import { historyWords, stepRefusals } from './messages.ts';
import { findMailing, ofMailing } from './queries.ts';
import { type CountedMailing, isUnsent, mailingPath } from './rules.ts';
import { mailingTitle } from './state.component.tsx';

export async function loadMailing({ ctx, viewer, params }: Visit): Promise<CountedMailing> {
  return found(await findMailing(ctx, viewer.acting, params['id'] ?? ''));
}

function stepButton(step: 'pause' | 'resume' | 'unschedule'): DeclaredForm<CountedMailing> {
  return fieldForm({
    load: loadMailing,
    form: ({ lang }, mailing) => ({
      path: mailingPath(mailing),
      hidden: { act: step },
      button: { label: historyWords[step][lang], kind: step === 'unschedule' ? 'secondary' : undefined },
    }),
    act: ({ ctx }, mailing) => takeMailingStep(ctx, mailing, step),
    refusals: stepRefusals,
    back: (_visit, mailing) => mailingPath(mailing),
  });
}

export const pauseForm: DeclaredForm<CountedMailing> = stepButton('pause');
export const resumeForm: DeclaredForm<CountedMailing> = stepButton('resume');
export const unscheduleForm: DeclaredForm<CountedMailing> = stepButton('unschedule');

/** A step that cannot be undone has a page of its own. */
export function confirmedStep(step: 'stop' | 'delete'): ActScreens {
  return fieldScreens({
    load: loadMailing,
    fields: { version: ask.version() },
    page: ({ lang }, mailing) => ({
      title: historyWords[step][lang],
      lead: historyWords[`${step}Lead`][lang],
      crumbs: [
        { path: mailingsPath, label: historyWords.title[lang] },
        { path: mailingPath(mailing), label: mailingTitle(mailing, lang) },
      ],
      closed: (step === 'delete' ? isUnsent(mailing) : mailing.waiting > 0)
        ? null
        : stepRefusals.STATE_CHANGED[lang],
      hidden: { version: String(mailing.version) },
      button: { label: historyWords[step][lang], kind: 'danger' },
    }),
    act: ({ ctx }, { id }, { values }) => takeMailingStep(ctx, { id, version: values.version }, step),
    refusals: stepRefusals,
    next: (_done: null, _visit, mailing) => (step === 'delete' ? mailingsPath : mailingPath(mailing)),
  });
}

interface Failures {
  readonly id: string;
  readonly causes: readonly Cause[];
}

export async function readCauses({ ctx }: Visit, id: string): Promise<Failures> {
  return { id, causes: await listCauses(ctx, ofMailing(id)) };
}

export const retryForm: DeclaredForm<Failures> = fieldForm({
  load: async (visit) => readCauses(visit, (await loadMailing(visit)).id),
  fields: (_visit: Visit, { causes }: Failures) => ({
    cause: ask.several(mailWords.toResend, causes, causeChoice).codes({ REQUIRED: 'NO_CAUSE' }),
  }),
  form: ({ lang }, failures) => ({
    path: mailingPath(failures),
    hidden: { act: 'retry' },
    button: { label: mailWords.resendChosen[lang], kind: 'secondary' },
  }),
  act: async ({ ctx }, { id }, { values }) =>
    ok(
      await resendMailing(
        ctx,
        id,
        values.cause.map((one) => one.key),
      ),
    ),
  refusals: resendRefusals,
  back: (_visit, failures) => mailingPath(failures),
});
