import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { HistorySource } from '#register/parts.tsx';
import { applicationsFiledBy, readableApplicationsOf } from '../applications/queries.ts';
import { isAward } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { historyWords } from './history.messages.ts';

/**
 * For an organisation's history, by its SIREN: its awards, which are public, and the applications that the reader filed or oversees.
 * Its own people see, beside the awards, only what they filed for it.
 */
export const fundingHistory: HistorySource = async (visit, { sirens, reader }) => {
  const { lang } = visit;
  const w = inLang(historyWords, lang);
  const context = actionContextOf(visit);
  const own = await applicationsFiledBy(context, reader?.applicantIds ?? []);
  const others = (await readableApplicationsOf(context, sirens)).filter(
    (one) => !reader || (isAward(one) && !reader.applicantIds.includes(one.organisationId)),
  );
  return [...own, ...others].map((one) => ({
    kind: 'application',
    when: one.decision?.day ?? one.filedOn,
    label: w[one.decision?.outcome ?? 'filed'],
    title: one.title,
    path: applicationPath(one.id),
    details: [
      isAward(one) ? formatAmount(awardTotals(one).committed, lang) : null,
      one.call.title[lang],
      one.call.envelope.standing === 'rehearsal' ? w.rehearsal : null,
    ],
  }));
};
