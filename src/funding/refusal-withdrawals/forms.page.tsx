import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { applicationsList } from '../applications/lists.page.tsx';
import { bulkTitles } from '../applications/messages.ts';
import { toSides } from '../core/mailed.component.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { selectionForm } from '../core/selection.page.tsx';
import { presentName } from '../model/application.rules.ts';
import { mayTake } from '../model/rights.rules.ts';
import { withdrawRefusals } from './actions.ts';
import { withdrawalWords } from './messages.ts';
import { isPastTimeLimit, isRefused, type Refused, refusalsVersion } from './rules.ts';

/** What the form shows and asks, for one refusal or for a selection. */
export function withdrawalContent(
  visit: Visit,
  applications: readonly Refused[],
): Pick<ActPage, 'before' | 'questions'> {
  const { lang } = visit;
  const w = inLang(withdrawalWords, lang);
  const { today } = actionContextOf(visit);
  const isLate = ({ decision }: Refused): boolean => isPastTimeLimit(decision, today);
  return {
    before: (
      <>
        <MissingMail visit={visit} />
        <ul>
          {applications.map((one) => (
            <li key={one.id}>
              {one.title} ({presentName(one)}). {worded(withdrawalWords.refusedOn, one.decision, lang)}.{' '}
              {applications.length > 1 && isLate(one) && (
                <span class="badge" data-tone="warning">
                  {w.late}
                </span>
              )}
            </li>
          ))}
        </ul>
        {applications.some(isLate) && <Notice kind="warning" title={w.late} text={w.lateText} />}
        <p class="muted">{w.law}</p>
      </>
    ),
    questions: [{ kind: 'long', name: 'reasons', label: w.reasons, hint: w.reasonsHint }],
  };
}

/** /financements/dossiers/selection/retrait-refus */
export const withdrawalsForm: ActScreens = selectionForm({
  list: applicationsList,
  may: (hand, application) => mayTake(hand, application, 'withdrawRefusal'),
  applies: isRefused,
  version: refusalsVersion,
  page: (visit, applications: readonly Refused[]) => ({
    title: bulkTitles.refusalWithdrawal[visit.lang],
    lead: withdrawalWords.selectionLead[visit.lang],
    mails: () => toSides(visit, 'both', applications),
    ...withdrawalContent(visit, applications),
  }),
  act: withdrawRefusals,
  refusals: fundingRefusals,
  done: 'refusalWithdrawal',
});
