import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { toFirstRow } from '#kit/lists/first-row.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { readingForm } from '#register/actors/updates/proposals.page.tsx';
import type { OnlineRegister } from '#sirene/public.ts';
import { inboxPath, originIds } from './decision.rules.ts';
import { amendForm, placeOf, undoForm, verdictForm } from './forms.page.tsx';
import { decidedText, decisionList, entryList, type View, viewOf, views } from './lists.page.tsx';
import { inboxWords, originNames, verdictNames } from './messages.ts';
import { type Entry, origins } from './origins.page.ts';
import { decisionPanel, entryPanel, keptText } from './panel.page.tsx';
import { findDecisions } from './queries.ts';

function numberIn({ url }: Visit, name: string): number {
  return Number(/^\d{1,7}$/.exec(url.searchParams.get(name) ?? '')?.[0] ?? 0);
}

/** One line on the decisions in the address, with their undo. A screen reader also hears which item is now open. */
async function decisionNotice(visit: Visit, entries: readonly Entry[]): Promise<VNode | null> {
  const { ctx, lang, url } = visit;
  const w = inLang(inboxWords, lang);
  const name = url.searchParams.get('decision') ?? '';
  const decisions = await findDecisions(ctx, name);
  const undone = decisions.filter((one) => one.undoneAt !== null);
  const [first] = decisions;
  if (!first) return null;
  const named = new Set(url.searchParams.getAll('reste'));
  const left = entries.filter((one) => named.has(one.key)).map((one) => one.name);
  const [leftCount, failed] = [numberIn(visit, 'restes'), numberIn(visit, 'echecs')];
  const hasMail = decisions.some((one) => origins[one.origin].mails);
  const canMail = visit.site.mail !== 'none';
  const warnings = [
    keptText(undone.length > 0 ? undone : decisions, lang),
    left.length > 0 && w.left(leftCount, left.join(', ') + (leftCount > left.length ? '…' : '')),
    failed > 0 && w.notUndone(failed),
    hasMail && !canMail && undone.length === 0 && w.notMailed,
  ].filter(Boolean);
  const verdict = verdictNames[undone.length > 0 ? 'undone' : first.verdict][lang];
  const said = w.done(verdict, decidedText(undone.length > 0 ? undone : decisions, lang));
  const open = entries.find((one) => one.key === url.searchParams.get('fiche'));
  return (
    <Notice kind={warnings.length > 0 ? 'warning' : 'success'} role="status">
      <div class="row">
        <p>
          {[said, ...warnings, hasMail && canMail && undone.length > 0 && w.mailCorrected]
            .filter(Boolean)
            .join(' ')}
          {open && (
            <span class="visually-hidden" data-focus-on="list-panel-title">
              {` ${w.nowOpen(open.name, originNames[open.origin.id][lang])}`}
            </span>
          )}
        </p>
        {undone.length === 0 && (
          <undoForm.Form visit={visit} thing={{ decision: name, list: placeOf(url.search) }} />
        )}
      </div>
    </Notice>
  );
}

/** Shown by the script that makes them work. Its box turns them off (WCAG 2.1.4). */
function Shortcuts({ lang }: { lang: Lang }): VNode {
  const w = inLang(inboxWords, lang);
  const keys = { a: w.accept, m: w.amend, r: w.refuse, j: w.next, k: w.previous, z: w.undo };
  return (
    <div class="inbox-keys no-print" data-match-legend="" hidden>
      <label>
        <input type="checkbox" id="match-keys" checked /> {w.keys}
      </label>
      {Object.entries(keys).map(([key, label]) => (
        <span key={key}>
          <kbd>{key}</kbd> {label}
        </span>
      ))}
    </div>
  );
}

/** GET /territoire/a-traiter */
export function showInbox(online: OnlineRegister | null): Screen {
  return async (visit) => {
    const { lang, url } = visit;
    const w = inLang(inboxWords, lang);
    const view = viewOf(visit);
    const entries = view === 'handled' ? null : await entryList(visit);
    const opened = entries && (await toFirstRow(visit, entries));
    if (opened) return opened;
    const chosen = originIds.filter((id) => url.searchParams.getAll('origine').includes(id));
    const origin = chosen.length === 1 && chosen[0] ? origins[chosen[0]] : null;
    const decisions = async (): Promise<VNode | null> => {
      const list = await decisionList(visit);
      return listView(visit, { ...list, panel: (id) => decisionPanel(visit, list, id) });
    };
    const list = entries
      ? await listView(visit, { ...entries, panel: (key) => entryPanel(visit, entries, key) })
      : await decisions();
    const tab = (one: View): { path: string; label: string; current: boolean } => ({
      path: one === 'waiting' ? inboxPath : `${inboxPath}?vue=${views[one]}`,
      label: w[one],
      current: one === view,
    });
    return page(visit, {
      title: w.title,
      actions: origin?.links?.map(({ path, label }): PageAction => ({ path, label: label[lang] })) ?? [],
      tabs: [tab('waiting'), tab('aside'), tab('handled')],
      body: (
        <div class="inbox" data-inbox-page="">
          {await decisionNotice(visit, entries?.rows ?? [])}
          {view === 'waiting' && (await origin?.status?.(visit, online))}
          <Shortcuts lang={lang} />
          {list}
        </div>
      ),
    });
  };
}

/** POST /territoire/a-traiter. A refused form comes back in the same place, with its item open. */
export function postToInbox(show: Screen): Screen {
  const showAt = (visit: Visit, place: string, item = ''): ReturnType<Screen> => {
    const url = new URL(visit.url);
    url.search = placeOf(place.replaceAll('%00', ''));
    if (item) url.searchParams.set('fiche', item);
    return show({ ...visit, url });
  };
  const decide = verdictForm.postOn((visit, { hidden }) => showAt(visit, hidden.list, hidden.item));
  return byField('act', {
    accept: decide,
    refuse: decide,
    amend: amendForm.postOn((visit, { hidden }) => showAt(visit, hidden.list, hidden.item)),
    read: readingForm.postOn((visit) => showAt(visit, 'origine=sirene')),
    undo: undoForm.postOn((visit, { list }) => showAt(visit, list)),
  });
}
