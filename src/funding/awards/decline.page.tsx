import { saidMax } from '#intake/public.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { worded } from '#kit/http/objection.ts';
import { declineWords, stepLeads, stepTitles } from '../applications/messages.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { mailedByStep } from '../core/mailed.component.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { awardTotals, isOpenTo } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import { type DeclineStep, declineAward } from './decline.actions.ts';
import { readingOf } from './detail.page.tsx';

/** /financements/dossiers/:id/renonciation for the winner, and /desistement for the manager. */
export function declineForm(step: DeclineStep): ActScreens {
  const reasons = ask.long(declineWords.reasons, { lines: 3, max: saidMax, hint: declineWords.reasonsHint });
  return fieldScreens({
    refusals: fundingRefusals,
    load: async (visit) => {
      const { application } = await readingOf(visit);
      stopUnlessMayTake(actionContextOf(visit), application, step);
      return application;
    },
    fields: { reasons: step === 'decline' ? reasons.or('') : ask.fixed<string>('') },
    page: (visit, application) => {
      const { lang } = visit;
      const isOpen = isOpenTo(application, step);
      return {
        title: stepTitles[step][lang],
        lead: stepLeads[step][lang],
        crumbs: [
          ...callCrumbs(lang, application.call),
          { path: applicationPath(application.id), label: application.title },
        ],
        closed: isOpen ? null : fundingRefusals.NOT_NOW[lang],
        before: isOpen && (
          <>
            <p>{worded(declineWords.amount, { amount: awardTotals(application).committed }, lang)}</p>
            <MissingMail visit={visit} />
          </>
        ),
        button: { label: stepTitles[step][lang], kind: 'danger' },
      };
    },
    mails: (visit, application) => mailedByStep(visit, step, application),
    act: (visit, application, sent) => declineAward(actionContextOf(visit), application, step, sent),
    next: (_done, _visit, { id }) => `${applicationPath(id)}?fait=decline`,
  });
}
