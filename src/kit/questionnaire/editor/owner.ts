// What the owner of a questionnaire gives its editor.

import type { ComponentChildren } from 'preact';
import type { Said } from '../../base/i18n.ts';
import { sha256 } from '../../base/ids.ts';
import type { Result } from '../../base/result.ts';
import type { Sent } from '../../forms/declare-form.tsx';
import type { FormContent } from '../../forms/form-spec.ts';
import type { Mails } from '../../forms/mailed.ts';
import type { Objection } from '../../http/objection.ts';
import type { Visit } from '../../http/visit.ts';
import type { Crumb } from '../../ui/page.tsx';
import type { OwnField } from '../conditions.ts';
import type { Questionnaire } from '../definition.ts';
import type { UnitFacts } from '../prefill.ts';
import type { Edited } from './edits.ts';

export interface Editing {
  /** The editor's address. */
  readonly path: string;
  /** Of what the questionnaire belongs to. */
  readonly name: string;
  readonly crumbs: readonly Crumb[];
  /** Links beside the title, such as the owner's next step. */
  readonly actions?: readonly Crumb[];
  /** Above the questions, such as what the owner's form asks already. */
  readonly intro?: string;
  /** The owner's own form, below the questions. */
  readonly settings?: ComponentChildren;
  /** The working copy. */
  readonly questionnaire: Questionnaire;
  /** What is being answered today, for an owner that has `publication`. */
  readonly published?: Questionnaire;
  /** For an owner without `publication`: somebody may have answered the working copy. */
  readonly isAnswered?: boolean;
  /** An answered question cannot be removed, so one that is replaced stays before the new one. */
  readonly keepsAnswered?: boolean;
  readonly ownFields: readonly OwnField[];
  /** The owner asks for files in a way of its own, or for none. */
  readonly withoutFiles?: boolean;
  /** Jurors read the answers, so each question can be hidden from them. */
  readonly hasJury?: boolean;
  /** Companies answer it, so a question can be tied to a field of theirs. */
  readonly hasCompanies?: boolean;
  /** Nobody applies with it, so no eligibility rule is offered. One that came with a copy can still be removed. */
  readonly withoutEligibility?: boolean;
}

export interface CopySource {
  readonly id: string;
  readonly name: string;
  readonly questionnaire: Questionnaire;
}

type Outcome = Promise<Result<unknown, Objection>>;

/** To run on the working copy as it is under the owner's lock. */
export type Edit = (current: Questionnaire) => Edited;

export interface EditorOwner<Thing extends Editing> {
  /** Throws `Stop` for whoever may not edit. */
  load(visit: Visit): Promise<Thing>;
  /** A journalled action that stores the result of `edit`, or returns its refusals. */
  save(visit: Visit, thing: Thing, sent: Sent, edit: Edit): Outcome;
  readonly refusals: Readonly<Record<string, Said>>;
  /** The other questionnaires that this person may read. */
  sources?(visit: Visit, thing: Thing): Promise<readonly CopySource[]>;
  /** For the preview. */
  lookUp?(visit: Visit, siret: string): Promise<UnitFacts | null>;
  /** Without it, each change applies at once. */
  readonly publication?: {
    form(visit: Visit, thing: Thing): FormContent & { readonly intro: string; readonly mails: Mails };
    /** Publishes the result of `finish`, or returns its refusals. */
    act(visit: Visit, thing: Thing, sent: Sent, finish: Edit): Outcome;
    next(thing: Thing): string;
  };
}

/** The same for two copies that ask the same, however their JSON was stored. */
export function fingerprintOf({ items, rules }: Questionnaire): string {
  const sorted = (_: string, value: unknown): unknown =>
    value && typeof value === 'object' && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  return sha256(JSON.stringify([items, rules], sorted)).slice(0, 16);
}
