import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { worded } from '#kit/http/objection.ts';
import type { Heading } from '#kit/ui/page-head.tsx';
import { expectedNow, type Reading, StateBadge } from '../applications/list.component.tsx';
import { applicationWords } from '../applications/messages.ts';
import { waitlistedAmong } from '../applications/waiting.queries.ts';
import { RehearsalBadge } from '../core/layout.component.tsx';
import { isAward, isImported } from '../model/application.rules.ts';
import type { Order } from '../model/order.rules.ts';
import { awaitedApprover } from '../payments/lists.component.tsx';
import { reportingWords } from './reporting.messages.ts';

/** The state of an application, what comes next and who is awaited. */
export async function nextStep(
  { visit, application, reader }: Reading,
  orders: readonly Order[],
): Promise<Pick<Heading, 'state' | 'details'>> {
  const { lang } = visit;
  const w = inLang(applicationWords, lang);
  const context = actionContextOf(visit);
  const { remindedOn } = application;
  const isWaitlisted = (await waitlistedAmong(context, [application])).ids.has(application.id);
  const expected = expectedNow(
    application,
    context.today,
    lang,
    reader === 'public' ? 'public' : 'parties',
    isWaitlisted,
  );
  const turn = expected[0]?.of;
  const awaitsBeneficiary =
    reader === 'overseer' && isAward(application) && (turn === 'late' || turn === 'applicant');
  const sentences = new Set([
    ...orders.map((one) => awaitedApprover(visit, one)),
    awaitsBeneficiary && `${w.applicant}.`,
    ...expected.map((one) => one.text),
    awaitsBeneficiary &&
      turn === 'late' &&
      remindedOn &&
      worded(reportingWords.reminded, { day: remindedOn }, lang),
  ]);
  const text = [...sentences].filter(Boolean).join(' ');
  return {
    state: (
      <>
        <StateBadge lang={lang} application={application} />{' '}
        {isImported(application) && <span class="badge">{w.imported}</span>}{' '}
        {turn === 'late' && (
          <span class="badge" data-tone="warning">
            {w.late}
          </span>
        )}{' '}
        <RehearsalBadge visit={visit} standing={application.call.envelope.standing} />
      </>
    ),
    details: text && <p>{text}</p>,
  };
}
