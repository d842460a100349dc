import { isId } from '#kit/base/ids.ts';
import { type CandidatureState, candidatureStates } from '../model/candidature-states.rules.ts';

/** Where a candidature that was filed may stand. */
export const filedStates = candidatureStates.filter(
  (state) => !['summary_received', 'invited', 'draft'].includes(state),
);

/** The orders of the office's list: what is due first (so the latest of all on top), longest in its state, by name, by state. */
export const fileSorts = ['echeance', 'depuis', 'nom', 'etat'] as const;
export type FileSort = (typeof fileSorts)[number];

/** What the office asks of its list; each is « any » when null. */
export interface FileFilters {
  readonly state: CandidatureState | null;
  /** `me`, `nobody` (no contact named yet), or the id of a person. */
  readonly contact: string | null;
  readonly late: 'yes' | null;
  /** What somebody typed, as they typed it. */
  readonly q: string;
  readonly sort: FileSort;
  readonly descending: boolean;
  /** Without a state, closed candidatures are left out unless this is set. */
  readonly withClosed?: boolean;
}

/** Reads an address; what it does not know is ignored. */
export function readFileFilters(query: URLSearchParams): FileFilters {
  const contact = query.get('interlocuteur') ?? '';
  const sort = fileSorts.find((one) => one === query.get('tri')?.replace(/^-/, ''));
  return {
    state: filedStates.find((one) => one === query.get('etat')) ?? null,
    contact: contact === 'moi' ? 'me' : contact === 'personne' ? 'nobody' : isId(contact) ? contact : null,
    late: query.get('retard') === 'oui' ? 'yes' : null,
    q: (query.get('q') ?? '').trim().slice(0, 100),
    sort: sort ?? 'echeance',
    descending: query.get('tri') === `-${sort}`,
  };
}

/** The address of a list, the shortest that says it. */
export function fileListAddress({ state, contact, late, q, sort, descending }: FileFilters): string {
  const query = new URLSearchParams();
  if (q !== '') query.set('q', q);
  if (state !== null) query.set('etat', state);
  if (contact !== null)
    query.set('interlocuteur', contact === 'me' ? 'moi' : contact === 'nobody' ? 'personne' : contact);
  if (late !== null) query.set('retard', 'oui');
  if (sort !== 'echeance' || descending) query.set('tri', `${descending ? '-' : ''}${sort}`);
  return query.size === 0 ? '/instruction' : `/instruction?${query}`;
}
