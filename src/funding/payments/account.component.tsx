// A bank account as the staff see it wherever they check, order, approve or confirm.
import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { paperAccept } from '#kit/files/photo-upload.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type AccountWarning, hasPaymentToCome, statementOf } from '../model/account-check.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { accountNumber, type BankAccount, holderOf } from '../model/bank-account.rules.ts';
import { accountInForce, hasAccountChanged, type Order } from '../model/order.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { accountWords } from './account.messages.ts';
import type { Accounts, ShownAccount } from './account.queries.ts';
import { paymentWords } from './messages.ts';

export function statementQuestion(lang: Lang): Question {
  const w = inLang(accountWords, lang);
  return {
    kind: 'files',
    name: 'statement',
    label: w.statement,
    hint: w.statementHint,
    accept: paperAccept,
    optional: true,
  };
}

function warningText({ account, overseen }: ShownAccount, warning: AccountWarning, lang: Lang): string {
  if (warning.kind === 'changed')
    return worded(paymentWords.changed, { day: account.day, text: accountNumber(warning.other) }, lang);
  const { kind, other } = warning;
  if (!overseen.has(other.envelopeId)) return accountWords[`${kind}Elsewhere`][lang];
  const text = `${kind === 'shared' ? other.beneficiary : accountNumber(other)} (${other.title})`;
  return worded(accountWords[kind], { text }, lang);
}

const warningsShown = 10;

export function warningTexts(shown: ShownAccount, lang: Lang): string[] {
  return [...new Set(shown.warnings.map((one) => warningText(shown, one, lang)))].slice(0, warningsShown);
}

function confirmationText({ confirmedWith, confirmedBy, needsReason }: ShownAccount, lang: Lang): string {
  const approval = confirmedWith?.approval;
  if (!approval || needsReason) return accountWords.toConfirm[lang];
  const sentence = confirmedBy ? accountWords.confirmedBy : accountWords.confirmed;
  return `${worded(sentence, { day: approval.day, text: confirmedBy ?? '' }, lang)} ${approval.accountReason ?? ''}`;
}

interface PieceLinkProps {
  readonly visit: Visit;
  readonly award: Application;
  readonly piece: Piece;
  readonly text?: string;
}

export function PieceLink({ visit, award, piece, text = piece.filename }: PieceLinkProps): VNode {
  const path = `${applicationPath(award.id)}/pieces/${piece.id}`;
  return (
    <a href={visit.href(path)} download={piece.filename} data-turbo="false">
      {text}
    </a>
  );
}

interface StatementProps {
  readonly visit: Visit;
  readonly award: Application;
  readonly account: BankAccount;
  readonly pieces: readonly Piece[];
}

/** The bank's statement of this account's details, or that there is none. */
export function StatementLink({ visit, award, account, pieces }: StatementProps): VNode {
  const piece = statementOf(award, account, pieces);
  if (!piece) return <>{accountWords.noStatement[visit.lang]}</>;
  const text = worded(accountWords.statementFile, { text: piece.filename }, visit.lang);
  return <PieceLink visit={visit} award={award} piece={piece} text={text} />;
}

interface Props {
  readonly visit: Visit;
  readonly accounts: Accounts;
  readonly award: Application;
  /** Its account is shown, which may no longer be the one in force. */
  readonly order?: Order | undefined;
}

function isReplaced(order: Order | undefined): boolean {
  return order !== undefined && !order.settlement && hasAccountChanged(order);
}

/** Whether `AccountNotice` is a warning. */
export function accountNeedsAttention({ accounts, award, order }: Omit<Props, 'visit'>): boolean {
  return isReplaced(order) || (hasPaymentToCome(award) && accounts.accountOf(award)?.needsReason === true);
}

/** Why the account needs a closer look. Once somebody has confirmed it, the same facts are only recalled, until the last payment. */
export function AccountNotice({ visit: { lang }, accounts, award, order }: Props): VNode | null {
  if (isReplaced(order)) {
    const inForce = accountInForce(award);
    const text = worded(accountWords.replaced, { day: inForce.day, text: accountNumber(inForce) }, lang);
    return <Notice kind="warning" text={text} />;
  }
  const shown = accounts.accountOf(award);
  if (!shown || shown.warnings.length === 0 || !hasPaymentToCome(award)) return null;
  const { needsReason } = shown;
  return (
    <Notice
      kind={needsReason ? 'warning' : 'info'}
      title={accountWords[needsReason ? 'toCheck' : 'noCheck'][lang]}
    >
      {warningTexts(shown, lang).map((text) => (
        <p key={text}>{text}</p>
      ))}
    </Notice>
  );
}

/** The holder, the number, the statement and the confirmation. */
export function AccountLines({ visit, accounts, award, order }: Props): VNode | null {
  const shown = accounts.accountOf(award);
  const account = order?.account ?? shown?.account;
  if (!account) return null;
  return (
    <>
      <p>{holderOf(account, award)}</p>
      <p>{accountNumber(account)}</p>
      <p>
        <StatementLink visit={visit} award={award} account={account} pieces={accounts.piecesOf(award)} />
      </p>
      {shown && !(order && hasAccountChanged(order)) && (
        <p class="muted">{confirmationText(shown, visit.lang)}</p>
      )}
    </>
  );
}

/** After the last payment, it also keeps what `AccountNotice` said. */
export function AccountConfirmation({ visit, accounts, award }: Props): VNode | null {
  const shown = accounts.accountOf(award);
  if (!shown) return null;
  const recalled = hasPaymentToCome(award) ? [] : warningTexts(shown, visit.lang);
  return <>{[...recalled, confirmationText(shown, visit.lang)].join(' ')}</>;
}
