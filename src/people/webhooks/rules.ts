import type { Role } from '#kit/context/viewer.ts';

export const webhooksPath = '/reglages/webhooks';
export const deliveriesPath = `${webhooksPath}/envois`;

export function endpointPath(id: string): string {
  return `${webhooksPath}/${id}`;
}

export function endpointSubject(id: string): string {
  return `people/webhook/${id}`;
}

export const endpointsPerMandateMax = 10;
export const logDays = 30;

/** `gone`: the receiver answered 410. `restored`: the database comes from a backup, and may be a copy. */
export type EndpointState = 'active' | 'paused' | 'gone' | 'restored';

/** In the order in which events are queued: an organisation comes before its contacts. */
export const resources = [
  'actor',
  'fact',
  'contact',
  'mail_status',
  'membership',
  'note',
  'need',
  'introduction',
  'survey_answer',
  'post',
  'place_call',
  'place_application',
  'event',
  'registration',
  'cohort',
  'call',
  'application',
  'award',
  'deliberation',
] as const;
export type Resource = (typeof resources)[number];

const funding: readonly Resource[] = ['call', 'application', 'award'];

const offered: Readonly<Partial<Record<Role, readonly Resource[]>>> = {
  territory_lead: resources,
  programme_office: ['place_call', 'place_application', 'cohort', ...funding, 'deliberation'],
  council_secretariat: ['deliberation'],
  fund_manager: funding,
  operator: funding,
};

export function resourcesOf(role: Role): readonly Resource[] {
  return offered[role] ?? [];
}

/** False where a record leaves the list because its reader lost the right to it: nothing more is then sent about it. */
export function announcesDeletion(resource: Resource): boolean {
  return resource !== 'application' && resource !== 'place_application' && resource !== 'deliberation';
}

export const testType = 'webhook.test';

export function eventTypesOf(resource: Resource): string[] {
  const verbs = announcesDeletion(resource) ? ['created', 'updated', 'deleted'] : ['created', 'updated'];
  return verbs.map((verb) => `${resource}.${verb}`);
}

/** A record that an endpoint's owner may read. */
export interface WatchedRecord {
  readonly id: string;
  /** A hash of its content. It is never sent. */
  readonly version: string;
  /** The ids of the records that it belongs to, such as `actorId`. */
  readonly identifiers?: Readonly<Record<string, string | null>>;
}

export interface Change {
  readonly verb: 'created' | 'updated' | 'deleted';
  readonly id: string;
  /** Null for a record that is gone. */
  readonly version: string | null;
  readonly identifiers?: WatchedRecord['identifiers'];
}

/** `known` has the version of each record that the endpoint knows of, by id. */
export function changesBetween(
  known: ReadonlyMap<string, string>,
  records: readonly WatchedRecord[],
): Change[] {
  const changes: Change[] = [];
  const present = new Set<string>();
  for (const record of records) {
    present.add(record.id);
    const version = known.get(record.id);
    if (version !== record.version)
      changes.push({ ...record, verb: version === undefined ? 'created' : 'updated' });
  }
  for (const id of known.keys()) if (!present.has(id)) changes.push({ verb: 'deleted', id, version: null });
  return changes;
}

export interface WebhookEvent {
  readonly type: string;
  readonly resource: Resource | null;
  readonly recordId: string;
  readonly identifiers: NonNullable<WatchedRecord['identifiers']>;
  readonly createdAt: Date;
}

/** `survey_answer` is read at `survey-answers`, and `place_call` among the other `calls`. */
export function apiNameOf(resource: Resource): string {
  const name = resource.replace(/^place_/, '').replaceAll('_', '-');
  return name.endsWith('s') ? `${name}es` : `${name}s`;
}

export function bodyOf(event: WebhookEvent, publicUrl: string): string {
  const { type, resource, recordId } = event;
  const url = resource === null ? undefined : `${publicUrl}/api/v1/${apiNameOf(resource)}/${recordId}`;
  return JSON.stringify({
    type,
    timestamp: event.createdAt.toISOString(),
    data: { id: recordId, ...event.identifiers, url },
  });
}
