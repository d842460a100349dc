// What a cohort freezes, and the hash that binds it.

import { sha256 } from '#kit/base/ids.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import { formulaVersion } from '../metrics/catalogue.rules.ts';
import type { RuleContent } from '../rule-sets/rule-set.rules.ts';
import {
  type Admission,
  admissionsOf,
  handDecisionsOf,
  type Measured,
  type Run,
  withVerdict,
} from '../selection/run.rules.ts';
import { measureSharer } from '../selection/shared-measures.rules.ts';

export interface Snapshot {
  readonly formulaVersion: number;
  readonly companies: readonly Measured[];
}

export interface Frozen {
  /** Random and never published, so that nobody can try confidential values against the hash. */
  readonly salt: string;
  readonly ruleVersion: number;
  readonly rules: RuleContent;
  /** The JSON of a `Snapshot`. */
  readonly snapshot: string;
  readonly admissions: readonly Admission[];
}

/** The memory that each company takes in a snapshot's text, and again once it is parsed. */
export const snapshotBytesEach = 550;
const companiesPerPart = 1000;

/** Put together outside the heap, where `JSON.stringify` would hold the text twice. */
export function snapshotText(run: Run): string {
  const companies = [...run.measured.values()];
  const parts = [Buffer.from(`{"formulaVersion":${formulaVersion},"companies":[`)];
  for (let at = 0; at < companies.length; at += companiesPerPart) {
    const items = JSON.stringify(companies.slice(at, at + companiesPerPart)).slice(1, -1);
    parts.push(Buffer.from(at === 0 ? items : `,${items}`));
  }
  return Buffer.concat([...parts, Buffer.from(']}')]).toString();
}

export function parseSnapshot(text: string): Snapshot {
  const snapshot: Snapshot = JSON.parse(text);
  const shared = measureSharer();
  for (const company of snapshot.companies) Object.assign(company, { measures: shared(company.measures) });
  return snapshot;
}

export function cohortHash({ salt, ruleVersion, rules, snapshot, admissions }: Frozen): string {
  const content = JSON.parse(JSON.stringify(rules)) as Json;
  return sha256(canonicalJson({ salt, ruleVersion, rules: content, snapshot: sha256(snapshot), admissions }));
}

/** Identifies what the publication form showed. It depends on no figure. */
export function resultKey(ruleVersion: number, run: Run): string {
  const byHand = handDecisionsOf(run).map(({ id, verdict, reason }) => [id, verdict, reason]);
  return sha256(
    canonicalJson([ruleVersion, admissionsOf(run), withVerdict(run, 'undecided').length, ...byHand]),
  );
}
