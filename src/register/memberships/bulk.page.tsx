import { inLang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { closedQuestion, skipsClosed } from '#people/parts.tsx';
import { contactRefusals } from '../contacts/messages.ts';
import { closedAmong } from '../core/closure.queries.ts';
import { changeMemberships, type Plan } from './actions.ts';
import { askedYear, memberName, yearPath } from './list.page.tsx';
import { ifNews, toMembers, toPayers } from './mailed.component.ts';
import { memberRefusals, memberWords } from './messages.ts';
import { additions, MemberIndex, type Membership, withoutDuplicates } from './rules.ts';

const refusals = { ...memberRefusals, SELECTION_CHANGED: contactRefusals.SELECTION_CHANGED };

const changes = {
  markPaid: (rows) =>
    withoutDuplicates(rows)
      .filter((row) => !row.paid)
      .map((row) => ({ ...row, paid: true })),
  delete: (rows) => rows.map((row) => ({ ...row, deleted: true })),
} satisfies Record<string, Plan>;

/** /territoire/adherents/selection/… */
export function bulkForm<Row extends Membership>(
  action: 'markPaid' | 'renew' | 'delete',
  memberList: (visit: Visit) => Promise<List<Row>>,
): ActScreens {
  return actScreens({
    load: async (request: Visit) => {
      const visit = await withSelection(request);
      const rows = await selectedRows(visit, await memberList(visit));
      return {
        rows,
        closed: await closedAmong(
          visit.ctx,
          action === 'renew' ? rows.flatMap((row) => row.actorId ?? []) : [],
        ),
        year: askedYear(visit),
        list: visit.url.search,
        seen: sha256(rows.map((row) => row.id).join()),
      };
    },
    page: ({ lang }, { rows, closed, year, list, seen }) => {
      const w = inLang(memberWords, lang);
      const active = rows.filter((row) => !closed.has(row.actorId ?? ''));
      return {
        title: w[action],
        lead: w.leads[action],
        crumbs: [{ path: yearPath(year), label: w.title }],
        ...closedQuestion(closed, lang),
        before: <p>{active.map((row) => `${memberName(row, lang)} (${row.year})`).join(', ')}</p>,
        closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
        hidden: { list, seen },
        button: { label: w[action], kind: action === 'delete' ? 'danger' : undefined },
      };
    },
    mails: ({ ctx }, { rows }) => {
      if (action === 'markPaid') return toPayers(ctx, rows);
      return action === 'renew'
        ? toMembers(
            ctx,
            rows.map((row) => row.actorId),
          )
        : null;
    },
    act: async (visit, { rows, closed, seen }, { form, once }) => {
      const { ctx } = visit;
      if (rows.length === 0) return refuse('ALREADY_DONE' as const);
      if (form.text('seen') !== seen) return refuse('SELECTION_CHANGED' as const);
      const skips = await skipsClosed(visit, form);
      const ids = new Set(
        rows.filter((row) => !(skips && closed.has(row.actorId ?? ''))).map((row) => row.id),
      );
      const plan: Plan = (all) => {
        const selected = all.filter((row) => ids.has(row.id));
        if (action !== 'renew') return changes[action](selected);
        const renewed = selected.map((row) => ({ ...row, year: Math.min(row.year + 1, 2199), paid: false }));
        return additions(all, renewed, () => newId(ctx.now()));
      };
      return changeMemberships(ctx, plan, once);
    },
    refusals,
    next: (changeId, _, { rows, year }) =>
      `${yearPath((rows[0]?.year ?? year) + Number(action === 'renew'))}&modification=${changeId}`,
  });
}

interface Selection {
  readonly rows: readonly { readonly id: string; readonly name: string }[];
  readonly back: string;
}

/** The same actions on organisations selected in the team's table. */
export function organisationsForm(select: (visit: Visit) => Promise<Selection>): ActScreens {
  return actScreens({
    load: async (request: Visit) => {
      const visit = await withSelection(request);
      const { rows, back } = await select(visit);
      return {
        rows,
        back,
        closed: await closedAmong(
          visit.ctx,
          rows.map((row) => row.id),
        ),
        year: askedYear(visit),
        list: visit.url.search,
        seen: sha256(rows.map((row) => row.id).join()),
      };
    },
    page: ({ lang }, { rows, back, closed, year, list, seen }) => {
      const closedChoice = closedQuestion(closed, lang);
      const w = inLang(memberWords, lang);
      const choices = choicesOf({ add: w.addOrRenew, markPaid: w.markPaid, delete: w.delete });
      const term = { optional: true, when: { name: 'action', is: ['add'] } };
      return {
        title: w.memberships,
        crumbs: [{ path: back, label: w.organisations }],
        before: <p>{rows.map((row) => row.name).join(', ')}</p>,
        closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
        hidden: { list, seen },
        questions: [
          { kind: 'number', name: 'year', label: w.year, width: 'short' },
          { kind: 'radio', name: 'action', label: w.action, choices },
          { ...term, kind: 'text', name: 'category', label: w.category, hint: w.lastTerms, maxlength: 100 },
          { ...term, kind: 'amount', name: 'dues', label: w.dues, hint: w.lastTerms },
          { ...term, kind: 'tick', name: 'paid', label: w.isPaid },
          ...closedChoice.questions.map((one) => ({ ...one, when: term.when })),
        ],
        values: { ...closedChoice.values, year: String(year), action: 'add' },
        button: w.save,
      };
    },
    mails: ({ ctx }, { rows }) =>
      toMembers(
        ctx,
        rows.map((row) => row.id),
        ifNews,
      ),
    act: async (visit, { rows, closed, seen }, { form, once }) => {
      const { ctx } = visit;
      const skips = await skipsClosed(visit, form);
      const read = new FormReader<'SELECTION_CHANGED'>(form);
      if (form.text('seen') !== seen) read.object(null, 'SELECTION_CHANGED');
      const year = read.count('year', 1990, 2199);
      const action = read.choice('action', ['add', 'markPaid', 'delete']);
      const [category, dues] = [read.optional('text', 'category'), read.optional('amountOrZero', 'dues')];
      const checked = read.result(null);
      if (!checked.ok) return checked;
      const ids = new Set<string | null>(rows.map((row) => row.id));
      const plan: Plan = (all) => {
        if (action !== 'add')
          return changes[action](all.filter((row) => row.year === year && ids.has(row.actorId)));
        const index = new MemberIndex(all);
        const wanted = rows
          .filter(({ id }) => !(skips && closed.has(id)))
          .map(({ id, name }) => {
            const member = { actorId: id, organisation: name, name: null, email: null };
            const last: Membership | undefined = index.find(member)[0];
            return {
              ...member,
              name: last?.name ?? null,
              email: last?.email ?? null,
              year,
              category: category ?? last?.category ?? null,
              duesCents: dues ?? last?.duesCents ?? null,
              paid: read.has('paid'),
            };
          });
        return additions(all, wanted, () => newId(ctx.now()));
      };
      const done = await changeMemberships(ctx, plan, once);
      return done.ok ? ok(`${yearPath(year)}&modification=${done.value}`) : done;
    },
    refusals,
    next: (path) => path,
  });
}
