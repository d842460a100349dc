import { PieceRow } from '#evidence/parts.tsx';
import type { Piece } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Column } from '#kit/ui/data-table.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { callWords } from '../calls/messages.ts';
import { reminderWords } from '../core/mail.messages.ts';
import { fundingWords, totalNames } from '../core/messages.ts';
import { type Application, isImported, presentName } from '../model/application.rules.ts';
import {
  awardTotals,
  isDeclined,
  isOpenTo,
  returnedReport,
  stateOf,
  waitingReport,
} from '../model/application-state.rules.ts';
import { awaitsClosing } from '../model/closure.rules.ts';
import { type DebtStage, debtOf, publicDebt } from '../model/debt.rules.ts';
import { finalAidOf, repaidOf } from '../model/final-aid.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { copyState } from '../model/signed-copy.rules.ts';
import { type Due, duesOf } from './deadlines.rules.ts';
import { debtWords, declineWords, expectedWords, stateNames } from './messages.ts';

/** An application before one reader. */
export interface Reading {
  readonly visit: Visit;
  readonly application: Application;
  readonly pieces: readonly Piece[];
  readonly reader: 'public' | 'applicant' | 'overseer';
  /** For a juror or a committee member, whose files have another address. */
  readonly filePath?: (pieceId: string) => string;
}

/** The files kept under one name. The public reads their fingerprints: a file's name may name somebody. */
export function Pieces({
  visit,
  application,
  pieces,
  reader,
  slot,
  filePath,
}: Reading & { readonly slot: string }) {
  const kept = pieces.filter((one) => one.slot === slot);
  if (kept.length === 0) return null;
  return (
    <ul class="pieces">
      {kept.map((piece, rank) =>
        reader === 'public' ? (
          <PieceRow
            key={piece.id}
            visit={visit}
            piece={{ ...piece, filename: `${rank + 1}.${piece.filename.split('.').at(-1)}` }}
            path={null}
          />
        ) : (
          <PieceRow
            key={piece.id}
            visit={visit}
            piece={piece}
            path={filePath?.(piece.id) ?? `${applicationPath(application.id)}/pieces/${piece.id}`}
          />
        ),
      )}
    </ul>
  );
}

export interface Expected {
  /** `late`: of the beneficiary, and its day has passed. */
  readonly of: 'late' | 'manager' | 'applicant';
  readonly text: string;
}

const debtTurns: Readonly<Record<DebtStage, Expected['of']>> = {
  to_notify: 'manager',
  notified: 'applicant',
  replied: 'manager',
  unanswered: 'manager',
  claimed: 'applicant',
};

/** `parties`: the applicant and those who oversee the envelope. */
type Audience = 'public' | 'parties';

function debtExpected(application: Application, today: string, lang: Lang, audience: Audience): Expected[] {
  const debt = debtOf(application, today);
  if (!debt) return [];
  const of = debtTurns[debt.stage];
  const amount = publicDebt(application);
  if (audience === 'public')
    return amount > 0n ? [{ of, text: worded(expectedWords.repay, { amount }, lang) }] : [];
  return [
    { of, text: worded(debtWords[debt.stage], { amount: debt.cents, day: debt.until ?? today }, lang) },
  ];
}

function dueExpected({ what, stage, day, rank }: Due, lang: Lang): Expected {
  const particulars = { day, text: `${rank}` };
  if (stage === 'late') return { of: 'late', text: worded(reminderWords[what].late, particulars, lang) };
  const sentence = what === 'agreement' ? expectedWords.agreeBy : reminderWords[what].soon;
  return { of: 'applicant', text: worded(sentence, particulars, lang) };
}

/** A returned report does not move its deadline. */
function correctionExpected(application: Application, dues: readonly Expected[], lang: Lang): Expected[] {
  const day = returnedReport(application)?.review?.day;
  const [due] = dues;
  return day && due ? [{ of: due.of, text: worded(expectedWords.correct, { day }, lang) }] : [];
}

/** What is expected now and of whom, the most pressing first, in the same words on every page. */
export function expectedNow(
  application: Application,
  today: string,
  lang: Lang,
  audience: Audience = 'public',
  isWaitlisted = false,
): Expected[] {
  const state = stateOf(application);
  const { payable, paid } = awardTotals(application);
  const isAsked = application.openRequests.some((one) => one.state === 'asked');
  // Whether a winner has accepted yet is between the two parties.
  const isPrivate = state === 'awarded' && audience === 'public';
  const dues = duesOf(application, today)
    .filter((one) => !isPrivate || one.stage === 'late')
    .map((due): Expected => dueExpected(due, lang));
  const returned = audience === 'parties' ? correctionExpected(application, dues, lang) : [];
  const when = (holds: boolean, of: Expected['of'], what: keyof typeof expectedWords, amount = 0n) =>
    holds ? [{ of, text: worded(expectedWords[what], { amount }, lang) }] : [];
  return [
    ...returned.filter((one) => one.of === 'late'),
    ...dues.filter((one) => one.of === 'late'),
    ...when(isAsked && application.decision === null, 'applicant', 'answer'),
    ...when(isWaitlisted, 'manager', 'waiting'),
    ...when(state === 'filed' && !isWaitlisted, 'manager', 'examine'),
    ...when(state === 'proposed' && !isWaitlisted, 'manager', 'decide'),
    ...when(isOpenTo(application, 'reviewCopy'), 'manager', 'reviewCopy'),
    ...when(
      state === 'running' && copyState(application.signedCopies) === 'rejected',
      'applicant',
      'sendCopy',
    ),
    ...when(state !== 'cancelled' && waitingReport(application) !== null, 'manager', 'review'),
    ...when(payable > paid, 'manager', 'pay', payable - paid),
    ...when(state === 'awarded' && dues.length === 0 && !isPrivate, 'applicant', 'agree'),
    ...debtExpected(application, today, lang, audience),
    ...when(awaitsClosing(application), 'manager', 'close'),
    ...returned.filter((one) => one.of !== 'late'),
    ...dues.filter((one) => one.of !== 'late').slice(0, 1),
  ];
}

/** Whose turn it is. Not for the public. */
export const turnOf = memoize(
  (application: Application, today: string): Expected['of'] | 'nobody' =>
    expectedNow(application, today, 'fr', 'parties')[0]?.of ?? 'nobody',
);

export const stateTones = {
  filed: 'todo',
  proposed: 'info',
  refused: 'error',
  withdrawn: 'blank',
  awarded: 'success',
  running: 'info',
  cancelled: 'blank',
  closed: 'success',
};

export function StateBadge({
  lang,
  application,
}: {
  readonly lang: Lang;
  readonly application: Application;
}) {
  const state = stateOf(application);
  return (
    <span class="badge" data-tone={stateTones[state]}>
      {(isDeclined(application) ? declineWords.declined : stateNames[state])[lang]}
    </span>
  );
}

interface Props {
  readonly visit: Visit;
  readonly id: string;
  readonly caption: string;
  readonly applications: readonly Application[];
}

export function ApplicationTable({ visit, id, caption, applications }: Props) {
  const { lang } = visit;
  const w = inLang(fundingWords, lang);
  const { today } = actionContextOf(visit);
  const afterRepayment: Column<Application>[] = [
    { head: totalNames.repaid[lang], num: true, cell: (one) => formatAmount(repaidOf(one), lang) },
    {
      head: totalNames.finalAid[lang],
      num: true,
      cell: (one) => (finalAidOf(one) === null ? '–' : formatAmount(finalAidOf(one), lang)),
    },
  ];
  return (
    <PagedTable
      visit={visit}
      id={id}
      caption={caption}
      rows={applications}
      columns={[
        { head: w.project, cell: (one) => <a href={visit.href(applicationPath(one.id))}>{one.title}</a> },
        { head: w.beneficiary, cell: (one) => presentName(one) },
        {
          head: w.state,
          cell: (one) => (
            <>
              <StateBadge lang={lang} application={one} />
              <p>{expectedNow(one, today, lang)[0]?.text}</p>
            </>
          ),
        },
        {
          head: callWords.asked[lang],
          num: true,
          cell: (one) => formatAmount(isImported(one) ? null : one.askedCents, lang),
        },
        {
          head: totalNames.committed[lang],
          num: true,
          cell: (one) => formatAmount(awardTotals(one).committed, lang),
        },
        { head: totalNames.paid[lang], num: true, cell: (one) => formatAmount(awardTotals(one).paid, lang) },
        ...(applications.some((one) => repaidOf(one) > 0n) ? afterRepayment : []),
      ]}
    />
  );
}
