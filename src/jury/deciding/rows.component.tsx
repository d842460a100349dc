import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { FormField } from '#kit/fields/form-field.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import type { Drawing } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { callOutcomes } from '../meetings/messages.ts';
import { applicationName } from '../model/call.rules.ts';
import type { Deciding, Limit, RowCheck } from '../model/deciding.rules.ts';
import { juryWords } from '../panels/messages.ts';
import { ChangedLink } from '../ranking/changed.component.tsx';
import { rankingWords } from '../ranking/messages.ts';
import { BelowPassMark, missedText } from '../ranking/pass-mark.component.tsx';
import { scoreText } from '../ranking/reviews.component.tsx';
import { balanceText, shortfallOf, sizeText } from './balance.rules.ts';
import { rowFields } from './fields.component.tsx';
import { runningTotals } from './line.rules.ts';
import { decidingWords, outcomeNamesFor } from './messages.ts';
import type { PlannedRow, Scored, SheetAnswers } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly rows: readonly PlannedRow[];
  readonly limit: Limit | null;
  readonly checks: ReadonlyMap<string, RowCheck>;
}

const adviceNames: Readonly<Record<string, Said>> = callOutcomes;

export const nameOf = ({ application }: Scored): string => applicationName(application);

function Name({ visit, row }: { readonly visit: Visit; readonly row: Scored }): VNode {
  const { path, title, applicant } = row.application;
  return (
    <>
      <a href={visit.href(path)}>{title}</a>
      {applicant !== title && <p class="muted">{applicant}</p>}
      {row.isChanged && <ChangedLink visit={visit} application={row.application} />}
    </>
  );
}

function Rank({ lang, row }: { readonly lang: Lang; readonly row: PlannedRow }): VNode {
  const w = inLang(decidingWords, lang);
  const advice = adviceNames[row.advice ?? '']?.[lang];
  const { leftOut, missed = [], abstained = 0 } = row;
  if (leftOut)
    return (
      <div>
        <span class="badge">{w.notShortlisted}</span>
        <p class="muted">{leftOut.mean === null ? w.unscored : w.firstMean(scoreText(leftOut.mean, lang))}</p>
        {leftOut.missed.length > 0 && <p class="muted">{missedText(leftOut.missed, lang)}</p>}
      </div>
    );
  return (
    <div>
      <strong>{row.rank ?? w.unscored}</strong>
      {row.mean !== null && (
        <p class="muted">{w.scores(scoreText(row.mean, lang), row.reviews, row.assigned)}</p>
      )}
      {abstained > 0 && <p class="muted">{rankingWords.abstentions[lang](abstained)}</p>}
      {missed.length > 0 && <BelowPassMark lang={lang} missed={missed} />}
      {advice && <p>{w.advice(advice)}</p>}
    </div>
  );
}

function Checks({ check }: { readonly check: RowCheck | undefined }): VNode {
  return (
    <div>
      {check?.obstacle && <p class="field-error">{check.obstacle}</p>}
      {check?.warnings?.map((text) => (
        <p key={text}>
          <span class="badge" data-tone="warning">
            {text}
          </span>
        </p>
      ))}
      {check?.notes?.map((note) => (
        <p key={note} class="muted">
          {note}
        </p>
      ))}
    </div>
  );
}

function OpenRows({ visit, rows, limit, checks, ask }: Props & Pick<Drawing, 'ask'>): VNode {
  const { lang } = visit;
  const w = inLang(decidingWords, lang);
  const totals = runningTotals(rows).map((total) => (total === null ? '–' : sizeText(total, limit, lang)));
  const asked = new Map(
    rows.map((row) => {
      const [more, choice, amount] = rowFields(lang, row, limit, rows.length)
        .parts.questions('', lang)
        .map(ask);
      return [row, { more, choice, amount }];
    }),
  );
  const firstBelow = rows.find((row) => row.side === 'below');
  const name = (row: PlannedRow): VNode => (
    <>
      <p class="deciding-line" hidden={row !== firstBelow}>
        {w.lineHere}
      </p>
      <Name visit={visit} row={row} />
      {row.position !== null && <p>{w.waitingAt(row.position)}</p>}
      <p class="deciding-tie" hidden={row.side !== 'tied'}>
        <span class="badge" data-tone="warning">
          {w.tied}
        </span>
      </p>
      {asked.get(row)?.more}
    </>
  );
  const amount = (row: PlannedRow): VNode => (
    <>
      {asked.get(row)?.amount}
      <p class="muted">{w.asked(formatAmount(row.standing.askedCents ?? null, lang))}</p>
    </>
  );
  return (
    <div class="deciding-rows form-grid">
      <p
        class="notice deciding-balance"
        role="status"
        data-kind={shortfallOf(rows, limit) ? 'error' : 'info'}
      >
        {balanceText(rows, limit, lang)}
      </p>
      <DataTable
        caption={w.toDecide}
        hideCaption
        rows={rows}
        rowAttributes={(row) => ({
          'data-order': row.order?.toString(),
          'data-size': String(limit?.unit === 'cents' ? (row.suggestedCents ?? 0n) : 1n),
          'data-side': row === firstBelow ? 'line' : row.side,
        })}
        columns={[
          { head: juryWords.application[lang], text: true, cell: name },
          rows.some((row) => row.assigned > 0 || row.leftOut) && {
            head: rankingWords.rank[lang],
            cell: (row) => <Rank lang={lang} row={row} />,
          },
          { head: w.decision, cell: (row) => asked.get(row)?.choice },
          limit?.unit === 'cents' && { head: w.amount, cell: amount },
          {
            head: w.runningTotal,
            num: true,
            cell: (_, index) => <span class="deciding-total">{totals[index]}</span>,
          },
          [...checks.values()].some((one) => one.obstacle || one.warnings?.length || one.notes?.length) && {
            head: w.checks,
            text: true,
            cell: (row) => <Checks check={checks.get(row.id)} />,
          },
        ]}
      />
    </div>
  );
}

/** Asks the rows' fields in a table of the open applications. */
export function inTable(
  { parts }: FormFields<SheetAnswers>['rows'],
  props: Props,
): FormField<SheetAnswers['rows']> {
  return new FormField({
    ...parts,
    questions: (name, lang) => [
      {
        kind: 'custom',
        name,
        label: decidingWords.toDecide[lang],
        questions: parts.questions(name, lang),
        draw: ({ ask }) => <OpenRows {...props} ask={ask} />,
      },
    ],
  });
}

interface DecidedProps {
  readonly visit: Visit;
  readonly rows: readonly Scored[];
  readonly deciding: Deciding;
}

export function DecidedRows({ visit, rows, deciding }: DecidedProps): VNode {
  const { lang } = visit;
  const w = inLang(decidingWords, lang);
  const decided = rows.map((row) => ({ ...row, ...deciding.standing(row.application.id) }));
  return (
    <DataTable
      caption={w.decided(rows.length)}
      rows={decided}
      columns={[
        { head: juryWords.application[lang], text: true, cell: (row) => <Name visit={visit} row={row} /> },
        rows.some((row) => row.rank !== null) && {
          head: rankingWords.rank[lang],
          num: true,
          cell: (row) => row.rank ?? '–',
        },
        {
          head: w.decision,
          cell: ({ outcome }) => (outcome ? outcomeNamesFor(deciding.limit)[outcome][lang] : '–'),
        },
        deciding.limit?.unit === 'cents' && {
          head: w.amount,
          num: true,
          cell: ({ outcome, cents = null }) => (outcome === 'chosen' ? formatAmount(cents, lang) : '–'),
        },
        decided.some((row) => row.corrections?.length) && {
          head: w.correct,
          text: true,
          cell: ({ corrections = [], application }) => (
            <div class="row">
              {corrections.map(({ path, label }) => (
                <a key={path} href={visit.href(path)}>
                  {label}
                  <span class="visually-hidden">, {application.title}</span>
                </a>
              ))}
            </div>
          ),
        },
      ]}
    />
  );
}
