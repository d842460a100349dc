import { isId } from '#kit/base/ids.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { visibleCall } from '../calls/access.page.ts';
import { findApplication } from '../calls/queries.ts';
import type { Held } from './actions.ts';
import { examines, isAuthor } from './rules.ts';

export interface Reading extends Held {
  /** Both are true for an application that the team filed. */
  readonly isAuthor: boolean;
  readonly isTeam: boolean;
}

/** The application with this id, for its author or, once it is filed, for the call's team. */
export async function readApplication(visit: Visit, id = visit.params['id'] ?? ''): Promise<Reading> {
  const call = await visibleCall(visit);
  const application = found(isId(id) ? await findApplication(visit.ctx, id) : null);
  const reading = {
    call,
    application,
    isAuthor: isAuthor(visit.viewer, call, application),
    isTeam: application.state !== 'draft' && examines(visit.viewer, call, application),
  };
  return found(application.callId === call.id && (reading.isAuthor || reading.isTeam) ? reading : null);
}

export async function authoredApplication(visit: Visit): Promise<Reading> {
  const reading = await readApplication(visit);
  return found(reading.isAuthor ? reading : null);
}

export async function examinedApplication(visit: Visit): Promise<Reading> {
  const reading = await readApplication(visit);
  return found(reading.isTeam ? reading : null);
}
