import { ok, refuse } from '#kit/base/result.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { aboutOf, dueTopicName, lateReport } from '../applications/deadlines.rules.ts';
import { enqueueForApplication } from '../applications/queue.actions.ts';
import { outcomeOf, type StepAction } from '../applications/step.actions.ts';
import { reminderWords } from '../core/mail.messages.ts';
import { trancheFactsOf } from '../core/mail-facts.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';

/** The manager reminds a beneficiary of its late report, once a day at most. */
export const remindBeneficiary: StepAction = (context, seen, sent) => {
  stopUnlessMayTake(context, seen, 'review');
  return enqueueForApplication<FundingRefusal>(context, seen, sent, async ({ application }) => {
    const { today } = context;
    const due = lateReport(application, today);
    if (!due) return refuse({ field: null, code: 'NO_LATE_REPORT' });
    if (application.remindedOn === today) return refuse({ field: null, code: 'REMINDED_TODAY' });
    return ok(
      outcomeOf(context, application, sent, {
        event: 'beneficiary.reminded',
        rows: {
          reminder: [{ application_id: seen.id, about: `manual/${today}`, stage: 'late', on_day: today }],
        },
        news: {
          to: ['applicant'],
          subject: 'late',
          says: reminderWords[due.what].late,
          day: due.day,
          text: `${due.rank}`,
          facts: trancheFactsOf(application, due.rank),
          about: mailAbout({ name: dueTopicName }, seen.id, aboutOf(due)),
        },
      }),
    );
  });
};
