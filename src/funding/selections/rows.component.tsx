import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount, sumCents } from '#kit/base/money.ts';
import type { Drawing, Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { fundingWords, selectionWords } from '../core/messages.ts';
import { presentName } from '../model/application.rules.ts';
import type { Order } from '../model/order.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { AccountLines, AccountNotice, PieceLink } from '../payments/account.component.tsx';
import { accountWords } from '../payments/account.messages.ts';
import type { Accounts } from '../payments/account.queries.ts';
import { pageWords } from './messages.ts';
import { lineField, type SeenLine } from './rules.ts';

export interface ShownPlan {
  /** What the step makes payable, orders, pays or releases. */
  readonly cents: Cents;
  readonly effects: readonly string[];
  /** How the amount is reached. */
  readonly figures?: readonly { readonly label: string; readonly value: string }[];
  /** A row with one is not ticked in advance. */
  readonly warnings?: readonly string[];
  /** The beneficiary's text and files, to read before deciding. */
  readonly said?: string;
  readonly pieces?: readonly Piece[];
  readonly order?: Order;
  /** What ticking the row certifies. Such a row is not ticked in advance. */
  readonly attestation?: string;
  /** Asked of this row alone. */
  readonly questions?: readonly Question[];
}

type Row = SeenLine & ShownPlan;

function tickOf(row: Row): Question {
  const hint = row.attestation;
  return { kind: 'tick', name: lineField('row', row), label: presentName(row.award), ...(hint && { hint }) };
}

function ownQuestions(row: Row): Question[] {
  return (row.questions ?? []).map((one) => ({
    ...one,
    name: lineField(one.name, row),
    label: `${one.label}, ${presentName(row.award)}`,
  }));
}

interface Props {
  readonly visit: Visit;
  readonly rows: readonly Row[];
  readonly accounts: Accounts;
  /** Undefined for a step that moves no money: it shows neither amounts nor accounts. */
  readonly amountHead: string | undefined;
}

/** The rows as a part of the form. */
export function rowsQuestion(props: Props): Question {
  return {
    kind: 'custom',
    name: 'rows',
    label: pageWords.rows[props.visit.lang](props.rows.length),
    questions: props.rows.flatMap((row) => [tickOf(row), ...ownQuestions(row)]),
    draw: ({ ask }) => <Rows {...props} ask={ask} />,
  };
}

function Documents({ visit, row: { award, said, pieces = [] } }: { visit: Visit; row: Row }): VNode {
  const w = inLang(pageWords, visit.lang);
  return (
    <div class="stack" data-gap="small">
      {said && (
        <details>
          <summary>
            {w.readReport}
            <span class="visually-hidden">, {presentName(award)}</span>
          </summary>
          <TypedText text={said} />
        </details>
      )}
      {pieces.map((piece) => (
        <p key={piece.id}>
          <PieceLink visit={visit} award={award} piece={piece} />
        </p>
      ))}
      {pieces.length === 0 && <p class="muted">{w.noFile}</p>}
    </div>
  );
}

function Figures({ lang, figures }: Required<Pick<ShownPlan, 'figures'>> & { readonly lang: Lang }): VNode {
  return (
    <div>
      {figures.map(({ label, value }) => (
        <p key={label}>{pageWords.named[lang](label, value)}</p>
      ))}
    </div>
  );
}

function Rows({ visit, rows, accounts, amountHead, ask }: Props & Pick<Drawing, 'ask'>): VNode {
  const { lang } = visit;
  const w = inLang(pageWords, lang);
  const books = Map.groupBy(rows, (one) => one.award.call.envelope.standing);
  const stack = (...parts: readonly unknown[]): VNode => (
    <div class="stack" data-gap="small">
      {parts}
    </div>
  );
  return (
    <div class="stack">
      <DataTable
        caption={w.rows(rows.length)}
        note={w.rowsNote}
        rows={rows}
        columns={[
          {
            head: fundingWords.beneficiary[lang],
            cell: (row) =>
              stack(
                ask(tickOf(row)),
                <a href={visit.href(applicationPath(row.award.id))}>{row.award.title}</a>,
              ),
          },
          rows.some((one) => one.pieces) && {
            head: w.documents,
            text: true,
            cell: (row) => <Documents visit={visit} row={row} />,
          },
          amountHead !== undefined && {
            head: accountWords.account[lang],
            text: true,
            cell: ({ award, order }) => (
              <div>
                <AccountLines visit={visit} accounts={accounts} award={award} order={order} />
                <AccountNotice visit={visit} accounts={accounts} award={award} order={order} />
              </div>
            ),
          },
          {
            head: w.effect,
            text: true,
            cell: (row) =>
              stack(
                row.figures?.length ? <Figures lang={lang} figures={row.figures} /> : null,
                ...row.effects.map((text) => <p key={text}>{text}</p>),
                ...(row.warnings ?? []).map((text) => <Notice key={text} kind="warning" text={text} />),
                ...ownQuestions(row).map(ask),
              ),
          },
          amountHead !== undefined && {
            head: amountHead,
            num: true,
            cell: (row) => formatAmount(row.cents, lang),
          },
        ]}
      />
      {/* Real and practice amounts are never added together. */}
      {amountHead &&
        [...books].map(([standing, own]) => (
          <p key={standing}>
            <strong>
              {selectionWords.total[lang](
                own.length,
                formatAmount(sumCents(own.map((one) => one.cents)), lang),
              )}
            </strong>
            {books.size > 1 && standing === 'rehearsal' && ` ${fundingWords.rehearsal[lang]}`}
          </p>
        ))}
    </div>
  );
}
