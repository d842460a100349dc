// `local=yes` keeps the organisations that are in the territory. Totals under this filter follow `measure`.
import { type ActorFilters, everyActor } from './filters.rules.ts';

export const localKey = 'local';

export function isLocalOnly({ own = [] }: ActorFilters): boolean {
  return own.some(([name, value]) => name === localKey && value === 'yes');
}

export function withoutLocal({ own = [], ...filters }: ActorFilters): ActorFilters {
  const others = own.filter(([name]) => name !== localKey);
  return others.length > 0 ? { ...filters, own: others } : filters;
}

export function localOnly(filters: ActorFilters): ActorFilters {
  const others = withoutLocal(filters);
  return { ...others, own: [...(others.own ?? []), [localKey, 'yes']] };
}

export const localActors: ActorFilters = localOnly(everyActor);
