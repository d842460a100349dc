import type { Result } from '#kit/base/result.ts';
import type { ActPage, Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Visit } from '#kit/http/visit.ts';

export type Done = Promise<Result<unknown, FormRefusal<string>>>;

/** A step of the procedure, prepared for the selected candidatures. */
export interface Step {
  /** The request under the mandate that takes the step. */
  readonly visit: Visit;
  readonly page: Pick<ActPage, 'lead' | 'intro' | 'questions' | 'values' | 'saved' | 'button' | 'mails'>;
  /** By slug, those that can take it now. */
  readonly ready: ReadonlyMap<string, Ready>;
}

export interface Ready {
  /** Of what the form shows about it. */
  readonly version: string;
  /** Runs the actions of its own page. */
  take(visit: Visit, sent: Sent): Done;
}
