import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { type ActPage, type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Application } from '../model/application.rules.ts';
import { mayPay } from '../model/order.rules.ts';
import { inBooks } from '../model/paths.rules.ts';
import { stopIfInterested } from '../model/rights.rules.ts';
import { fundingCrumb, RehearsalNotice } from './layout.component.tsx';
import { LeftOut } from './left-out.component.tsx';
import { selectionWords } from './messages.ts';
import { pathAfter, withNextButton } from './next-file.component.ts';
import { fundingRefusals } from './refusals.messages.ts';

type ListRow = Application | { readonly award: Application };

function applicationOf(row: ListRow): Application {
  return 'award' in row ? row.award : row;
}

interface SelectionForm<Listed extends ListRow, Row extends Listed, Code extends string> {
  list(visit: Visit): Promise<List<Listed>>;
  /** Who may act on a row. By default, the operator or its manager. */
  may?(hand: ActionContext, application: Application): boolean;
  /** Whether the action applies to this row. The others are left out, and named. */
  applies(row: Listed): row is Row;
  /** Sent back as `seen`. The action compares it with that of the rows that it locked. */
  version(rows: readonly Row[]): string;
  /** Why the action does not apply to this row. */
  whyNot?(row: Listed): Said;
  /** Shown above the form, once what it needs is read. */
  summary?(visit: Visit, rows: readonly Row[]): Promise<VNode>;
  /** On the form of one row: the same form for the next row that waits. */
  nextPath?(hand: ActionContext, all: readonly Listed[], row: Row): string | null;
  page(visit: Visit, rows: readonly Row[]): Omit<ActPage, 'crumbs' | 'closed' | 'hidden'>;
  act(
    hand: ActionContext,
    rows: readonly Row[],
    sent: Sent,
  ): Promise<Result<unknown, Objection<NoInfer<Code> | FieldRefusal>>>;
  readonly refusals: Readonly<Record<Code, Said>>;
  /** The key of the message that `DoneNotice` then shows above the list. */
  readonly done: string;
}

/** A form about one row or a selection of a list of applications, awards or orders. */
export function selectionForm<Listed extends ListRow, Row extends Listed, Code extends string>(
  form: SelectionForm<Listed, Row, Code>,
): ActScreens {
  return actScreens({
    refusals: form.refusals,
    reloads: true,
    load: async (request: Visit) => {
      const visit = await withSelection(request);
      const hand = actionContextOf(visit);
      const list = await form.list(visit);
      const selected = await selectedRows(visit, list);
      const allowed = selected.filter((one) => (form.may ?? mayPay)(hand, applicationOf(one)));
      const first = selected[0] && applicationOf(selected[0]);
      if (first && allowed.length === 0) {
        stopIfInterested(hand, first);
        throw new Stop('FORBIDDEN');
      }
      const standing = first?.call.envelope.standing;
      const back = { path: standing ? inBooks(list.path, standing) : list.path, label: list.title };
      const rows = allowed.filter(form.applies);
      const [kept, theirs] = [new Set<Listed>(rows), new Set(allowed)];
      const whyNot = (row: Listed): Said =>
        theirs.has(row) ? (form.whyNot?.(row) ?? fundingRefusals.NOT_NOW) : selectionWords.notYours;
      const only = selected.length === 1 ? rows[0] : undefined;
      const all = typeof list.rows === 'function' ? [] : list.rows;
      return {
        rows,
        leftOut: selected
          .filter((one) => !kept.has(one))
          .map((one) => ({ award: applicationOf(one), reason: whyNot(one)[visit.lang] })),
        summary: rows.length > 0 && (await form.summary?.(visit, rows)),
        nextPath: (only && form.nextPath?.(hand, all, only)) ?? null,
        count: selected.length,
        standing,
        back,
        query: visit.url.search,
      };
    },
    page: (visit, { rows, leftOut, summary, nextPath, count, standing, back, query }) => {
      const { lang } = visit;
      const shown = form.page(visit, rows);
      const nothing = count === 0 ? listWords.noneSelected : selectionWords.noneApplies;
      return {
        ...shown,
        crumbs: [fundingCrumb(lang), back],
        closed: rows.length === 0 ? nothing[lang] : null,
        hidden: { list: query, seen: form.version(rows) },
        ...(nextPath && {
          button: withNextButton(visit, shown.button ?? shown.title, nextPath),
        }),
        before: (
          <>
            {standing === 'rehearsal' && <RehearsalNotice lang={lang} />}
            <LeftOut visit={visit} rows={leftOut} />
            {summary}
            {rows.length > 0 && shown.before}
          </>
        ),
      };
    },
    act: (visit, { rows }, sent) => form.act(actionContextOf(visit), rows, sent),
    next: (_done, visit, { back, nextPath }) => pathAfter(visit, nextPath, `${back.path}&fait=${form.done}`),
  });
}

export function DoneNotice({
  visit,
  messages,
}: {
  visit: Visit;
  messages: Readonly<Record<string, Said>>;
}): VNode | null {
  const [, message] =
    Object.entries(messages).find(([key]) => key === visit.url.searchParams.get('fait')) ?? [];
  return message ? <Notice kind="success" text={message[visit.lang]} /> : null;
}
