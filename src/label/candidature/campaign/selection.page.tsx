// Asks a selection of the team's table for letters of support.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { uninvitableAmong, unsubscribedAmong } from '#people/public.ts';
import { closedAmong, type StoredActor } from '#register/public.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { applicationStartPath, openDrafts } from '../drafting/drafts.queries.ts';
import { letterWords } from '../letters/messages.ts';
import { modelField } from '../letters/model/fields.component.ts';
import { readModel } from '../letters/model/queries.ts';
import type { LetterModel } from '../letters/model/rules.ts';
import { lettersPath } from '../letters/paths.rules.ts';
import { requestLetters } from '../letters/requests/actions.ts';
import { mailingOf, messageField } from '../letters/requests/forms.page.ts';
import { requestRefusals, requestWords } from '../letters/requests/messages.ts';
import { teamLetters } from '../letters/requests/queries.ts';
import { type Addressee, requestsMax, wasAsked } from '../letters/requests/rules.ts';

type Table = List<StoredActor> & { readonly address: string };

/** The team's table. It refuses whoever is not in the team of `ctx.territory`. */
export type TableLoader = (visit: Visit) => Promise<Table>;

const refusals: typeof requestRefusals = {
  ...requestRefusals,
  SELECTION_CHANGED: listWords.selectionChanged,
};

const groups = ['toAsk', 'asked', 'closed', 'noAddress', 'barred'] as const;

interface Selected extends Addressee {
  readonly group: (typeof groups)[number];
}

interface Selection {
  readonly drafts: readonly Candidature[];
  readonly startPath: string;
  readonly candidature: Candidature | undefined;
  readonly model: LetterModel | undefined;
  readonly isTooLarge: boolean;
  readonly selected: readonly Selected[];
  readonly addressees: readonly Addressee[];
  readonly back: Crumb;
  readonly hidden: Readonly<Record<'list' | 'seen', string>>;
}

/** One person for each organisation: its main contact, or else the first who may be mailed. */
async function groupSelection(
  visit: Visit,
  table: Table,
  rows: readonly StoredActor[],
  { id }: Candidature,
): Promise<Selected[]> {
  const { ctx, site } = visit;
  const recipients = table.recipients ? await table.recipients(rows) : [];
  const all = recipients.flatMap((one) => one.addresses);
  const barred = new Set([...(await unsubscribedAmong(ctx, all)), ...(await uninvitableAmong(visit, all))]);
  const closed = await closedAmong(
    ctx,
    rows.map((one) => one.id),
  );
  const earlier = await teamLetters(ctx, id);
  return rows.map((row, rank): Selected => {
    const addresses = recipients[rank]?.addresses ?? [];
    const email = addresses.find((address) => !barred.has(address))?.toLowerCase() ?? null;
    const one = { structureName: table.name(row).slice(0, 200), actorSlug: row.slug, email };
    if (wasAsked(one, earlier)) return { ...one, group: 'asked' };
    if (closed.has(row.id)) return { ...one, group: 'closed' };
    if (email !== null || site.mail === 'none') return { ...one, group: 'toAsk' };
    return { ...one, group: addresses.length > 0 ? 'barred' : 'noAddress' };
  });
}

async function load(request: Visit, tableOf: TableLoader): Promise<Selection> {
  const visit = await withSelection(request);
  const { ctx, url } = visit;
  const table = await tableOf(visit);
  const territoryId = found(ctx.territory).id;
  const drafts = await openDrafts(ctx, territoryId);
  const named = url.searchParams.get('dossier');
  const candidature = drafts.find(({ slug }) => (named === null ? drafts.length === 1 : slug === named));
  const rows = await selectedRows(visit, table);
  const isTooLarge = rows.length > requestsMax;
  const selected = candidature && !isTooLarge ? await groupSelection(visit, table, rows, candidature) : [];
  const addressees = selected.filter((one) => one.group === 'toAsk');
  return {
    drafts,
    startPath: await applicationStartPath(ctx, visit.viewer.acting?.role),
    candidature,
    model: candidature && (await readModel(ctx, candidature)),
    isTooLarge,
    selected,
    addressees,
    back: { path: table.address, label: table.title },
    hidden: { list: url.search, seen: sha256(JSON.stringify([candidature?.id, addressees])) },
  };
}

function draftChoice({ lang, href, path }: Visit, { drafts, hidden, startPath }: Selection): VNode {
  const w = inLang(requestWords, lang);
  if (drafts.length === 0)
    return (
      <p>
        {w.noDraft} <a href={href(startPath)}>{w.start}</a>
      </p>
    );
  const addressFor = (slug: string): string => {
    const query = new URLSearchParams(hidden.list);
    query.set('dossier', slug);
    return href(`${path}?${query}`);
  };
  return (
    <section>
      <h2>{w.which}</h2>
      <ul class="stack">
        {drafts.map(({ slug, title }) => (
          <li key={slug}>
            <a href={addressFor(slug)}>{title[lang]}</a>
          </li>
        ))}
      </ul>
    </section>
  );
}

function groupLists(visit: Visit, { selected }: Selection): VNode {
  const w = inLang(requestWords, visit.lang);
  const byGroup = Map.groupBy(selected, (one) => one.group);
  return (
    <>
      <MissingMail visit={visit} advice={w.withoutMail} />
      {groups
        .filter((group) => byGroup.has(group))
        .map((group) => (
          <details key={group}>
            <summary>
              {w[group]} ({byGroup.get(group)?.length})
            </summary>
            <ul>
              {byGroup.get(group)?.map(({ actorSlug, structureName, email }) => (
                <li key={actorSlug}>
                  {structureName} <span class="muted">{email}</span>
                </li>
              ))}
            </ul>
          </details>
        ))}
    </>
  );
}

export function requestForm(tableOf: TableLoader): ActScreens {
  const languages = { fr: letterWords.langFr, en: letterWords.langEn };
  return fieldScreens({
    load: (visit) => load(visit, tableOf),
    fields: ({ site, lang }: Visit) => ({
      message: messageField.askedIf(site.mail !== 'none'),
      model: modelField,
      lang: ask
        .choice(letterWords.lang, languages, { width: 'medium', prompt: false })
        .ifBlank(lang)
        .askedIf(site.mail !== 'none'),
      seen: ask.hidden(),
    }),
    page: (visit, selection) => {
      const { lang, site } = visit;
      const w = inLang(requestWords, lang);
      const { candidature, addressees, model, hidden, back } = selection;
      const nothing = selection.isTooLarge ? w.tooMany(requestsMax) : w.nobody;
      return {
        title: w.title,
        kicker: candidature?.title[lang],
        crumbs: [back],
        instead: !candidature && draftChoice(visit, selection),
        before: candidature && groupLists(visit, selection),
        closed: candidature && addressees.length === 0 ? nothing : null,
        hidden,
        values: { model, lang },
        button: site.mail === 'none' ? w.record : w.send,
      };
    },
    mails: (_, { addressees }) => ({ to: addressees.length }),
    act: async (visit, { candidature, addressees, hidden }, { values, once }) => {
      // A form sent twice finds nobody left, and its key then says that it is done.
      if (!candidature || (addressees.length > 0 && values.seen !== hidden.seen))
        return refuse('SELECTION_CHANGED');
      const mailing = visit.site.mail === 'none' ? null : await mailingOf(visit, values.message);
      return requestLetters(visit.ctx, visit.viewer, candidature, { ...values, addressees, mailing, once });
    },
    refusals,
    next: (_done, _visit, { candidature }) => lettersPath(found(candidature).slug),
  });
}
