// The shape of `example/year.json`. Companies are named by slug.
import { readFile } from 'node:fs/promises';
import type { Said } from '#kit/base/i18n.ts';
import type { NeedKind } from '#register/actors/needs/need.rules.ts';
import type { FictitiousActor } from '#register/directory/example/companies.example.ts';
import type { IntroductionRequest, Outcome } from '#register/for-companies/introductions/rules.ts';
import type { Settings } from '#reports/core/rules.ts';

/** A number of days from the day of loading, or `MM-DD` in the year before it, which the report covers. */
export type When = number | string;

export interface Contact {
  readonly company: string;
  readonly firstName: string;
  readonly name: string;
  readonly jobTitle: string;
  readonly email: string;
}

type Payment = 'paid' | 'unpaid' | null;

export interface Member {
  /** An organisation, or else a `person`. */
  readonly company?: string;
  readonly person?: string;
  readonly category: string;
  readonly euros: number;
  /** Null when it was not a member. */
  readonly lastYear: Payment;
  readonly thisYear: Payment;
}

export interface Meeting {
  readonly titleEn?: string;
  readonly descriptionEn?: string;
  readonly when: When;
  readonly title: string;
  readonly description: string;
  readonly registered: number;
  readonly attended: number;
}

export interface SurveyAnswer {
  readonly company: string;
  readonly when: number;
  readonly headcount: number;
  readonly turnoverEuros: number;
  readonly exports: boolean;
  readonly isAccepted: boolean;
}

export interface Introduction {
  readonly when: When;
  readonly request: IntroductionRequest;
  readonly companies: readonly string[];
  /** Who has yet to answer, or what came of it. */
  readonly state: 'team' | 'company' | Outcome;
}

export interface Need {
  readonly company: string;
  readonly kind: NeedKind;
  readonly isPublic: boolean;
  readonly note: string;
  readonly countries?: readonly string[];
}

export interface Note {
  readonly company: string;
  readonly when: number;
  readonly by: 'lead' | 'editor';
  readonly body: string;
  /** Makes it a follow-up of its author. */
  readonly due?: number;
}

export interface Label {
  /** Its name in `example/network.json`. */
  readonly territory: string;
  /** How many years before last year it was given. */
  readonly yearsBefore: number;
  readonly pledgedEuros: number;
  /** Due at the end of a year, counted from the label's. */
  readonly jobsTarget: { readonly value: number; readonly afterYears: number; readonly isKept: boolean };
  /** Keys of projects in `example/funding-rehearsal.json`. */
  readonly awards: readonly string[];
}

export interface YearContent {
  readonly companies: readonly FictitiousActor[];
  readonly contacts: readonly Contact[];
  readonly members: readonly Member[];
  readonly events: { readonly place: string; readonly list: readonly Meeting[] };
  readonly survey: {
    readonly title: string;
    readonly message: string;
    readonly question: string;
    readonly invited: readonly string[];
    readonly answers: readonly SurveyAnswer[];
  };
  readonly reminder: { readonly title: string; readonly subject: Said; readonly body: Said };
  readonly introductions: readonly Introduction[];
  readonly needs: readonly Need[];
  readonly tags: readonly { readonly company: string; readonly text: string }[];
  readonly notes: readonly Note[];
  readonly labels: readonly Label[];
  readonly report: Settings;
}

export async function readContent(): Promise<YearContent> {
  return JSON.parse(await readFile(new URL('../../../example/year.json', import.meta.url), 'utf8'));
}
