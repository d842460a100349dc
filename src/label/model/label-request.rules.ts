import {
  type CallContent,
  type CallVariant,
  judgeDeclared,
  type RuleAnswer,
  type Verdict,
} from './call-content.rules.ts';
import { declaredBy, type GovernanceContent, noGovernance } from './governance.rules.ts';

/** What a dossier asks for, and how it stands against the call's rules for that label. It names nobody. */
export interface LabelRequest {
  /** Null where the call names no label, or has several and none was chosen. */
  readonly label: CallVariant | null;
  /** The same, only where the call has several. */
  readonly chosen: NamedLabel | null;
  readonly rules: readonly RuleAnswer[];
}

/** The call's label with this key. Without a key, its only label. */
export function labelOf(
  { variants }: Pick<CallContent, 'variants'>,
  key: string | null | undefined,
): CallVariant | null {
  return variants.find((one) => (key ? one.key === key : variants.length === 1)) ?? null;
}

export function labelRequestOf(
  call: Pick<CallContent, 'variants' | 'rules'>,
  key: string | null | undefined,
  governance: GovernanceContent | null | undefined,
): LabelRequest {
  const label = labelOf(call, key);
  return {
    label,
    chosen: chosenLabel(call, key),
    rules: judgeDeclared(call.rules, label?.key ?? '', declaredBy(governance ?? noGovernance)),
  };
}

/** A label as a filed version or a decision stores it. */
export type NamedLabel = Pick<CallVariant, 'key' | 'name'>;

/** The labels to choose from. Empty unless the call has several: with one, the call's name is enough. */
export function labelChoices({ variants }: Pick<CallContent, 'variants'>): NamedLabel[] {
  return variants.length > 1 ? variants.map(({ key, name }) => ({ key, name })) : [];
}

export function chosenLabel(
  call: Pick<CallContent, 'variants'>,
  key: string | null | undefined,
): NamedLabel | null {
  return labelChoices(call).find((one) => one.key === key) ?? null;
}

/** Worst first. */
export const verdicts: readonly Verdict[] = ['broken', 'unknown', 'kept'];

/** Null without a rule. */
export function worstVerdict(rules: readonly RuleAnswer[]): Verdict | null {
  return verdicts.find((verdict) => rules.some((one) => one.verdict === verdict)) ?? null;
}
