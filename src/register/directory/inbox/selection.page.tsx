import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { earlierOutcome, undo } from './decide.page.ts';
import type { OriginId } from './decision.rules.ts';
import {
  addressAfter,
  decideAsSent,
  inboxAddress,
  reasonQuestions,
  refusals,
  verdictButtons,
} from './forms.page.tsx';
import { decidedText, decisionList, entryList, viewOf } from './lists.page.tsx';
import { toRequesters } from './mailed.page.ts';
import { inboxWords, originNames } from './messages.ts';
import { lastRank } from './queries.ts';

interface Named {
  readonly origin: OriginId;
  readonly name: string;
}

const namesShown = 20;

function Summary({ lang, items }: { lang: Lang; items: readonly Named[] }): VNode {
  const w = inLang(inboxWords, lang);
  const names = (some: readonly Named[]): string => {
    const all = [...new Set(some.map((one) => one.name))];
    return all.slice(0, namesShown).join(', ') + (all.length > namesShown ? '…' : '');
  };
  return (
    <DataTable
      caption={w.count(items.length)}
      rows={[...Map.groupBy(items, (one) => one.origin)]}
      columns={[
        { head: w.origin, cell: ([origin]) => originNames[origin][lang] },
        { head: w.number, num: true, cell: ([, some]) => some.length },
        { head: w.organisation, text: true, cell: ([, some]) => names(some) },
      ]}
    />
  );
}

const decisionForm: ActScreens = actScreens({
  load: async (request: Visit) => {
    const visit = await withSelection(request);
    const seenRank = await lastRank(visit.ctx);
    const entries = await selectedRows(visit, await entryList(visit));
    const seen = sha256(entries.map(({ key, origin, row }) => `${key} ${origin.version(row)}`).join());
    const options = await Promise.all(
      [...Map.groupBy(entries, (one) => one.origin)].map(([origin, own]) =>
        origin.options?.(
          visit,
          own.map((one) => one.row),
        ),
      ),
    );
    return { entries, seen, seenRank, options, list: visit.url.search };
  },
  page: (visit, { entries, seen, options, list }) => {
    const { lang } = visit;
    const w = inLang(inboxWords, lang);
    const isUnsent = visit.site.mail === 'none' && entries.some((one) => one.origin.mails);
    return {
      title: w.decide,
      crumbs: [{ path: inboxAddress(list), label: w.title }],
      closed: entries.length === 0 ? listWords.noneSelected[lang] : null,
      before: entries.length > 0 && (
        <>
          {isUnsent && <MissingMail visit={visit} advice={w.noMail} />}
          {options
            .flatMap((one) => one?.warnings ?? [])
            .map((text) => text && <Notice key={text} kind="warning" text={text} />)}
          <Summary lang={lang} items={entries.map(({ origin, name }) => ({ origin: origin.id, name }))} />
        </>
      ),
      hidden: { list, seen },
      questions: [...options.flatMap((one) => one?.questions ?? []), ...reasonQuestions(visit, entries)],
      values: Object.fromEntries(options.flatMap((one) => Object.entries(one?.values ?? {}))),
      button: verdictButtons(lang),
    };
  },
  mails: (visit, { entries }) => toRequesters(visit, entries),
  act: async (visit, { entries, seen, seenRank }, sent) => {
    const earlier = await earlierOutcome(visit, sent.once);
    if (earlier) return ok(earlier);
    return sent.form.text('seen') === seen
      ? decideAsSent(visit, entries, seenRank, sent)
      : refuse('SELECTION_CHANGED');
  },
  refusals,
  reloads: true,
  next: (outcome, _, { list }) => addressAfter(outcome, list, null),
});

const undoSelectionForm: ActScreens = actScreens({
  load: async (request: Visit) => {
    const visit = await withSelection(request);
    const selected = await selectedRows(visit, await decisionList(visit));
    return { selected, seen: sha256(selected.map((one) => one.id).join()), list: visit.url.search };
  },
  page: ({ lang }, { selected, seen, list }) => {
    const standing = selected.filter((one) => one.undoneAt === null);
    const items = standing.map((one) => ({ origin: one.origin, name: decidedText([one], lang) }));
    return {
      title: inboxWords.undoSelection[lang],
      crumbs: [{ path: inboxAddress(list), label: inboxWords.handled[lang] }],
      closed: standing.length === 0 ? listWords.noneSelected[lang] : null,
      before: standing.length > 0 && <Summary lang={lang} items={items} />,
      hidden: { list, seen },
    };
  },
  act: async (visit, { selected, seen }, { form, once }) =>
    form.text('seen') === seen
      ? undo(
          visit,
          selected.toSorted((a, b) => b.rank - a.rank),
          once,
        )
      : refuse('SELECTION_CHANGED'),
  refusals,
  reloads: true,
  next: ({ batch, refusedCount }, _, { list }) =>
    inboxAddress(list, ['decision', batch], ['echecs', refusedCount]),
});

function byView(method: 'show' | 'post'): Screen {
  return async (visit) =>
    (viewOf(await withSelection(visit)) === 'handled' ? undoSelectionForm : decisionForm)[method](visit);
}

/** /territoire/a-traiter/selection: decides waiting items, or undoes handled ones. */
export const selectionForm: ActScreens = { upload: false, show: byView('show'), post: byView('post') };
