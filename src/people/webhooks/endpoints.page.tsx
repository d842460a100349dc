import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Mandate, may, roleNames } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { setting, type WorkspaceSource } from '#kit/http/workspace.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { page } from '#kit/ui/page.tsx';
import type { Tab } from '#kit/ui/page-head.tsx';
import { pauseEndpoint, resumeEndpoint, sendTest } from './endpoints.actions.ts';
import {
  doneWords,
  endpointStates,
  resourceNames,
  stoppedWords,
  webhookRefusals,
  webhookWords,
} from './messages.ts';
import { webhookPermissions } from './permissions.ts';
import { type Endpoint, endpointsOf } from './queries.ts';
import { deliveriesPath, endpointPath, type Resource, resources, webhooksPath } from './rules.ts';

/** Those of all this person's mandates. Anybody else's is not found. */
export function ownEndpoints({ ctx, viewer }: Visit): Promise<Endpoint[]> {
  return endpointsOf(ctx, viewer.mandates);
}

export async function askedEndpoint(visit: Visit): Promise<Endpoint> {
  return found((await ownEndpoints(visit)).find((one) => one.id === visit.params['id']));
}

/** The context in which the journal records this mandate. */
export function contextUnder(visit: Visit, mandate: Mandate): Visit['ctx'] {
  return withMandate(visit, (viewer) => viewer.acting?.id === mandate.id).ctx;
}

export function followed({ subscriptions }: Endpoint): Resource[] {
  return resources.filter((one) => subscriptions[one] !== undefined);
}

export function mandateName({ role, organisationName }: Mandate, lang: Lang): string {
  return roleWithOrganisation(roleNames[role][lang], organisationName);
}

export function webhookTabs(lang: Lang): Tab[] {
  return [
    { path: webhooksPath, label: webhookWords.title[lang] },
    { path: deliveriesPath, label: webhookWords.deliveries[lang] },
  ];
}

export function doneNotice({ url, lang }: Visit): NoticeProps | null {
  const done = url.searchParams.get('fait') ?? '';
  return Object.hasOwn(doneWords, done) ? { kind: 'success', text: doneWords[done]?.[lang] } : null;
}

function followedText(endpoint: Endpoint, lang: Lang): string {
  return followed(endpoint)
    .map((one) => resourceNames[one][lang])
    .join(', ');
}

function stateText({ state, failingSince }: Endpoint, lang: Lang): string {
  return (state === 'active' && failingSince ? webhookWords.failing : endpointStates[state])[lang];
}

/** GET /reglages/webhooks */
export const showEndpoints: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(webhookWords, lang);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    actions: [{ path: `${webhooksPath}/nouveau`, label: w.add, main: true }],
    tabs: webhookTabs(lang),
    notice: doneNotice(visit),
    body: (
      <DataTable
        caption={w.title}
        hideCaption
        empty={w.none}
        rows={await ownEndpoints(visit)}
        columns={[
          {
            head: w.url,
            text: true,
            cell: (one) => (
              <a class="webhook-address" href={visit.href(endpointPath(one.id))}>
                {one.url}
              </a>
            ),
          },
          { head: w.resources, text: true, cell: (one) => followedText(one, lang) },
          { head: w.state, cell: (one) => stateText(one, lang) },
        ]}
      />
    ),
  });
};

function stateNotice({ state, failingSince }: Endpoint, lang: Lang): NoticeProps | null {
  if (state !== 'active')
    return { kind: state === 'paused' ? 'info' : 'warning', role: 'status', text: stoppedWords[state][lang] };
  const text = failingSince && webhookWords.failingSince[lang](formatInstant(failingSince, lang));
  return text === null ? null : { kind: 'warning', text };
}

/** GET /reglages/webhooks/:id */
export const showEndpoint: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(webhookWords, lang);
  const endpoint = await askedEndpoint(visit);
  const path = endpointPath(endpoint.id);
  const isActive = endpoint.state === 'active';
  const facts = [
    [w.url, endpoint.url],
    [w.resources, followedText(endpoint, lang)],
    [w.role, mandateName(endpoint.mandate, lang)],
    [w.state, stateText(endpoint, lang)],
  ];
  return page(visit, {
    title: new URL(endpoint.url).host,
    heading: { kicker: w.webhook },
    crumbs: [{ path: webhooksPath, label: w.title }],
    actions: [
      isActive ? (
        <testForm.Form visit={visit} thing={endpoint} />
      ) : (
        <resumeForm.Form visit={visit} thing={endpoint} />
      ),
      { path: `${deliveriesPath}?webhook=${endpoint.id}`, label: w.seeDeliveries },
      { path: `${path}/modification`, label: w.edit },
    ],
    notice: stateNotice(endpoint, lang) ?? doneNotice(visit),
    body: (
      <>
        <dl class="facts">
          {facts.map(([term, value]) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd class="webhook-address">{value}</dd>
            </div>
          ))}
        </dl>
        <div class="row">
          {isActive && <pauseForm.Form visit={visit} thing={endpoint} />}
          <a class="button" data-kind="secondary" href={visit.href(`${path}/secret`)}>
            {w.replaceSecret}
          </a>
          <a class="button" data-kind="secondary" href={visit.href(`${path}/suppression`)}>
            {w.delete}
          </a>
        </div>
      </>
    ),
  });
};

const endpointButton = {
  load: askedEndpoint,
  refusals: webhookRefusals,
  back: (_: Visit, { id }: Endpoint): string => endpointPath(id),
};

export const testForm: DeclaredForm<Endpoint> = declareForm({
  ...endpointButton,
  form: ({ lang }, { id }) => ({ path: `${endpointPath(id)}/test`, button: webhookWords.test[lang] }),
  act: (visit, { id, mandate }, { once }) => sendTest(contextUnder(visit, mandate), id, once),
  next: (_, __, { id }) => `${deliveriesPath}?webhook=${id}&fait=test`,
});

export const pauseForm: DeclaredForm<Endpoint> = declareForm({
  ...endpointButton,
  form: ({ lang }, { id }) => ({
    path: `${endpointPath(id)}/pause`,
    button: { label: webhookWords.pause[lang], kind: 'secondary' },
  }),
  act: (visit, { id, mandate }, { once }) => pauseEndpoint(contextUnder(visit, mandate), id, once),
});

export const resumeForm: DeclaredForm<Endpoint> = declareForm({
  ...endpointButton,
  form: ({ lang }, { id }) => ({
    path: `${endpointPath(id)}/reactivation`,
    button: webhookWords.resume[lang],
  }),
  act: (visit, { id, mandate }, { once }) => resumeEndpoint(contextUnder(visit, mandate), id, once),
  next: (_, __, { id }) => `${endpointPath(id)}?fait=reactivation`,
});

export const webhookWorkspace: WorkspaceSource = {
  dependsOn: ['people/webhook'],
  tools: (viewer) =>
    may(viewer, webhookPermissions, 'webhook.manage')
      ? [setting(webhooksPath, webhookWords.title, webhookWords.about)]
      : [],
  tasks: async (ctx, viewer) => {
    if (!viewer.acting || !may(viewer, webhookPermissions, 'webhook.manage')) return [];
    const endpoints = await endpointsOf(ctx, [viewer.acting]);
    return endpoints
      .filter(({ state, isFailing }) => (state === 'active' ? isFailing : state !== 'paused'))
      .map(({ id, url }) => {
        const { host } = new URL(url);
        const label = { fr: webhookWords.task.fr(host), en: webhookWords.task.en(host) };
        return { path: endpointPath(id), label, due: null };
      });
  },
};
