import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { Panel } from '#kit/lists/list.ts';
import { readQuery } from '#kit/lists/query.ts';
import { orderedKeys } from '#kit/lists/rows.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { namesOfAuthors } from './decide.page.ts';
import { type Decision, itemKey, keyAfter } from './decision.rules.ts';
import { amendForm, placeOf, undoForm, verdictForm } from './forms.page.tsx';
import { decidedText, type InboxList } from './lists.page.tsx';
import { inboxWords, originNames, verdictNames } from './messages.ts';
import type { Confirmation, Detail } from './origin.page.ts';
import { type Entry, origins } from './origins.page.ts';

function Comparison({ lang, detail: { lines = [], heads } }: { lang: Lang; detail: Detail }): VNode | null {
  const w = inLang(inboxWords, lang);
  if (lines.length === 0) return null;
  const blank = <span class="muted">{w.blank}</span>;
  const hasHeld = lines.some((line) => line.held !== undefined);
  return (
    <table class="inbox-comparison">
      <caption class="visually-hidden">{w.comparison}</caption>
      <thead>
        <tr>
          <th scope="col">{w.field}</th>
          {hasHeld && <th scope="col">{heads?.[0] ?? w.held}</th>}
          <th scope="col">{heads?.[1] ?? w.proposed}</th>
        </tr>
      </thead>
      <tbody>
        {lines.map(({ label, held, proposed }, rank) => (
          <tr key={rank}>
            <th scope="row">{label}</th>
            {hasHeld && <td>{held || blank}</td>}
            <td data-differs={hasHeld && held !== proposed ? '' : undefined}>{proposed || blank}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function DetailView({ lang, detail }: { lang: Lang; detail: Detail }): VNode {
  const facts = detail.facts?.filter(([, value]) => value) ?? [];
  return (
    <>
      {detail.warnings?.map((text) => text && <Notice key={text} kind="warning" text={text} />)}
      {detail.link}
      <Comparison lang={lang} detail={detail} />
      {facts.length > 0 && (
        <dl class="facts">
          {facts.map(([term, value]) => (
            <Fact key={term} term={term}>
              {value}
            </Fact>
          ))}
        </dl>
      )}
      {detail.more}
      {detail.effect && <p class="muted">{detail.effect}</p>}
    </>
  );
}

/** Opened by the script. Without one there are no shortcuts, and the panel says what accepting does. */
function ConfirmationDialog({ lang, question, text, button }: Confirmation & { lang: Lang }): VNode {
  return (
    <dialog
      class="inbox-confirmation"
      role="alertdialog"
      aria-labelledby="inbox-question"
      aria-describedby="inbox-consequence"
    >
      <h3 id="inbox-question">{question}</h3>
      <p id="inbox-consequence">{text}</p>
      <div class="form-actions">
        <button type="button" class="button" data-confirms="">
          {button}
        </button>
        <button type="button" class="button" data-kind="secondary">
          {inboxWords.goBack[lang]}
        </button>
      </div>
    </dialog>
  );
}

export async function entryPanel(visit: Visit, list: InboxList<Entry>, key: string): Promise<Panel | null> {
  const { lang } = visit;
  const entry = list.rows.find((one) => one.key === key);
  if (!entry) return null;
  const { origin, row } = entry;
  const detail = await origin.show(visit, row);
  const next =
    keyAfter(await orderedKeys(list, readQuery(list, visit.url.searchParams, visit.lang), lang), key) ?? '';
  const hidden = { item: key, seen: origin.version(row), list: placeOf(visit.url.search), next };
  const amend = (await origin.amend?.(visit, row)) ?? null;
  const thing = { hidden, entry, amend, asked: (await origin.ask?.(visit, row)) ?? null };
  return {
    title: entry.name,
    path: detail.slug && `/acteurs/${detail.slug}`,
    body: (
      <div class="inbox-item">
        <p>
          <strong>{originNames[origin.id][lang]}</strong> · {entry.kind?.label ?? entry.subject}
        </p>
        <DetailView lang={lang} detail={detail} />
        {origin.mails && <MissingMail visit={visit} advice={inboxWords.noMail[lang]} />}
        {thing.amend && <amendForm.Form visit={visit} thing={thing} />}
        <verdictForm.Form visit={visit} thing={thing} />
        {detail.confirmation && <ConfirmationDialog lang={lang} {...detail.confirmation} />}
      </div>
    ),
  };
}

function sentenceOf({ undoneAt, origin }: Decision): 'kept' | 'notForwarded' | 'notShown' {
  if (undoneAt) return 'kept';
  return origin === 'mises-en-relation' ? 'notForwarded' : 'notShown';
}

export function keptText(decisions: readonly Decision[], lang: Lang): string {
  return [...Map.groupBy(decisions, sentenceOf)]
    .flatMap(([sentence, own]) => {
      const kept = own.flatMap((one) => one.kept.map((place) => place[lang]));
      const names = kept.slice(0, 20).join(', ') + (kept.length > 20 ? '…' : '');
      return kept.length === 0 ? [] : inboxWords[sentence][lang](names);
    })
    .join(' ');
}

export async function decisionPanel(
  visit: Visit,
  list: InboxList<Decision>,
  id: string,
): Promise<Panel | null> {
  const { lang } = visit;
  const w = inLang(inboxWords, lang);
  const decision = list.rows.find((one) => one.id === id);
  if (!decision) return null;
  const { origin, verdict, reason, count, names, at, undoneAt, firstKey } = decision;
  const who = (await namesOfAuthors(visit, [decision]))(decision);
  const own = await origins[origin].showHandled?.(visit, firstKey.slice(itemKey(origin, '').length));
  const detail: Detail = {
    warnings: [keptText([decision], lang), ...(own?.warnings ?? [])],
    facts: [
      [w.decision, `${verdictNames[verdict][lang]}, ${formatInstant(at, lang)}`],
      [w.decidedBy, who],
      [w.reason, reason && <TypedText key="reason" text={reason} />],
      [w.organisation, count > 1 && names.join(', ') + (names.length < count ? '…' : '')],
      [verdictNames.undone[lang], undoneAt && formatInstant(undoneAt, lang)],
      ...(own?.facts ?? []),
    ],
  };
  return {
    title: decidedText([decision], lang),
    body: (
      <div class="inbox-item">
        <p>
          <strong>{originNames[origin][lang]}</strong> ·{' '}
          {count === 1 ? decision.subject[lang] : w.count(count)}
        </p>
        <DetailView lang={lang} detail={detail} />
        {!undoneAt && (
          <undoForm.Form visit={visit} thing={{ decision: id, list: placeOf(visit.url.search) }} />
        )}
      </div>
    ),
  };
}
