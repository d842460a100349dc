import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isId, sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { isOneOf } from '#kit/lists/filters.ts';
import type { DataColumn, List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { listWords } from '#kit/lists/messages.ts';
import { readQuery } from '#kit/lists/query.ts';
import { readFiltered, selectedRows, withSelection } from '#kit/lists/rows.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { replayWebhooks } from './endpoints.actions.ts';
import { contextUnder, doneNotice, followed, ownEndpoints, webhookTabs } from './endpoints.page.tsx';
import { deliveryExportNames } from './export-names.rules.ts';
import { type Delivery, endpointOfDelivery, readDeliveries } from './log.queries.ts';
import { deliveryStates, failureWords, webhookRefusals, webhookWords } from './messages.ts';
import type { Endpoint } from './queries.ts';
import { deliveriesPath, endpointPath, eventTypesOf, testType } from './rules.ts';

function answerText({ status, failure }: Delivery, lang: Lang): string | null {
  if (status === null) return failure && failureWords[failure][lang];
  return status >= 300 && status < 400
    ? `HTTP ${status}, ${webhookWords.redirect[lang]}`
    : `HTTP\u00a0${status}`;
}

function logColumns(visit: Visit, endpoints: readonly Endpoint[]): DataColumn<Delivery>[] {
  const { lang } = visit;
  const w = inLang(webhookWords, lang);
  const states = inLang(deliveryStates, lang);
  const types = [...new Set(endpoints.flatMap(followed))].flatMap(eventTypesOf);
  const hosts = new Map(endpoints.map(({ id, url }) => [id, new URL(url).host]));
  const moment = (id: string, head: string, at: (row: Delivery) => Date | null): DataColumn<Delivery> => ({
    id,
    head,
    type: 'text',
    value: (row) => at(row)?.toISOString() ?? null,
    cell: (row) => {
      const instant = at(row);
      return instant && formatInstant(instant, lang);
    },
  });
  const columns: DataColumn<Delivery>[] = [
    {
      id: 'evenement',
      head: w.event,
      type: 'choice',
      filter: true,
      choices: [...types, testType].map((value) => ({ value, label: value })),
      value: (row) => row.type,
    },
    moment('date', w.date, (row) => row.createdAt),
    {
      id: 'webhook',
      head: w.webhook,
      type: 'choice',
      filter: true,
      choices: endpoints.map(({ id, url }) => ({ value: id, label: url.replace(/\?.*/, '') })),
      value: (row) => row.endpointId,
      cell: (row) => <a href={visit.href(endpointPath(row.endpointId))}>{hosts.get(row.endpointId)}</a>,
    },
    {
      id: 'etat',
      head: w.state,
      type: 'choice',
      filter: true,
      choices: stateChoices(states, {
        waiting: 'waiting',
        retrying: 'failed',
        sent: 'good',
        given_up: 'failed',
      }),
      value: (row) => row.state,
      cell: ({ state, nextAttemptAt: next }) => (
        <div>
          {states[state]}
          {state === 'retrying' && next && <p class="muted">{w.nextAttempt(formatInstant(next, lang))}</p>}
        </div>
      ),
    },
    { id: 'reponse', head: w.answer, type: 'text', value: (row) => answerText(row, lang) },
    { id: 'tentatives', head: w.attempts, type: 'number', value: (row) => row.attempts },
    { ...moment('tentative', w.lastAttempt, (row) => row.attemptedAt), exportOnly: true },
    { id: 'envoi', head: w.deliveryId, type: 'text', exportOnly: true, value: (row) => row.id },
    { id: 'donnee', head: w.recordId, type: 'text', exportOnly: true, value: (row) => row.recordId },
  ];
  return columns.map((one) => ({ ...one, sortable: false }));
}

export async function deliveryList(visit: Visit): Promise<List<Delivery>> {
  const w = inLang(webhookWords, visit.lang);
  const endpoints = await ownEndpoints(visit);
  const name = (row: Delivery): string => `${row.type}, ${formatInstant(row.createdAt, visit.lang)}`;
  const list: List<Delivery> = {
    path: deliveriesPath,
    title: w.deliveriesTitle,
    fileName: 'webhooks',
    exportNames: deliveryExportNames,
    count: w.deliveryCount,
    rows: (slice) => {
      const query = readQuery(list, visit.url.searchParams, visit.lang);
      return readFiltered(query, slice, isOneOf, (conditions, part) => {
        const chosen = (id: string): readonly string[] | undefined =>
          conditions.find((one) => one.filter.id === id)?.oneOf;
        const endpointIds = chosen('webhook') ?? endpoints.map((one) => one.id);
        const filter = { endpointIds, states: chosen('etat') ?? [], types: chosen('evenement') ?? [] };
        return readDeliveries(visit.ctx, { ...filter, search: query.search }, part);
      });
    },
    key: (row) => row.id,
    name,
    columns: [
      ...logColumns(visit, endpoints),
      {
        type: 'links',
        head: w.actions,
        cell: (row) =>
          row.state !== 'waiting' && <replayForm.Form visit={visit} thing={row} about={name(row)} />,
      },
    ],
    empty: { title: w.noDeliveries, text: w.noDeliveriesHint },
    actions: [{ path: `${deliveriesPath}/selection/renvoi`, label: w.replayTitle }],
  };
  return list;
}

/** GET /reglages/webhooks/envois */
export const showDeliveries: Screen = async (visit) => {
  const w = inLang(webhookWords, visit.lang);
  const replayed = visit.url.searchParams.get('renvoyes') ?? '';
  return page(visit, {
    title: w.deliveriesTitle,
    heading: { lead: w.deliveriesLead },
    tabs: webhookTabs(visit.lang),
    notice: /^\d{1,9}$/.test(replayed)
      ? { kind: 'success', text: w.replayed(Number(replayed)) }
      : doneNotice(visit),
    body: await listView(visit, await deliveryList(visit)),
  });
};

type Replayed = Pick<Delivery, 'id' | 'endpointId'>;

/** Journalled under the mandate of the first one's endpoint. */
async function replay(
  visit: Visit,
  rows: readonly Replayed[],
  once: string,
): ReturnType<typeof replayWebhooks> {
  const { mandate } = found((await ownEndpoints(visit)).find((one) => one.id === rows[0]?.endpointId));
  return replayWebhooks(contextUnder(visit, mandate), rows, once);
}

export const replayForm: DeclaredForm<Replayed> = declareForm({
  load: async ({ ctx, params: { id = '' } }): Promise<Replayed> => ({
    id,
    endpointId: found(isId(id) ? await endpointOfDelivery(ctx, id) : null),
  }),
  form: ({ lang }, { id }) => ({
    path: `${deliveriesPath}/${id}/renvoi`,
    button: { label: webhookWords.replay[lang], kind: 'secondary' },
  }),
  act: (visit, row, { once }) => replay(visit, [row], once),
  refusals: webhookRefusals,
  next: (count) => `${deliveriesPath}?renvoyes=${count}`,
  back: () => deliveriesPath,
});

/** /reglages/webhooks/envois/selection/renvoi */
export const replaySelectionForm: ActScreens = actScreens({
  load: async (request: Visit) => {
    const visit = await withSelection(request);
    const rows = await selectedRows(visit, await deliveryList(visit));
    return { rows, list: visit.url.search, seen: sha256(rows.map((row) => row.id).join()) };
  },
  page: ({ lang }, { rows, list, seen }) => {
    const w = inLang(webhookWords, lang);
    return {
      title: w.replayTitle,
      lead: w.replayLead,
      crumbs: [{ path: deliveriesPath, label: w.deliveriesTitle }],
      before: <p>{w.deliveryCount(rows.length)}</p>,
      closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
      hidden: { list, seen },
      button: w.replay,
    };
  },
  act: async (visit, { rows, seen }, { form, once }) => {
    if (rows.length === 0) return refuse('ALREADY_DONE' as const);
    if (form.text('seen') !== seen) return refuse('SELECTION_CHANGED' as const);
    return replay(visit, rows, once);
  },
  refusals: webhookRefusals,
  next: (count) => `${deliveriesPath}?renvoyes=${count}`,
});
