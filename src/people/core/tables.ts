import type { Lang } from '#kit/base/i18n.ts';
import type { Role } from '#kit/context/viewer.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Defaulted } from '#kit/db/defaulted.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { InstitutionalFunction, OrganisationKind } from './roles.rules.ts';
import type { SignInMethod } from './session.rules.ts';

/** Where a fact was read; `mark` is S (read there), P (press), I (inferred), ? (not established). */
export interface FactSource {
  readonly title: string;
  /** Empty for an internal document. */
  readonly url: string;
  readonly mark: 'S' | 'P' | 'I' | '?';
}

export type PeopleTables = {
  'people.organisation': { id: string; slug: string; name: string; kind: OrganisationKind };
  'people.former_title': { seq: Defaulted<string>; organisation_id: string; title: string; ended_at: Date };
  'people.person': {
    id: string;
    name: string | null;
    email: string | null;
    standing: 'public_role' | 'fictitious' | 'user';
    created_at: Date;
    mail_lang?: Lang | null;
    sign_in_lang?: Lang | null;
  };
  'people.mandate': {
    id: string;
    person_id: string;
    organisation_id: string;
    role: Role;
    starts_on: string;
    ends_on: string | null;
    granted_by: string;
  };
  'people.sign_in_link': {
    token_hash: string;
    person_id: string;
    return_path: string;
    administrator: Defaulted<boolean>;
    copied: Defaulted<boolean>;
    printed: Defaulted<boolean>;
    demo: boolean;
    created_at: Date;
    expires_at: Date;
  };
  'people.sign_in_link_use': { token_hash: string; used_at: Date };
  'people.session': {
    id: Defaulted<string>;
    token_hash: string;
    person_id: string;
    mandate_id: string | null;
    method: SignInMethod | null;
    device: string | null;
    passkey_id: string | null;
    extended: Defaulted<boolean>;
    demo: boolean;
    created_at: Date;
    expires_at: Date;
  };
  'people.outbox_message': {
    id: string;
    recipient: string;
    subject: string;
    body: string;
    state: 'waiting' | 'sending' | 'sent' | 'given_up';
    created_at: Date;
    next_attempt_at: Date;
    useful_until: Date | null;
    text_rank: number | null;
    sent_at: Date | null;
    attempts: number;
    last_error: string | null;
    confidential: boolean;
  };
  'people.email_change': {
    token_hash: string;
    person_id: string;
    email: string;
    message_id: string;
    created_at: Date;
    expires_at: Date;
  };
  'people.function': {
    id: string;
    organisation_id: string;
    function: InstitutionalFunction;
    of_organisation_id: string | null;
    starts: PartialDate | null;
    ends: PartialDate | null;
    source: Jsonb<FactSource>;
    rank: number;
  };
  'people.main_organisation': { kind: 'territory' | 'council'; organisation_id: string };
  'people.public_role': {
    id: string;
    person_id: string;
    organisation_id: string;
    title_fr: string;
    title_en: string;
    starts: PartialDate | null;
    ends: PartialDate | null;
    attested: PartialDate | null;
    source: Jsonb<FactSource>;
    rank: number;
  };
};
