import { inLang, type Lang } from '#kit/base/i18n.ts';
import { present, refuse } from '#kit/base/result.ts';
import { hasArea, isOffered } from '#kit/context/areas.ts';
import { eachMandate, type Mandate, may } from '#kit/context/viewer.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { urlFault } from '#kit/http/outside-address.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { isDemoVisitor } from '../core/demo.queries.ts';
import {
  addEndpoint,
  deleteEndpoint,
  type EndpointValues,
  editEndpoint,
  replaceSecret,
  type ShownSecret,
} from './endpoints.actions.ts';
import { askedEndpoint, contextUnder, followed, mandateName } from './endpoints.page.tsx';
import { resourceNames, webhookRefusals, webhookWords } from './messages.ts';
import { webhookPermissions } from './permissions.ts';
import type { Endpoint, WebhookSources } from './queries.ts';
import { apiNameOf, endpointPath, resources, resourcesOf, webhooksPath } from './rules.ts';

type Reader = FormReader<keyof typeof webhookRefusals>;

const urlLengthMax = 1000;

/** The answer to such a form is the page with the secret, and Turbo only follows redirects. */
const showsSecret = { turbo: 'false' };

function endpointQuestions(
  { ctx, lang }: Pick<Visit, 'ctx' | 'lang'>,
  mandates: readonly Mandate[],
  hint?: string,
): Question[] {
  const w = inLang(webhookWords, lang);
  const choices = resources
    .filter((one) => mandates.some(({ role }) => resourcesOf(role).includes(one)))
    .filter((one) => isOffered(ctx, { path: `/api/v1/${apiNameOf(one)}` }))
    .filter((one) => !one.startsWith('place_') || hasArea(ctx, 'places'))
    .map((value) => ({ value, label: resourceNames[value][lang] }));
  return [
    { kind: 'url', name: 'url', label: w.url, hint: w.urlHint, maxlength: urlLengthMax },
    {
      kind: 'ticks',
      name: 'resources',
      label: w.resources,
      choices,
      keepsOthers: true,
      ...(hint && { hint }),
    },
  ];
}

function readValues({ site }: Visit, read: Reader, form: Form, mandate: Mandate | undefined): EndpointValues {
  const typed = read.text('url', urlLengthMax);
  const fault = urlFault(typed, site.webhookAllow ?? []);
  if (fault) read.object('url', fault);
  const url = fault ? typed : new URL(typed).href.replace(/#.*/, '');
  if (url.length > urlLengthMax) read.object('url', 'TOO_LONG', { text: String(urlLengthMax) });
  const ticked = new Set(form.all('resources').flatMap((one) => one.split('\n')));
  ticked.delete('');
  const chosen = (mandate ? resourcesOf(mandate.role) : resources).filter((one) => ticked.has(one));
  if (ticked.size === 0) read.object('resources', 'NO_RESOURCE');
  if (chosen.length < ticked.size) read.object('resources', 'RESOURCE_NOT_OFFERED');
  return { url, resources: chosen };
}

function crumbsOf(lang: Lang, endpoint?: Endpoint): Crumb[] {
  const list = { path: webhooksPath, label: webhookWords.title[lang] };
  return endpoint ? [list, { path: endpointPath(endpoint.id), label: new URL(endpoint.url).host }] : [list];
}

function secretPage({ id, secret }: ShownSecret, visit: Visit): Response {
  const w = inLang(webhookWords, visit.lang);
  return page(visit, {
    title: w.secret,
    heading: {},
    crumbs: crumbsOf(visit.lang),
    notice: { kind: 'success', text: w.secretNotice },
    headers: { 'cache-control': 'private, no-store' },
    body: (
      <>
        <p>{w.secretHint}</p>
        <p>
          <code class="webhook-secret">{secret}</code>
        </p>
        <p>
          <a class="button" data-turbo="false" href={visit.href(endpointPath(id))}>
            {w.proceed}
          </a>
        </p>
      </>
    ),
  });
}

/** In a public demo anybody can sign in, and must not make the server call an address of their choice. */
async function isPublicDemoVisitor(visit: Visit): Promise<boolean> {
  return visit.site.publicDemo === true && isDemoVisitor(visit);
}

/** /reglages/webhooks/nouveau */
export function newEndpointForm(sources: WebhookSources): ActScreens {
  return actScreens({
    load: async (visit: Visit) => ({
      mandates: eachMandate(visit.viewer).flatMap((one) =>
        one.acting && may(one, webhookPermissions, 'webhook.manage') ? [one.acting] : [],
      ),
      isDemo: await isPublicDemoVisitor(visit),
    }),
    page: (visit, { mandates, isDemo }) => {
      const { lang } = visit;
      const w = inLang(webhookWords, lang);
      const choices = mandates.map((one) => ({ value: one.id, label: mandateName(one, lang) }));
      const role: Question = { kind: 'radio', name: 'mandate', label: w.role, hint: w.roleHint, choices };
      return {
        title: w.add,
        crumbs: crumbsOf(lang),
        closed: isDemo ? w.demo : null,
        questions: [...endpointQuestions(visit, mandates), ...(mandates.length > 1 ? [role] : [])],
        values: { mandate: mandates[0]?.id },
        button: w.addButton,
        data: showsSecret,
      };
    },
    act: async (visit, { mandates, isDemo }, { form, once }) => {
      if (isDemo) return refuse('DEMO' as const);
      const read: Reader = new FormReader(form);
      const mandate = read.has('mandate')
        ? mandates.find((one) => one.id === form.text('mandate'))
        : mandates[0];
      if (!mandate) read.object('mandate', 'NOT_OFFERED');
      const values = read.result(readValues(visit, read, form, mandate));
      if (!values.ok) return values;
      const owner = {
        mandate: present(mandate, 'an unknown role is refused'),
        personId: present(visit.viewer.personId, 'a mandate has a holder'),
      };
      return addEndpoint(contextUnder(visit, owner.mandate), sources, { ...values.value, ...owner }, once);
    },
    refusals: webhookRefusals,
    next: secretPage,
  });
}

/** /reglages/webhooks/:id/modification */
export function editEndpointForm(sources: WebhookSources): ActScreens {
  return actScreens({
    load: askedEndpoint,
    page: ({ ctx, lang }, endpoint) => ({
      title: webhookWords.editTitle[lang],
      crumbs: crumbsOf(lang, endpoint),
      questions: endpointQuestions({ ctx, lang }, [endpoint.mandate], webhookWords.editHint[lang]),
      saved: { url: endpoint.url, resources: followed(endpoint) },
      button: webhookWords.save[lang],
    }),
    act: async (visit, endpoint, { form, once }) => {
      const read: Reader = new FormReader(form);
      const values = read.result(readValues(visit, read, form, endpoint.mandate));
      if (!values.ok) return values;
      return editEndpoint(contextUnder(visit, endpoint.mandate), sources, endpoint, {
        ...values.value,
        once,
      });
    },
    refusals: webhookRefusals,
    next: (_, __, { id }) => `${endpointPath(id)}?fait=modification`,
  });
}

/** /reglages/webhooks/:id/secret */
export const secretForm: ActScreens = actScreens({
  load: askedEndpoint,
  page: ({ lang }, endpoint) => ({
    title: webhookWords.replaceSecret[lang],
    lead: webhookWords.replaceLead[lang],
    crumbs: crumbsOf(lang, endpoint),
    data: showsSecret,
  }),
  act: (visit, { id, mandate }, { once }) => replaceSecret(contextUnder(visit, mandate), id, once),
  refusals: webhookRefusals,
  next: secretPage,
});

/** /reglages/webhooks/:id/suppression */
export const deletionForm: ActScreens = actScreens({
  load: askedEndpoint,
  page: ({ lang }, endpoint) => ({
    title: webhookWords.deleteTitle[lang],
    lead: webhookWords.deleteLead[lang],
    crumbs: crumbsOf(lang, endpoint),
    before: <p class="webhook-address">{endpoint.url}</p>,
    button: { label: webhookWords.delete[lang], kind: 'danger' },
  }),
  act: (visit, { id, mandate }, { once }) => deleteEndpoint(contextUnder(visit, mandate), id, once),
  refusals: webhookRefusals,
  next: () => `${webhooksPath}?fait=suppression`,
});
