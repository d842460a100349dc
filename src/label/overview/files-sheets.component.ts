// The written answers and the figures of each last deposit, as two sheets of the office's workbook.

import { ownerColumns } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { sheetOf } from '#kit/lists/export.ts';
import type { List, ListSheet } from '#kit/lists/list.ts';
import { answeredCall } from '../call/calls/queries.ts';
import type { FileNow } from '../candidature/candidatures/progress.queries.ts';
import { exportedFigure } from '../candidature/dossier/figures/figure.component.tsx';
import { callItems } from '../model/call-items.rules.ts';
import type { DepositFigure, Filled } from '../model/deposit-content.rules.ts';
import { depositedTexts } from './answers.queries.ts';
import { sheetWords } from './files-sheets.messages.ts';

interface Line<Row, Value> {
  readonly owner: Row;
  /** The question or the indicator, as the call words it. */
  readonly name: string;
  readonly filled: Filled<Value>;
}

function given<Value>({ filled }: Line<unknown, Value>): Value | null {
  return 'given' in filled ? filled.given : null;
}

async function linesOf<Row extends FileNow>(
  { ctx, lang }: Visit,
  rows: readonly Row[],
): Promise<{ answers: Line<Row, string>[]; figures: Line<Row, DepositFigure>[] }> {
  const deposits = await depositedTexts(
    ctx,
    rows.map((one) => one.id),
  );
  const names = new Map<string, string>();
  const editions = new Map([...deposits.values()].map(({ call }) => [`${call.slug} ${call.version}`, call]));
  for (const [edition, call] of editions)
    for (const { kind, key, name } of callItems((await answeredCall(ctx, call)).content))
      names.set(`${edition} ${kind} ${key}`, name[lang]);
  const lines = rows.flatMap((owner) => {
    const deposit = deposits.get(owner.id);
    if (!deposit) return [];
    const named = (kind: string, key: string): string =>
      names.get(`${deposit.call.slug} ${deposit.call.version} ${kind} ${key}`) ?? key;
    return {
      answers: deposit.answers.map((one) => ({
        owner,
        name: named('question', one.question),
        filled: one.answer,
      })),
      figures: deposit.figures.map((one) => ({
        owner,
        name: named('indicator', one.indicator),
        filled: one.figure,
      })),
    };
  });
  return { answers: lines.flatMap((one) => one.answers), figures: lines.flatMap((one) => one.figures) };
}

export function depositSheets<Row extends FileNow>(
  visit: Visit,
  list: Pick<List<Row>, 'key' | 'name'>,
  mayRead: (row: Row) => boolean,
): ListSheet<Row>[] {
  const { lang } = visit;
  const w = inLang(sheetWords, lang);
  const owners = ownerColumns(list, (row) => row.carrier || null, lang);
  const whyBlank = ({ filled }: Line<Row, unknown>): string | null => {
    if ('blank' in filled) return filled.blank;
    return 'waived' in filled ? filled.waived[lang] : null;
  };
  const blank = { type: 'text', id: 'motif', head: w.whyBlank, value: whyBlank } as const;
  return [
    sheetOf<Row, Line<Row, string>>({
      title: w.answers,
      details: [],
      columns: [
        ...owners,
        { type: 'text', id: 'question', head: w.question, value: (one) => one.name },
        { type: 'text', id: 'reponse', head: w.answer, value: given },
        blank,
      ],
      lines: async (rows) => (await linesOf(visit, rows.filter(mayRead))).answers,
    }),
    sheetOf<Row, Line<Row, DepositFigure>>({
      title: w.figures,
      details: [],
      columns: [
        ...owners,
        { type: 'text', id: 'indicateur', head: w.indicator, value: (one) => one.name },
        { type: 'number', id: 'valeur', head: w.value, value: (one) => given(one)?.value ?? null },
        {
          type: 'text',
          id: 'texte',
          head: w.asGiven,
          value: ({ filled }) => ('given' in filled ? exportedFigure(filled.given, lang) : null),
        },
        {
          type: 'text',
          id: 'perimetre',
          head: w.perimeter,
          value: (one) => given(one)?.perimeter[lang] ?? null,
        },
        { type: 'date', id: 'date', head: w.date, value: (one) => given(one)?.asOf ?? null },
        { type: 'text', id: 'source', head: w.source, value: (one) => given(one)?.source?.name ?? null },
        blank,
      ],
      lines: async (rows) => (await linesOf(visit, rows.filter(mayRead))).figures,
    }),
  ];
}
