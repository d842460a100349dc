// See docs/reference/company.md#introductions.

import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import type { TradeShow } from '#kit/context/trade-show.ts';

/** The public form. A personal link adds its secret to it. */
export const requestPath = '/territoire/mise-en-relation';
export const queuePath = '/territoire/mises-en-relation';
export const followUpPath = `${queuePath}/selection/suivi`;
export const teamFormPath = '/territoire/acteurs/selection/mise-en-relation';

export const limits = {
  companiesPerRequest: 10,
  /** In 24 hours, for one mailbox. */
  requestsPerSender: 3,
  /** In 24 hours, for a territory. */
  unconfirmedRequests: 1000,
  /** In 24 hours. Further ones go to the team, so that nobody can keep others from asking. */
  sentPerCompany: 10,
  /** A second request to one company within so many days goes to the team. */
  repeatDays: 30,
  messageLength: 2000,
} as const;

export const answers = ['accepted', 'declined'] as const;
export type Answer = (typeof answers)[number];

/** From the least to the furthest. */
export const outcomes = ['nothing', 'meeting', 'contract', 'investment'] as const;
export type Outcome = (typeof outcomes)[number];

export type Side = 'visitor' | 'company';
export type HoldReason = 'approval' | 'no_contact' | 'company_limit' | 'repeated' | 'undelivered';

export interface IntroductionRequest {
  /** The slug of the mission at which a meeting is asked for. */
  readonly mission?: string | null | undefined;
  readonly name: string;
  readonly email: string;
  readonly organisation: string | null;
  readonly message: string;
  readonly lang: Lang;
}

export interface ReportedOutcomes {
  readonly visitorOutcome: Outcome | null;
  readonly companyOutcome: Outcome | null;
  readonly teamOutcome: Outcome | null;
}

/** One company of a request. */
export interface Introduction extends ReportedOutcomes {
  readonly id: string;
  readonly requestId: string;
  /** Null once erased. */
  readonly sender: IntroductionRequest | null;
  /** The company, after merges. */
  readonly actorId: string;
  readonly slug: string;
  readonly company: string;
  readonly isListed: boolean;
  readonly isPublic: boolean;
  readonly isActive: boolean;
  readonly refusesAll: boolean;
  readonly territory: Scope & { readonly name: string };
  readonly at: Date;
  readonly state: 'unconfirmed' | 'waiting' | 'forwarded' | 'declined' | 'withdrawn';
  readonly isFromTeam: boolean;
  readonly isConfirmed: boolean;
  readonly held: HoldReason | null;
  readonly answer: Answer | null;
  readonly contactEmail: string | null;
  /** Both sides were asked what came of it. */
  readonly isAsked: boolean;
  /** It was closed for lack of an answer. A late one still counts. */
  readonly hasLapsed: boolean;
  readonly mission: string | null;
}

export type WithSender = Introduction & { readonly sender: IntroductionRequest };

export function hasSender(row: Introduction): row is WithSender {
  return row.sender !== null;
}

export function isReachable({ isListed, isPublic, isActive }: Introduction): boolean {
  return isListed && isPublic && isActive;
}

export type Stage = 'unconfirmed' | 'team' | 'company' | Answer | 'refused' | 'withdrawn' | 'closed';

export function stageOf(row: Introduction): Stage {
  if (row.answer) return row.answer;
  if (row.state === 'declined') return 'refused';
  if (row.state === 'withdrawn') return 'withdrawn';
  if (row.sender === null) return 'closed';
  if (row.state === 'forwarded') return isReachable(row) && !row.hasLapsed ? 'company' : 'closed';
  return row.state === 'waiting' ? 'team' : 'unconfirmed';
}

/** The visitor can still withdraw it, and the team can record the company's answer. */
export function isPending(row: Introduction): boolean {
  return ['team', 'company'].includes(stageOf(row));
}

/** It was sent to the company, which can still answer it, even after it was closed. */
export function takesAnswer(row: Introduction): boolean {
  return stageOf({ ...row, hasLapsed: false }) === 'company';
}

/** What a company may read and answer. A request that the team forwarded with its address waits for no answer. */
export function isForCompany(row: Introduction): row is WithSender {
  return hasSender(row) && row.isConfirmed && (row.answer !== null || takesAnswer(row));
}

/** Nobody is asked what came of a meeting before its show has begun, or if it is cancelled. */
export function mayHaveMet(show: TradeShow | null, today: string): boolean {
  return !show || (!show.isCancelled && show.startsOn <= today);
}

/** The team's record prevails. Otherwise the furthest of the two answers counts. Null is unknown. */
export function countedOutcome(reported: ReportedOutcomes): Outcome | null {
  const { visitorOutcome, companyOutcome, teamOutcome } = reported;
  return teamOutcome ?? outcomes.findLast((one) => one === visitorOutcome || one === companyOutcome) ?? null;
}

export interface MissionChoice {
  readonly slug: string;
  readonly name: Said;
  readonly endsOn: string;
}

/** The missions to which the territory's team may tie an introduction. `outreach` has them, and `app/` passes this in. */
export type FindMissions = (ctx: Ctx) => Promise<readonly MissionChoice[]>;

/** What a write needs to know of the site to send its mail. */
export interface MailSite {
  readonly publicUrl: string;
  /** With `none`, nothing is queued: the team writes itself, and a server added later must not repeat it. */
  readonly mail: 'smtp' | 'outbox' | 'none';
}

/** What the mail of a request, or of the team's decision on it, announces to one side. */
export function introductionKeys(ids: readonly string[], side: Side): string[] {
  return ids.map((id) => `register/introduction/${id}/${side}`);
}
