// Pages are drawn without waiting. A small part that needs its own query is filled in afterwards, if the page shows it.
import type { VNode } from 'preact';
import { render } from 'preact-render-to-string';
import type { Visit } from '../http/visit.ts';

type Draw = () => Promise<VNode | null>;

const pending = new WeakMap<Request, Draw[]>();

export function Deferred({ visit, draw }: { readonly visit: Visit; readonly draw: Draw }): VNode {
  const draws = pending.get(visit.request) ?? [];
  pending.set(visit.request, draws);
  return <template data-deferred={draws.push(draw) - 1} />;
}

export async function withDeferredParts({ request }: Visit, response: Response): Promise<Response> {
  const draws = pending.get(request);
  if (!draws || !response.headers.get('content-type')?.startsWith('text/html')) return response;
  const parts = (await response.text()).split(/<template data-deferred="(\d+)"><\/template>/);
  for (let rank = 1; rank < parts.length; rank += 2) {
    const part = await draws[Number(parts[rank])]?.();
    parts[rank] = part ? render(part) : '';
  }
  return new Response(parts.join(''), { status: response.status, headers: response.headers });
}
