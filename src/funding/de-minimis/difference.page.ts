import { inLang } from '#kit/base/i18n.ts';
import { decimalEuros } from '#kit/base/money.ts';
import { typedNumber } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import { findApplication } from '../applications/queries.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { deMinimisOn } from '../calls/ceilings.rules.ts';
import { selectionWords } from '../core/messages.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import { explainDifference } from './actions.ts';
import { deMinimisRefusals, differenceWords } from './messages.ts';
import { deMinimisNotice } from './notice.component.tsx';

/** /financements/dossiers/:id/de-minimis */
export const differenceForm = actScreens({
  refusals: deMinimisRefusals,
  load: async (visit) => {
    const hand = actionContextOf(visit);
    const application = found(await findApplication(hand, visit.params['id']));
    stopUnlessMayTake(hand, application, 'award');
    return { application, notice: await deMinimisNotice({ visit, application, reader: 'overseer' }) };
  },
  page: (visit, { application, notice }) => {
    const { lang } = visit;
    const w = inLang(differenceWords, lang);
    const check = application.deMinimisCheck;
    const hint = worded(
      differenceWords.countedHint,
      { day: deMinimisOn(actionContextOf(visit).today).since },
      lang,
    );
    return {
      title: w.explain,
      lead: w.lead,
      crumbs: [
        ...callCrumbs(lang, application.call),
        { path: applicationPath(application.id), label: application.title },
      ],
      before: notice,
      closed: notice ? null : deMinimisRefusals.NO_DIFFERENCE[lang],
      saved: {
        counted: check && typedNumber(decimalEuros(check.countedCents), lang),
        reason: check?.reason,
      },
      questions: [
        { kind: 'amount', name: 'counted', label: w.counted, hint },
        { kind: 'long', name: 'reason', label: w.reason, hint: w.reasonHint },
      ],
      button: selectionWords.save[lang],
    };
  },
  act: (visit, { application }, sent) => explainDifference(actionContextOf(visit), application, sent),
});
