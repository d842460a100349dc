import { FormReader } from '#kit/forms/form-reader.ts';
import { aboutLatest } from '#people/public.ts';
import { readFirstYearlyDay } from '../applications/forms.rules.ts';
import { stepAction } from '../applications/step.actions.ts';
import { mailWords } from '../core/mail.messages.ts';
import { mailFact } from '../core/mail-facts.messages.ts';
import { finalReportDay, isFollowed } from '../model/application.rules.ts';
import { acceptedReports } from '../model/application-state.rules.ts';

/** Lets an award close without its final report, or corrects the reasons. Left blank, they withdraw the waiver. */
export const waiveReport = stepAction('waiveReport', async ({ form, application, row }) => {
  const read = new FormReader(form);
  const isWithdrawn = application.reportWaiver !== null && !read.has('reasons');
  const reasons = isWithdrawn ? null : read.text('reasons', 2000);
  const day = finalReportDay(application);
  return read.result({
    event: isWithdrawn ? 'report.required' : 'report.waived',
    rows: { report_waiver: [{ ...row, reasons }] },
    news: {
      to: ['applicant'],
      subject: 'finalReport',
      about: aboutLatest(`funding/report-waiver/${application.id}`),
      says: isWithdrawn ? mailWords.reportRequired : mailWords.reportWaived,
      text: reasons ?? '',
      facts: isWithdrawn && day ? [mailFact('finalReportDue', { day })] : [],
    },
  });
});

/** Undoes a closing: any waiver is withdrawn, and the accepted final report becomes a progress report. The ledger does not change. */
export const reopenAward = stepAction('reopen', async ({ hand, form, application, row }) => {
  const read = new FormReader<'DAY_BEFORE'>(form);
  const yearly = isFollowed(application) ? null : readFirstYearlyDay(read, hand.today);
  const terms = application.amendments.at(-1)?.terms ?? application.proposal;
  const reasons = read.text('reasons', 2000);
  const final = acceptedReports(application).find((one) => one.kind === 'final');
  return read.result({
    event: 'award.reopened',
    rows: {
      report_waiver: [
        {
          ...row,
          reasons: null,
          reopening_reasons: reasons,
          reopened_report_id: final?.id ?? null,
          yearly_report_on: yearly,
          terms_version: yearly && terms ? terms.version : null,
        },
      ],
    },
    news: { to: ['applicant'], subject: 'reopened', says: mailWords.reopened, text: reasons },
  });
});
