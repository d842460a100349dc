// After the team publishes a selection, the table names the companies whose figures or needs stayed confidential.

import type { VNode } from 'preact';
import { isId } from '#kit/base/ids.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Outcome } from '#kit/lists/bulk-form.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { storedActors } from '#register/actors/fields/queries.ts';
import { publishingWords } from '#register/actors/publishing/messages.ts';

/** Its value is the number of companies, then the ids of the first ones. */
const parameter = 'confidentiels';
const namesMax = 20;

export function withLeftHidden(changed: number, items: readonly { readonly actorId: string }[]): Outcome {
  const ids = [...new Set(items.map((one) => one.actorId))];
  if (ids.length === 0) return changed;
  return { changed, name: parameter, value: [ids.length, ...ids.slice(0, namesMax)].join('.') };
}

export async function leftHiddenNotice({ ctx, url, lang }: Visit): Promise<VNode | null> {
  const [count = '', ...given] = (url.searchParams.get(parameter) ?? '').split('.');
  const ids = given.filter(isId).slice(0, namesMax);
  if (!/^\d{1,6}$/.test(count) || ids.length === 0) return null;
  const names = (await storedActors(ctx, { ids })).map((one) => String(one.values['name'])).sort();
  if (Number(count) > names.length) names.push('…');
  return <Notice kind="info" text={publishingWords.leftHidden[lang](Number(count), names.join(', '))} />;
}
