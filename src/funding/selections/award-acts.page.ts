import { sumCents } from '#kit/base/money.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { missingWords } from '../agreements/parties.messages.ts';
import { missingSides } from '../agreements/parties.queries.ts';
import { reviewCopy } from '../agreements/signed-copy.actions.ts';
import { yearlyQuestion } from '../agreements/yearly-question.component.ts';
import { lateReport } from '../applications/deadlines.rules.ts';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { decommitAward } from '../awards/award.actions.ts';
import { settlementFacts } from '../awards/costs.messages.ts';
import { remindBeneficiary } from '../awards/reminder.actions.ts';
import { reopenAward } from '../awards/report-waiver.actions.ts';
import { reportWarnings } from '../awards/reporting.messages.ts';
import { acceptReport } from '../awards/review.actions.ts';
import { consequences } from '../awards/review-form.component.tsx';
import { type ReviewOutcome, reviewOutcome } from '../awards/settlement.queries.ts';
import { outcomeKey } from '../awards/settlement.rules.ts';
import { reminderWords } from '../core/mail.messages.ts';
import { entryQuestions } from '../ledger/entries.component.tsx';
import { approvedAmendments } from '../model/amendment.rules.ts';
import {
  advancePostings,
  awardTotals,
  unclaimedTranches,
  waitingReport,
} from '../model/application-state.rules.ts';
import { awaitsFollowUp } from '../model/closure.rules.ts';
import type { Side } from '../model/parties.rules.ts';
import { mayQuestion } from '../model/rights.rules.ts';
import { waitsFor } from '../model/selection.rules.ts';
import { copySlot, copyVersion } from '../model/signed-copy.rules.ts';
import { proposedYearlyDay } from '../model/yearly-report.rules.ts';
import { readPaymentObstacles } from '../payments/queries.ts';
import type { SelectionAct } from './act.page.ts';
import { effectWords, pageWords } from './messages.ts';
import { creditsLeft } from './queries.ts';
import { envelopesOf, type Line } from './rules.ts';

export const copyAct: SelectionAct = {
  list: 'awards',
  may: mayQuestion,
  planner: async ({ ctx, lang }, lines, accounts) => {
    const missing = new Map<string, Side[]>();
    for (const { award } of lines)
      if (waitsFor(award, 'convention')) missing.set(award.id, await missingSides(ctx, award.id));
    return ({ award }) => {
      if (!waitsFor(award, 'convention')) return refuse({ field: null, code: 'NO_COPY_WAITS' });
      const slot = copySlot(award.signedCopies.length);
      const advance = sumCents(advancePostings(award).map((one) => one.cents));
      return ok({
        cents: advance,
        effects: [
          worded(effectWords.copyAccepted, { amount: awardTotals(award).committed }, lang),
          ...(advance > 0n ? [effectWords.advance[lang]] : []),
        ],
        warnings: [
          ...(missing.get(award.id) ?? []).map((side) => missingWords[side][lang]),
          ...(approvedAmendments(award).length > 0 ? [effectWords.amended[lang]] : []),
        ],
        pieces: accounts.piecesOf(award).filter((one) => one.slot === slot),
        seen: { seen: copyVersion(award.signedCopies), outcome: 'accepted' },
        action: (hand, sent) => reviewCopy(hand, award, sent),
      });
    };
  },
};

/** What accepting each waiting report in full would do, by award. */
async function outcomesOf(visit: Visit, lines: readonly Line[]): Promise<Map<string, ReviewOutcome>> {
  const hand = actionContextOf(visit);
  const obstacles = await readPaymentObstacles(hand, envelopesOf(lines));
  const outcomes = new Map<string, ReviewOutcome>();
  for (const { award } of lines) {
    const report = waitsFor(award, 'rapport') && waitingReport(award);
    if (report)
      outcomes.set(award.id, await reviewOutcome(hand, award, report, { rejections: [] }, obstacles));
  }
  return outcomes;
}

export const reportAct: SelectionAct = {
  list: 'awards',
  may: mayQuestion,
  planner: async (visit, lines, accounts) => {
    const { lang } = visit;
    const [outcomes, reserve] = [await outcomesOf(visit, lines), await creditsLeft(visit, lines)];
    return ({ award }) => {
      const [report, outcome] = [waitingReport(award), outcomes.get(award.id)];
      if (!report || !outcome) return refuse({ field: null, code: 'NO_REPORT_WAITS' });
      const obstacle =
        outcome.obstacle ??
        reserve(award, outcome.ordered - sumCents(outcome.voided.map((one) => one.cents)));
      if (obstacle) return refuse(obstacle);
      const results = consequences({ report, outcome, revision: null }, lang);
      const needsAttention = outcome.overpaid > 0n || outcome.voided.length > 0;
      const acceptance = { reportId: report.id, rejections: [], shown: outcomeKey(outcome) };
      return ok({
        cents: outcome.toPay,
        effects: [effectWords.reportAccepted[lang], ...(needsAttention ? [] : results)],
        figures: outcome.isFinal || report.trancheId ? settlementFacts(outcome, lang) : [],
        warnings: [...reportWarnings(award, report, lang), ...(needsAttention ? [results.join(' ')] : [])],
        said: report.said,
        pieces: accounts.piecesOf(award).filter((one) => one.slot === report.id),
        seen: { seen: report.id, shown: acceptance.shown },
        action: (hand, sent) =>
          acceptReport(hand, award, { ...acceptance, reasons: sent.form.text('reasons') }, sent),
      });
    };
  },
  asks: ({ lang }) => ({
    questions: [
      {
        kind: 'long',
        name: 'reasons',
        label: applicationWords.reasons[lang],
        hint: pageWords.reasonsHint[lang],
      },
    ],
  }),
  fields: (read) => ({ reasons: read.text('reasons', 2000) }),
};

/** For an award whose final report was accepted while something was still committed. */
export const closeAct: SelectionAct = {
  list: 'awards',
  may: mayQuestion,
  planner:
    async ({ lang }) =>
    ({ award }) => {
      if (!waitsFor(award, 'cloture')) return refuse({ field: null, code: 'NOTHING_TO_CLOSE' });
      const cents = sumCents(unclaimedTranches(award).map((one) => one.balances.committed));
      return ok({
        cents,
        effects: [worded(effectWords.released, { amount: cents }, lang)],
        seen: { tranche: 'all', seenCents: `${cents}` },
        action: (hand, sent) => decommitAward(hand, award, sent),
      });
    },
  asks: ({ lang }) => ({ questions: [{ ...entryQuestions(lang).act, name: 'grounds' }] }),
  fields: (read) => ({ act: read.text('grounds') }),
};

export const remindAct: SelectionAct = {
  list: 'awards',
  may: mayQuestion,
  planner:
    async (visit) =>
    ({ award }) => {
      const { today } = actionContextOf(visit);
      const due = lateReport(award, today);
      if (!due) return refuse({ field: null, code: 'NO_LATE_REPORT' });
      if (award.remindedOn === today) return refuse({ field: null, code: 'REMINDED_TODAY' });
      return ok({
        cents: 0n,
        effects: [worded(reminderWords[due.what].late, { day: due.day, text: `${due.rank}` }, visit.lang)],
        seen: { due: due.day },
        action: (context, sent) => remindBeneficiary(context, award, sent),
      });
    },
};

export const reopenAct: SelectionAct = {
  list: 'awards',
  may: mayQuestion,
  planner:
    async ({ lang }) =>
    ({ award }) => {
      if (!awaitsFollowUp(award)) return refuse({ field: null, code: 'NOTHING_TO_REOPEN' });
      return ok({
        cents: 0n,
        effects: [worded(effectWords.reopened, { amount: awardTotals(award).outstanding }, lang)],
        seen: {},
        action: (context, sent) => reopenAward(context, award, sent),
      });
    },
  asks: (visit) => ({
    questions: [
      yearlyQuestion(visit.lang),
      {
        kind: 'long',
        name: 'reasons',
        label: applicationWords.reasons[visit.lang],
        hint: stepWords.waiverHint[visit.lang],
      },
    ],
    values: {
      yearlyReportOn: proposedYearlyDay({ instrument: 'equity' }, actionContextOf(visit).today) ?? '',
    },
  }),
  fields: (read) => ({
    reasons: read.text('reasons', 2000),
    yearlyReportOn: read.has('yearlyReportOn') ? read.day('yearlyReportOn') : '',
  }),
};
