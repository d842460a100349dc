import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { pauseForm, resumeForm, showEndpoint, showEndpoints, testForm } from './endpoints.page.tsx';
import { deletionForm, editEndpointForm, newEndpointForm, secretForm } from './forms.page.tsx';
import { deliveryList, replayForm, replaySelectionForm, showDeliveries } from './log.page.tsx';
import { webhookPermissions } from './permissions.ts';
import { deliveriesPath, webhooksPath } from './rules.ts';

const manage = those(webhookPermissions, 'webhook.manage');

export function webhookRoutes(sources: Parameters<typeof newEndpointForm>[0]): Route[] {
  return [
    at('GET', webhooksPath, manage, showEndpoints),
    ...form(`${webhooksPath}/nouveau`, manage, newEndpointForm(sources)),
    at('GET', `${webhooksPath}/:id`, manage, showEndpoint),
    ...form(`${webhooksPath}/:id/modification`, manage, editEndpointForm(sources)),
    ...form(`${webhooksPath}/:id/secret`, manage, secretForm),
    ...form(`${webhooksPath}/:id/suppression`, manage, deletionForm),
    at('POST', `${webhooksPath}/:id/test`, manage, testForm.postOn(showEndpoint)),
    at('POST', `${webhooksPath}/:id/pause`, manage, pauseForm.postOn(showEndpoint)),
    at('POST', `${webhooksPath}/:id/reactivation`, manage, resumeForm.postOn(showEndpoint)),
    at('GET', deliveriesPath, manage, showDeliveries),
    ...listRoutes(deliveriesPath, { readers: manage, load: deliveryList }),
    at('POST', `${deliveriesPath}/:id/renvoi`, manage, replayForm.postOn(showDeliveries)),
    ...form(`${deliveriesPath}/selection/renvoi`, manage, replaySelectionForm),
  ];
}
