import type { ComponentChildren } from 'preact';
import { idempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { listWords } from './messages.ts';

export interface LivingPage {
  readonly title: string;
  readonly kicker?: string;
  readonly lead?: string;
  readonly status?: number;
  readonly below?: readonly Crumb[];
  readonly headers?: Readonly<Record<string, string>>;
  readonly actions?: ComponentChildren;
  readonly body: ComponentChildren;
}

/** A page with forms, or of the team: nobody else's, so never kept by a browser or a proxy. */
export function livingPage(visit: Visit, said: LivingPage): Response {
  return page(visit, {
    title: said.title,
    status: said.status ?? 200,
    crumbs: [{ path: '/acteurs', label: listWords.title[visit.lang] }, ...(said.below ?? [])],
    headers: { 'cache-control': 'private, no-store', ...said.headers },
    body: (
      <>
        <header class="page-head">
          {said.kicker && (
            <p class="page-kicker">
              <bdi>{said.kicker}</bdi>
            </p>
          )}
          <h1>{said.title}</h1>
          {said.lead && <p class="lead">{said.lead}</p>}
          {said.actions && <div class="page-actions">{said.actions}</div>}
        </header>
        {said.body}
      </>
    ),
  });
}

/** The breadcrumb of a page below the directory. */
export function registerCrumbs({ lang }: Visit, ...below: Crumb[]): Crumb[] {
  return [{ path: '/acteurs', label: listWords.title[lang] }, ...below];
}

/** The number of a page as an address asks for it; the first one for anything else. */
export function pageAsked(visit: Visit): number {
  const asked = visit.url.searchParams.get('page') ?? '';
  return /^[1-9]\d{0,5}$/.test(asked) ? Number(asked) : 1;
}

/** The key of the submission; a form that lost it gets a fresh one, so that it is simply done. */
export function onceOf(visit: Visit, form: Form): string {
  return idempotencyKey(visit, form.text('once'));
}
