import { inLang } from '#kit/base/i18n.ts';
import { scopeKindOfMandate } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { type List, type ListColumn, mailingsPath, mailPath, newsMailPath } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { listWords } from '#kit/lists/messages.ts';
import { meaningsOfTones, stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { historyWords, stateNames } from './messages.ts';
import { hasMailings, heldMailings, listMailings } from './queries.ts';
import { type CountedMailing, isUnsent, mailingPath, shownState } from './rules.ts';
import { mailingTitle, stateTones } from './state.component.tsx';

const countColumns = [
  ['envoyes_total', 'sent'],
  ['en_attente', 'waiting'],
  ['en_echec', 'failed'],
  ['desabonnes', 'unsubscribed'],
  ['annules', 'dropped'],
] as const;

/** The list of a territory's people, which is in a higher module. */
const peoplePath = '/territoire/personnes';
const writePath = `${mailPath(peoplePath)}?selection=tout`;

function canWrite({ site, viewer }: Visit): boolean {
  return site.mail !== 'none' && viewer.mandates.some((one) => scopeKindOfMandate(one) === 'territory');
}

export async function mailingList(visit: Visit): Promise<List<CountedMailing>> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(historyWords, lang);
  const counts = countColumns.map(
    ([id, key]): ListColumn<CountedMailing> => ({
      id,
      head: w[key],
      exportName: historyWords[key],
      type: 'number',
      value: (row) => (isUnsent(row) ? null : row[key]),
    }),
  );
  return {
    path: mailingsPath,
    title: w.title,
    fileName: 'envois',
    count: w.count,
    rows: await listMailings(ctx, viewer.mandates),
    key: (row) => row.id,
    name: (row) => mailingTitle(row, lang),
    columns: [
      {
        id: 'objet',
        head: w.subject,
        exportName: historyWords.subject,
        type: 'text',
        value: (row) => row.subject || null,
        cell: (row) => <a href={visit.href(mailingPath(row))}>{mailingTitle(row, lang)}</a>,
        wraps: true,
      },
      {
        id: 'etat',
        head: w.state,
        exportName: historyWords.state,
        type: 'choice',
        choices: stateChoices(inLang(stateNames, lang), meaningsOfTones(stateTones)),
        value: shownState,
        filter: true,
      },
      {
        id: 'date',
        head: w.date,
        exportName: historyWords.date,
        type: 'date',
        value: (row) => civilDay(row.state === 'draft' ? row.savedAt : (row.sendAt ?? row.savedAt)),
      },
      ...counts,
      {
        id: 'liste',
        head: w.list,
        exportName: historyWords.list,
        type: 'text',
        value: (row) => row.listTitle,
      },
      {
        id: 'auteur',
        head: w.author,
        exportName: historyWords.author,
        type: 'text',
        value: (row) => row.author,
      },
    ],
    empty: {
      title: w.empty,
      text: w.emptyHint,
      action: canWrite(visit) && { path: writePath, label: w.write },
    },
  };
}

export const showMailings: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(historyWords, lang);
  const writes = canWrite(visit);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    actions: [
      writes && { path: newsMailPath(peoplePath), label: listWords.writeNews[lang], main: true },
      writes && { path: writePath, label: w.write },
    ],
    body: await listView(visit, await mailingList(visit)),
  });
};

/** A territory's team always has the menu entry. The others get it with their first mailing. */
export const mailingsWorkspace: WorkspaceSource = {
  dependsOn: ['people/mailing', 'people/person', 'people/address', 'people/retention'],
  tools: async ({ acting }, ctx) =>
    acting && scopeKindOfMandate(acting) !== 'territory' && (await hasMailings(ctx, acting))
      ? [tab('mail', mailingsPath, historyWords.all)]
      : [],
  tasks: async (ctx, { acting }) => {
    if (!acting) return [];
    const held = await heldMailings(ctx, acting);
    return held.map((one) => ({
      path: mailingPath(one),
      label: {
        fr: historyWords.heldTask.fr(mailingTitle(one, 'fr')),
        en: historyWords.heldTask.en(mailingTitle(one, 'en')),
      },
      due: one.sendAt && civilDay(one.sendAt),
      icon: 'mail',
    }));
  },
};
